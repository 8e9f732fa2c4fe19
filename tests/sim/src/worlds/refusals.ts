import { codes, type Input, type Output } from "@gc/core/protocol"
import type { SimNode } from "../node.ts"
import type { World } from "../world.ts"

/** What a node has been through with one incarnation of a member since their latest link began. */
interface Contact {
  readonly member: SimNode
  readonly link: number
  lostAt?: number
  /** Whether the member has answered a dial since the link was lost. */
  hasAnswered?: boolean
  /** Whether a witness that met a firewall has called the member closed, as of at most a heartbeat before that loss. */
  isMisled?: boolean
}

/** What one node has sent and received. */
interface Records {
  readonly contacts: Map<string, Contact>
  /** The name that each dial is for, and the member that each question to a witness is about. */
  readonly dials: Map<number, string | undefined>
  readonly checks: Map<number, SimNode | undefined>
  /** When a firewall last refused its dial to each member, or it believed a witness that had been refused. */
  readonly refusedAt: Map<SimNode, number>
}

/**
 * Recognises the one case in which a firewall's refusal at a witness can't be told from a crash: the node loses its own
 * link no more than a heartbeat later, and the member doesn't answer when the node dials it again.
 */
export class Refusals {
  readonly #records = new Map<SimNode, Records>()
  readonly #world: World

  constructor(world: World) {
    this.#world = world
  }

  #of(node: SimNode): Records {
    const known = this.#records.get(node)
    const records = known ?? { contacts: new Map(), dials: new Map(), checks: new Map(), refusedAt: new Map() }
    if (known === undefined) this.#records.set(node, records)
    return records
  }

  record(node: SimNode, input: Input, outputs: ReadonlyArray<Output>): void {
    const { checks, contacts, dials } = this.#of(node)
    if (input._tag === "LinkClosed") this.#onLost(node, input.link)
    else if (input._tag === "DialFailed") this.#onDial(node, dials.get(input.dial))
    else if (input._tag === "DialRejected") {
      const contact = contacts.get(dials.get(input.dial) ?? "")
      if (contact?.lostAt !== undefined && input.code === codes.already_connected) contact.hasAnswered = true
    } else if (input._tag === "Frame" && input.frame._tag === "Vouch" && input.frame.verdict === "closed") {
      const witness = node.ends.get(input.link)?.other.owner as SimNode
      this.#onClosed(node, witness, checks.get(input.frame.nonce), this.#world.now - input.frame.ageMs)
    }
    for (const output of outputs) {
      if (output._tag === "Current") {
        contacts.set(output.name, { member: this.#world.nodeOf(output.instance) as SimNode, link: output.link })
      } else if (output._tag === "Close" || output._tag === "Retire") this.#onLost(node, output.link)
      else if (output._tag === "Dial") {
        dials.set(output.dial, output.name)
        this.#onDial(node, output.name)
      } else if (output._tag === "Send" && output.frame._tag === "Check") {
        checks.set(output.frame.nonce, this.#world.nodeOf(output.frame.instance))
      }
    }
  }

  /** Whether this case explains why a node has just found a member closed. */
  explains(node: SimNode, name: string): boolean {
    const contact = this.#of(node).contacts.get(name)
    if (contact?.isMisled !== true || contact.hasAnswered === true) return false
    this.#of(node).refusedAt.set(contact.member, this.#world.now)
    return true
  }

  #onLost(node: SimNode, link: number): void {
    for (const contact of this.#of(node).contacts.values())
      if (contact.link === link) contact.lostAt ??= this.#world.now
  }

  #onDial(node: SimNode, name = ""): void {
    const { contacts, refusedAt } = this.#of(node)
    const member = contacts.get(name)?.member
    if (member !== undefined && this.#world.network.rejects(node.host, member.host))
      refusedAt.set(member, this.#world.now)
  }

  #onClosed(node: SimNode, witness: SimNode, member: SimNode | undefined, asOf: number): void {
    const contact = member && this.#of(node).contacts.get(member.state.self.name)
    if (contact?.lostAt === undefined || contact.member !== member) return
    // A witness declares a member down within `downAfter` of the refusal.
    const wasRefused = (this.#of(witness).refusedAt.get(member) ?? -Infinity) >= asOf - witness.state.times.downAfter
    contact.isMisled ||= wasRefused && asOf >= contact.lostAt - node.state.times.heartbeat
  }
}
