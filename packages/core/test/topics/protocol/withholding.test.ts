import { assert, describe, it } from "@effect/vitest"
import { Filters, fingerprintOf, groupOf, placeOfTopic } from "../../../src/topics/protocol/filters.ts"
import { encodeAge, encodeFingerprints, type Frame, goodbye } from "../../../src/topics/protocol/frames.ts"
import { filterBytes, type Limits } from "../../../src/topics/protocol/limits.ts"
import { message, withPeer } from "./withPeer.ts"

// The topics x, 96jaf, 2w and ke are in one group, and the first two have the same fingerprint.
const groupFor = (topic: string) => groupOf(placeOfTopic(topic))
const printOf = (...topics: Array<string>) => topics.map((topic) => fingerprintOf(placeOfTopic(topic))).join("")
const list = (kind: "only" | "more" | "lost" | "costly", topic: string, fingerprints: string | undefined, age = 0) => ({
  age,
  kind,
  group: groupFor(topic),
  fingerprints
})
const encode = (...given: Parameters<typeof list>) =>
  encodeFingerprints(given[0], groupFor(given[1]), given[2], given[3])
const nothingLike = (topic: string) => encode("only", topic, "")
const more = (topic: string) => encode("more", topic, printOf(topic))
const everyFilter = { kind: "costly", group: 0, fingerprints: undefined, age: 0 } as const

const messagesOf = (frames: ReadonlyArray<Frame>) => frames.flatMap(({ messages }) => messages)
const payloadsOf = (frames: ReadonlyArray<Frame>) => messagesOf(frames).map(({ payload }) => payload)
const listsOf = (frames: ReadonlyArray<Frame>) => frames.flatMap(({ lists }) => lists)

/** An exchange whose peer has greeted it. */
const greeted = (own: Partial<Limits> = {}) => {
  const fixture = withPeer(own)
  fixture.receive([])
  return { ...fixture, last: fixture.flush().at(-1)!.number }
}

/** The same, with a peer that wants nothing in the groups of x and y. */
const filtered = (own: Partial<Limits> = {}) => {
  const fixture = greeted(own)
  fixture.receive([nothingLike("x"), nothingLike("y")])
  return fixture
}

describe("a publisher with a peer's filters", () => {
  it("sends a withheld message with its age when the peer subscribes, unless it has acknowledged a later frame", () => {
    const { clock, flush, publish, receive } = filtered()
    clock.now = 100
    publish("x", "old")
    publish("other")
    const read = flush().at(-1)!.number
    for (const topic of ["x", "2w", "y"]) publish(topic, "new")
    clock.now = 107
    assert.isEmpty(flush())
    receive([more("x")], { read })
    const frames = flush()
    assert.deepStrictEqual(messagesOf(frames), [{ topic: "x", payload: "new", age: 7 }])
    assert.strictEqual(frames[0]!.read, 2)
    receive([encode("more", "x", undefined)], { read })
    assert.deepStrictEqual(payloadsOf(flush()), ["new"])
  })

  it("adds an announced topic to those that the filter has", () => {
    const { flush, publish, receive } = filtered()
    receive([more("x"), more("2w")])
    for (const topic of ["x", "2w", "ke"]) publish(topic, topic)
    assert.deepStrictEqual(payloadsOf(flush()), ["x", "2w"])
  })

  it("sends everything that it has withheld after a hole, and frees the memory of the filters", () => {
    const { budget, flush, publish, receive } = filtered()
    assert.isBelow(budget.bytes, filterBytes)
    for (const topic of ["x", "y"]) publish(topic, topic)
    receive([], { previous: 1 })
    assert.deepStrictEqual([payloadsOf(flush()), budget.bytes], [["x", "y"], filterBytes])
  })

  it("frees that memory when the peer is gone", () => {
    const { budget, exchange } = filtered()
    exchange.onGone("b")
    assert.strictEqual(budget.bytes, filterBytes)
  })

  it("only names what it has withheld before its goodbye", () => {
    const { exchange, flush, publish } = filtered()
    for (const topic of ["x", "x", "2w", "other"]) publish(topic, topic)
    exchange.sayGoodbye()
    assert.deepStrictEqual(
      flush().map(({ isGoodbye, lists, messages }) => [messages.length, lists, isGoodbye]),
      [
        [1, [], false],
        [0, [list("lost", "x", printOf("x", "2w"))], true]
      ]
    )
  })

  it("reports the messages for which it had no room, once, and only if their topic is wanted", () => {
    const { flush, publish, receive } = filtered({ queueBytes: 10_000 })
    for (const topic of ["x", "2w"]) publish(topic)
    for (let count = 0; count < 200; count++) publish("y")
    publish("x", "kept")
    flush()
    receive([more("ke")])
    assert.isEmpty(flush())
    receive([more("x")])
    const frames = flush()
    assert.deepStrictEqual([listsOf(frames), payloadsOf(frames)], [[list("lost", "x", printOf("x"))], ["kept"]])
    receive([more("x")])
    assert.notInclude(
      listsOf(flush()).map(({ kind }) => kind),
      "lost"
    )
  })

  it("reports a whole group if it has lost too many of its topics, until the peer has acknowledged a later frame", () => {
    const { fireTimer, flush, publish, receive } = filtered({ maxLost: 1 })
    for (const topic of ["x", "2w", "x"]) publish(topic)
    fireTimer()
    fireTimer()
    const read = flush().at(-1)!.number
    receive([more("y")])
    assert.isEmpty(flush())
    receive([more("x")])
    assert.deepStrictEqual(listsOf(flush()), [list("lost", "x", undefined, 50_000)])
    receive([more("2w")], { read })
    assert.notInclude(
      listsOf(flush()).map(({ kind }) => kind),
      "lost"
    )
  })

  it("reports the oldest messages if all would fill more than half of the queue, instead of causing a hole", () => {
    const { clock, exchange, flush, publish, receive } = filtered({ queueBytes: 10_000 })
    for (const digit of "1234") {
      publish("x", digit.repeat(1_100))
      clock.now += 10
    }
    flush()
    receive([more("x")])
    const frames = flush()
    assert.deepStrictEqual(listsOf(frames), [list("lost", "x", printOf("x"), 30)])
    assert.deepStrictEqual([payloadsOf(frames).map(([digit]) => digit), exchange.counts.dropped], [["3", "4"], 0])
  })

  it("asks about lost messages, which only the acknowledgement of a later frame settles", () => {
    const { flush, last, publish, receive } = filtered({ queueBytes: 10_000 })
    publish("x", "m".repeat(20_000))
    assert.isTrue(flush()[0]!.isQuestion)
    receive([more("x")], { read: last })
    assert.deepStrictEqual(listsOf(flush())[0], list("lost", "x", printOf("x")))
  })

  it("reports a message for which the queue has no room at all", () => {
    const { flush, publish, receive } = filtered({ queueBytes: 10_000 })
    publish("x", "m".repeat(5_000))
    receive([more("x")])
    assert.deepStrictEqual(listsOf(flush()), [list("lost", "x", printOf("x"))])
  })

  it("keeps the newer half when it runs out of room", () => {
    const { flush, publish, receive } = filtered({ queueBytes: 10_000 })
    for (const topic of ["y", "y", "y", "x", "2w"]) publish(topic, "m".repeat(2_000))
    flush()
    receive([more("x")])
    assert.lengthOf(messagesOf(flush()), 1)
  })

  it("asks again after a burst, until nothing is lost or large any more", () => {
    const { flush, publish, receive } = filtered({ queueBytes: 10_000 })
    for (let count = 0; count < 400; count++) publish("x")
    const answer = () => {
      const questions = flush().filter(({ isQuestion }) => isQuestion)
      for (const { number } of questions) receive([], { read: number })
      return questions.length
    }
    assert.deepStrictEqual([answer(), answer(), answer()], [1, 1, 0])
  })

  it("lets large messages raise its limits only while it keeps any", () => {
    const { flush, publish, receive } = filtered()
    const asksAfter = (...sizes: Array<number>) => {
      for (const bytes of sizes) publish("x", "m".repeat(bytes))
      return flush().some(({ isQuestion }) => isQuestion)
    }
    assert.isFalse(asksAfter(3_000_000, 1, 1, 1))
    receive([], { read: 1e6 })
    assert.isTrue(asksAfter(600_000, 600_000, 600_000, 600_000))
  })

  it("doesn't count the messages that it has sent after all towards a question", () => {
    const { flush, publish, receive } = filtered({ queueBytes: 10_000 })
    for (const topic of ["x", "2w"]) {
      for (let count = 0; count < 4; count++) publish(topic, "m".repeat(500))
      receive([more(topic)])
      assert.isFalse(flush().some(({ isQuestion }) => isQuestion))
    }
  })

  it.for(["withheld", "unwanted here"])("makes a loop wait for a turn although its messages are %s", (how) => {
    const { exchange, flush, publish } = filtered({ highWater: 1_000 })
    if (how === "unwanted here") {
      exchange.onGone("b")
      exchange.onPeer("a", 7)
    }
    // Each message counts 64 + 36 bytes.
    const burst = (count: number) => Array.from({ length: count }, () => publish("x", "m".repeat(29)))
    for (let turn = 0; turn < 20; turn++)
      assert.deepStrictEqual([burst(1), (flush(), exchange.hasRoom)], [[true], true])
    burst(6)
    flush()
    assert.strictEqual(burst(12).indexOf(false), 10)
    let isResumed = false
    exchange.drain(() => (isResumed = true))
    assert.deepStrictEqual([exchange.hasRoom, isResumed], [false, false])
    flush()
    assert.deepStrictEqual([exchange.hasRoom, isResumed], [true, true])
  })

  it.for([
    [100_000, 21],
    [1_000_000, 4],
    [3_000_000, 4],
    [1, 4_096]
  ] as const)("asks once for an acknowledgement when it keeps messages of %i bytes, after %i", ([bytes, count]) => {
    const { flush, publish, receive } = filtered()
    const questionsAfter = (many: number) => {
      for (let index = 0; index < many; index++) publish("x", "m".repeat(bytes))
      return flush().filter(({ isQuestion }) => isQuestion)
    }
    assert.isEmpty(questionsAfter(count - 1))
    const [asked] = questionsAfter(1)
    assert.isEmpty(questionsAfter(1))
    receive([], { read: asked!.number })
    assert.deepStrictEqual([questionsAfter(count - 2).length, questionsAfter(2).length], [0, 1])
  })

  it("asks after 25 seconds if it falls quiet, and lets go after 50 without an answer", () => {
    for (const answers of [true, false]) {
      const { clock, fireTimer, flush, publish, receive, timers } = filtered()
      for (const topic of ["x", "y"]) publish(topic)
      fireTimer()
      const [asked] = flush()
      assert.deepStrictEqual([clock.now, asked!.isQuestion], [25_000, true])
      if (answers) receive([], { read: asked!.number })
      fireTimer()
      assert.deepStrictEqual([timers, flush()], [[], []])
      receive([more("x")], answers ? { read: asked!.number } : {})
      const frames = flush()
      assert.deepStrictEqual([listsOf(frames).length, messagesOf(frames)], [answers ? 0 : 1, []])
      publish("y")
      assert.lengthOf(timers, 1)
    }
  })

  it("holds none of the app's memory", () => {
    const { exchange, flush, receive } = filtered()
    const record = message("x", "tea")
    exchange.publish("x", record)
    record.fill(0)
    receive([more("x")])
    assert.deepStrictEqual(payloadsOf(flush()), ["tea"])
  })
})

describe("a publisher's account of the filters", () => {
  /** Returns how many announcements it takes until the peer is told that a filter is too costly. */
  const announcementsUntilAdvice = ({ flush, receive }: ReturnType<typeof greeted>, topicOf: (n: number) => string) => {
    for (let count = 1; ; count++) {
      receive([more(topicOf(count))])
      const [advice] = listsOf(flush())
      if (advice !== undefined) return [count, advice]
    }
  }

  it.for([
    ["nothing", [], 2],
    ["three turns", [["x"], ["x"], ["x"]], 5],
    ["one turn with three messages", [["x", "x", "x"]], 3],
    [
      "turns whose frames are sent anyway",
      [
        ["x", "other", "other"],
        ["other", "x"]
      ],
      2
    ],
    ["many turns whose frames are sent", Array.from({ length: 20 }, () => ["other", "other"]), 2],
    ["a turn before one whose frame is sent", [["x"], ["other"]], 3],
    ["a turn that began with another group, and was sent anyway", [["y", "x", "other"]], 2],
    ["another group", [["y"], ["y"]], 2],
    ["many turns", Array.from({ length: 40 }, () => ["x"]), 17]
  ] as const)("lets a group's filter cost a little more than it has saved in %s", ([, turns, count]) => {
    const fixture = greeted()
    fixture.receive(
      Array.from({ length: 256 }, (_, group) =>
        encodeFingerprints("only", group, group === groupFor("other") ? undefined : "")
      )
    )
    for (const topics of turns) {
      for (const topic of topics) fixture.publish(topic)
      fixture.flush()
    }
    assert.deepStrictEqual(
      announcementsUntilAdvice(fixture, () => "2w"),
      [count, list("costly", "x", "")]
    )
  })

  it("gives up all filters once they have cost eight frames more than they have saved, and starts again", () => {
    const fixture = greeted()
    for (const round of ["a", "b"])
      assert.deepStrictEqual(
        announcementsUntilAdvice(fixture, (n) => `${round}${n}`),
        [9, everyFilter]
      )
  })

  it("starts the account of each group again with the whole, and doesn't charge a withdrawal", () => {
    const fixture = filtered()
    for (let turn = 0; turn < 3; turn++) {
      fixture.publish("x")
      fixture.flush()
    }
    assert.deepStrictEqual(
      announcementsUntilAdvice(fixture, (n) => `a${n}`),
      [11, everyFilter]
    )
    fixture.receive([encode("only", "x", undefined)], { read: 1e6 })
    assert.deepStrictEqual(
      announcementsUntilAdvice(fixture, () => "2w"),
      [2, list("costly", "x", "")]
    )
  })

  it("counts its advice about a group against the whole, and gives that group a new allowance", () => {
    const fixture = greeted()
    const rounds = Array.from({ length: 3 }, () => announcementsUntilAdvice(fixture, () => "x"))
    const ofGroup = [2, list("costly", "x", "")]
    assert.deepStrictEqual(rounds, [ofGroup, ofGroup, [1, everyFilter]])
  })

  it("takes back what a message has saved if it has to send it after all", () => {
    const fixture = filtered({ frameBytes: 100 })
    for (let turn = 0; turn < 3; turn++) {
      fixture.publish("x", "m".repeat(50))
      fixture.flush()
    }
    assert.deepStrictEqual(
      announcementsUntilAdvice(fixture, () => "x"),
      [2, list("costly", "x", "")]
    )
  })

  it("counts the questions of a publisher that seldom publishes", () => {
    const { fireTimer, flush, publish, receive } = filtered()
    const advice = Array.from({ length: 8 }, () => {
      publish("x")
      fireTimer()
      const frames = flush()
      receive([], { read: frames.at(-1)!.number })
      fireTimer()
      return listsOf(frames)
    })
    assert.deepStrictEqual(advice, [[], [], [], [], [], [], [], [everyFilter]])
  })
})

describe("a subscriber", () => {
  /** Sends a frame for each of these topics, with an acknowledgement of everything. Returns the filters that the last one has caused. */
  const sendUnwanted = ({ flush, receive }: ReturnType<typeof greeted>, topics: ReadonlyArray<string>) => {
    const caused = topics.map((topic) => {
      receive([message(topic)], { read: 1e6 })
      return listsOf(flush())
    })
    assert.isEmpty(caused.slice(0, -1).flat())
    return caused.at(-1)!
  }
  const times = (count: number, topic?: string) => Array.from({ length: count }, (_, index) => topic ?? `user/${index}`)

  it("sends a group's filter after four unwanted frames, and then announces only that group's topics", () => {
    const fixture = greeted()
    fixture.subscribe("2w")
    assert.deepStrictEqual(sendUnwanted(fixture, times(4, "x")), [list("only", "x", printOf("2w"))])
    for (const topic of ["y", "ke", "ke"]) fixture.subscribe(topic)
    assert.deepStrictEqual(listsOf(fixture.flush()), [list("more", "x", printOf("ke"))])
    assert.deepStrictEqual(sendUnwanted(fixture, times(4, "x")), [list("only", "x", printOf("2w", "ke"))])
  })

  it("sends all filters after eight, and waits for one more for each new topic, and for each 256 that it has", () => {
    const fixture = greeted()
    assert.isEmpty(sendUnwanted(fixture, [...times(3), "x", "x", "x"]))
    fixture.subscribe("2w")()
    assert.lengthOf(sendUnwanted(fixture, ["x", "a", "b"]), 256)
    for (const topic of times(512)) fixture.subscribe(`own/${topic}`)
    fixture.flush()
    assert.lengthOf(
      sendUnwanted(
        fixture,
        times(10).map((topic) => `other/${topic}`)
      ),
      256
    )
  })

  it("leaves a topic out of the next filter once its last subscription has ended", () => {
    const fixture = greeted()
    const ends = ["2w", "x", "ke"].map(fixture.subscribe)
    ends[1]!()
    assert.deepStrictEqual(sendUnwanted(fixture, times(4, "x")), [list("only", "x", printOf("2w", "ke"))])
  })

  it("counts no message that a filter wouldn't stop, that one is on its way for, or that was withheld", () => {
    const fixture = greeted({ maxFingerprints: 1 })
    const { flush, receive, subscribe } = fixture
    subscribe("96jaf")
    assert.isEmpty(sendUnwanted(fixture, times(20, "x")))
    subscribe("ke")
    assert.isEmpty(sendUnwanted(fixture, times(20, "2w")))
    for (let count = 0; count < 20; count++) receive([encodeAge(5), message("y")])
    assert.isEmpty(flush())
    for (let count = 0; count < 20; count++) receive([message("y")])
    assert.lengthOf(listsOf(flush()), 1)
  })

  it("counts a frame once, and unwanted messages beside a wanted one by their size", () => {
    const framesUntilFilter = (records: Array<Uint8Array>) => {
      const { flush, receive, subscribe } = greeted({ frameBytes: 1_024 })
      subscribe("y")
      for (let count = 1; ; count++) if ((receive(records), flush().length > 0)) return count
    }
    assert.strictEqual(framesUntilFilter([message("x"), message("x")]), 4)
    assert.strictEqual(framesUntilFilter([message("y"), message("x", "m".repeat(64))]), 32)
  })

  it("withdraws a costly filter, and waits twice as long for the next, up to 16 times", () => {
    const fixture = greeted()
    for (const count of [4, 8, 16, 32, 64, 64]) {
      // New topics in other groups keep the node from sending all filters.
      const sent = times(count, "x").map((topic) => (fixture.subscribe("y")(), sendUnwanted(fixture, [topic]).length))
      assert.deepStrictEqual([sent.indexOf(1), Math.max(...sent)], [count - 1, 1])
      fixture.receive([encode("costly", "y", ""), encode("costly", "x", ""), encode("costly", "x", "")])
      fixture.subscribe("ke")()
      assert.deepStrictEqual(listsOf(fixture.flush()), [list("only", "x", undefined)])
    }
  })

  it("lets every group wait longer if filters that it has sent one by one are costly together", () => {
    const fixture = greeted()
    sendUnwanted(fixture, times(4, "x"))
    fixture.receive([encode("costly", "x", undefined)])
    fixture.flush()
    assert.isEmpty(sendUnwanted(fixture, times(7, "y")))
    fixture.subscribe("x")
    assert.lengthOf(sendUnwanted(fixture, ["y"]), 1)
  })

  it("lets only the group wait longer whose filter was costly, and after all filters, only those", () => {
    const fixture = greeted()
    sendUnwanted(fixture, times(8))
    for (const [advice, topic] of [
      [undefined, "x"],
      ["", "y"]
    ] as const) {
      fixture.receive([encode("costly", "x", advice)])
      fixture.flush()
      assert.lengthOf(sendUnwanted(fixture, times(4, topic)), 1)
    }
    fixture.receive([encode("costly", "x", undefined)])
    fixture.flush()
    assert.lengthOf(sendUnwanted(fixture, times(8, "y")), 1)
  })

  it("counts again from the frame that acknowledges a filter, which may be full", () => {
    const fixture = greeted({ maxFingerprints: 1 })
    fixture.subscribe("2w")
    for (let count = 0; count < 4; count++) fixture.receive([message("x")])
    const read = fixture.flush().at(-1)!.number
    for (let count = 0; count < 4; count++) fixture.receive([message("x")], { read })
    assert.deepStrictEqual(listsOf(fixture.flush()), [list("only", "x", printOf("2w"))])
  })

  it("withdraws one filter or all of them", () => {
    const fixture = greeted()
    sendUnwanted(fixture, times(8))
    const withdrawn = [encode("costly", "x", ""), encode("costly", "x", undefined)].map((advice) => {
      fixture.receive([advice])
      return listsOf(fixture.flush()).filter(({ fingerprints }) => fingerprints === undefined).length
    })
    assert.deepStrictEqual(withdrawn, [1, 255])
    assert.lengthOf(sendUnwanted(fixture, times(16)), 256)
  })

  it("gets a withheld message unless it is older than the subscription, also if its age is in the frame before", () => {
    const { clock, events, receive, subscribe } = greeted()
    clock.now = 1_000
    subscribe("x")
    clock.now = 1_100
    receive([encodeAge(112)])
    receive([message("x", "old"), encodeAge(111), message("x", "new"), encodeAge(500)])
    receive([])
    receive([message("x", "next")])
    assert.deepStrictEqual(events, ["ready", "new", "next"])
  })

  it("gets an older one too if it has had a message before the publisher knew of it", () => {
    for (const isKnown of [false, true]) {
      const fixture = greeted()
      const { events, flush, receive, subscribe } = fixture
      sendUnwanted(fixture, times(4, "x"))
      subscribe("x")
      const read = flush().at(-1)!.number - (isKnown ? 0 : 1)
      receive([message("x", "first"), encodeAge(500), message("x", "second")], { read })
      assert.deepStrictEqual(events, isKnown ? ["ready", "first"] : ["ready", "first", "second"])
    }
  })

  it.for([
    [printOf("x", "2w"), ["x"]],
    [undefined, ["x", "ke"]]
  ] as const)("only gets a gap from a report if it is new, and its topic is among the lost", ([lost, affected]) => {
    const fixture = greeted()
    const { exchange, flush, receive } = fixture
    const gaps: Array<string> = []
    const subscribe = (topic: string) =>
      exchange.subscribe(topic, { onReady: () => {}, onMessage: () => {}, onGap: () => void gaps.push(topic) })
    sendUnwanted(fixture, times(4, "x"))
    subscribe("2w")
    const read = flush().at(-1)!.number
    for (const topic of ["x", "ke", "y"]) subscribe(topic)
    receive([encode("lost", "x", lost), goodbye], { read })
    exchange.onGone("b")
    assert.deepStrictEqual(gaps, [...affected])
  })

  it.for([
    [111, ["ready", "gap b"]],
    [112, ["ready"]]
  ] as const)("gets no gap for lost messages that are older than the subscription (%i ms)", ([age, expected]) => {
    const fixture = greeted()
    sendUnwanted(fixture, times(4, "x"))
    fixture.subscribe("x")
    fixture.clock.now = 100
    fixture.receive([encode("lost", "x", undefined, age)])
    assert.deepStrictEqual(
      [fixture.events, listsOf(fixture.flush()).map(({ kind }) => kind)],
      [[...expected], ["more"]]
    )
  })

  it("gets no gap from a report while it is waiting for the greeting", () => {
    const { events, receive, subscribe } = withPeer()
    subscribe("x")
    receive([encode("lost", "x", undefined)], { read: 0 })
    assert.isEmpty(events)
  })
})

it("a topic has the group and the fingerprint that the protocol page shows", () => {
  const places = ["x", "96jaf", "user/42", "grüße", "€𝄞"].map((topic) => placeOfTopic(topic).toString(16))
  assert.deepStrictEqual(places, ["4ad537", "4ad537", "627206", "65b693", "8f60ab"])
})

describe("the filters of a peer", () => {
  it("charge the budget for their fingerprints, and pass everything if they don't fit", () => {
    const budget = { bytes: 110 }
    const filters = new Filters(budget, 2)
    const after = (change: () => void) => (change(), [budget.bytes, filters.rejects(placeOfTopic("y"))])
    const group = groupFor("y")
    assert.deepStrictEqual(
      [
        after(() => filters.widen(group, "a")),
        after(() => filters.set(group, "")),
        after(() => filters.widen(group, "a")),
        after(() => filters.widen(group, "a")),
        after(() => filters.widen(group, "b")),
        after(() => filters.widen(group, "c")),
        after(() => (filters.set(255, "a"), filters.set(group, "a"))),
        after(() => ((budget.bytes = 8), filters.set(group, ""))),
        after(() => filters.clear())
      ],
      [
        [110, false],
        [102, true],
        [20, true],
        [20, true],
        [18, true],
        [110, false],
        [20, false],
        [0, true],
        [98, false]
      ]
    )
  })
})
