/** The values that the contestants of `overheads.ts` send. */

const documentOf = (text: string, lines: number) => ({
  id: 7,
  text,
  lines: Array.from({ length: lines }, (_, index) => ({
    sku: `article-${1_000 + index}`,
    title: `Green tea from the hills, box ${index}`,
    cents: 250 + index,
    isGift: index % 7 === 0
  }))
})

export type Document = ReturnType<typeof documentOf>

/** The JSON of the small document has about 100 bytes, and that of the others 10 KiB. Cloning makes their strings flat, like those from a database. */
export const documents: Readonly<Record<"small" | "text" | "records", Document>> = structuredClone({
  small: documentOf("word ".repeat(14), 0),
  text: documentOf("word ".repeat(2_043), 0),
  records: documentOf("", 110)
})

export type Shape = keyof typeof documents

export const rowsPerStream = 200

export async function* rowsOf(shape: Shape): AsyncGenerator<Document> {
  for (let index = 0; index < rowsPerStream; index++) yield documents[shape]
}
