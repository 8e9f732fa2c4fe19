import { remember } from "../../../protocol/wire/remember.ts"
import { limits } from "../../../protocol/node/base/limits.ts"

/** A run of a member. */
interface Run {
  readonly name: string
  readonly instance: string
}

/** The numbers of a run that has lost its link. */
interface Unlinked {
  /** The number of the next message, apart from the broadcasts since the link was lost. */
  number: number
  /** How many broadcasts this node had made when the link was lost. */
  readonly broadcastsBefore: number
}

/**
 * Keeps numbering this node's messages to the members that have lost their link (GC/1 section 4.2). A message that is left
 * out uses up a number, so the member sees from the next POSITION that it has missed something, however its links ended.
 */
export class NextNumbers {
  readonly #byInstance = new Map<string, Unlinked>()
  /** The run of each member that was the last to lose its link. */
  readonly #byName = new Map<string, Unlinked>()
  /** One counter serves all members, so that a broadcast costs no more if many of them have gone. */
  #broadcasts = 0

  /** Records that a run has lost its link, and that its next message has this number. */
  keep({ instance, name }: Run, number: number): void {
    const unlinked = { number, broadcastsBefore: this.#broadcasts }
    remember(this.#byInstance, instance, unlinked, limits.targets)
    remember(this.#byName, name, unlinked, limits.targets)
  }

  /** Returns the number at which a run's new link continues, or `undefined` if that is its first link. */
  take({ instance }: Run): number | undefined {
    const unlinked = this.#byInstance.get(instance)
    if (unlinked === undefined) return undefined
    this.#byInstance.delete(instance)
    return unlinked.number + this.#broadcasts - unlinked.broadcastsBefore
  }

  /** Uses up a number of each member without a link, because a broadcast leaves those out. */
  onBroadcast(): void {
    this.#broadcasts++
  }

  /** Uses up a number of this member, because a message for it has found no link. */
  onRefused(name: string): void {
    const unlinked = this.#byName.get(name)
    if (unlinked !== undefined) unlinked.number++
  }
}
