/**
 * The length of bytes whose memory may have been transferred. On Node.js 22, `length` cannot tell: once optimised code
 * has seen a resizable buffer, it goes on returning the former length of a transferred one.
 */
export const lengthNow = (bytes: Uint8Array): number => bytes.byteLength

/** Whether bytes cannot change their length: their memory is neither transferred nor resizable. */
export const isFixed = ({ buffer }: Uint8Array): boolean => {
  const { detached, growable, resizable } = buffer as { detached?: boolean; growable?: boolean; resizable?: boolean }
  return detached !== true && growable !== true && resizable !== true
}

/**
 * The fate of messages whose memory the program has transferred or resized after sending them. They are `dropped` if no
 * piece of them was sent. Else the channel is `cut`: no message may follow the sent piece on this link.
 */
export type Changed = "dropped" | "cut"

/** The program has transferred or resized the memory of bytes while they were written. */
export class ChangedBytes extends Error {
  override readonly name = "ChangedBytes"
  constructor() {
    super(
      "a message's memory was transferred or resized while it was being written, so the peer may have received the wrong bytes; if you transfer memory, send a copy made with slice()"
    )
  }
}
