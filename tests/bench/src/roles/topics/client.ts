/** What each subject of the sections about topics implements. */

export interface Message {
  readonly n: number
  readonly room: string
  readonly user: string
  readonly text: string
}

/** Message numbers start here, so that they all have nine digits. */
export const firstNumber = 100_000_000

const text = "x".repeat(46)

/** The topic to which all nodes subscribe. */
export const topic = "room/7"

/** A message whose JSON has 100 bytes. Its `room` is the topic on which it is published. */
export const messageOf = (n: number, room = topic): Message => ({ n, room, user: "ada", text })

export interface Publisher {
  /** The address to which the subscribers connect. */
  readonly address: string
  /** Publishes the messages one by one, and waits whenever the library asks for it. */
  readonly publish: (messages: ReadonlyArray<Message>) => Promise<unknown>
  /** Lets a member subscribe to a further topic, which has no messages. Returns a function that unsubscribes. */
  readonly subscribe?: (topic: string) => Promise<() => unknown>
  /** Sends a message to the subscriber that answers calls, and returns its echo. */
  readonly call?: (message: Message) => Promise<Message>
}

export interface Subscriber {
  readonly name: string
  readonly address: string
  readonly answersCalls: boolean
  readonly topics: ReadonlyArray<string>
  readonly onMessage: (message: Message) => void
}

export interface Client {
  /** `broker` is the address of the broker, or an empty string if the subject has none. */
  readonly publisher: (secret: string, broker: string) => Promise<Publisher>
  readonly subscriber: (secret: string, subscriber: Subscriber) => Promise<unknown>
  /** Starts a node that both subscribes and publishes. It finds the others at `address`, which is empty for the first node of a mesh. */
  readonly member?: (secret: string, subscriber: Subscriber) => Promise<Publisher>
}
