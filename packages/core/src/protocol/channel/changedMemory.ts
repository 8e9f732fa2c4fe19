/**
 * Returns the length of an array whose buffer may have been transferred. On Node.js 22, `length` is unreliable for
 * this: once optimised code has seen a resizable buffer, it keeps returning the old length of a transferred one.
 */
export const lengthNow = (bytes: Uint8Array): number => bytes.byteLength

/** Whether an array's length is stable, because its buffer is neither resizable nor already transferred. */
export const isFixed = ({ buffer }: Uint8Array): boolean => {
  const { detached, growable, resizable } = buffer as { detached?: boolean; growable?: boolean; resizable?: boolean }
  return detached !== true && growable !== true && resizable !== true
}

/**
 * What happens to messages whose memory the app has transferred or resized after sending them. They are `dropped` if no
 * piece has been sent yet. Otherwise, the channel is `cut`, and can send nothing more over this link.
 */
export type Changed = "dropped" | "cut"

/** The error for a message whose memory the app transferred or resized while it was being written. */
export class ChangedBytes extends Error {
  override readonly name = "ChangedBytes"
  constructor() {
    super(
      "a message's memory was transferred or resized while it was being written, so the peer may have received the wrong bytes; if you transfer memory, send a copy made with slice()"
    )
  }
}
