import { describe, expect, it } from "vitest"
import { markdownTable, textTable } from "../src/table.ts"

const rows = [["what", "n"], ["a kill", "12"], ["idle"]]

describe("tables", () => {
  it("align their columns for a terminal", () => {
    expect(textTable(rows)).toStrictEqual(["what    n", "a kill  12", "idle"])
  })

  it("mark the right-aligned columns in Markdown", () => {
    expect(markdownTable(rows, (column) => column === 1)).toStrictEqual([
      "| what   |   n |",
      "| ------ | --: |",
      "| a kill |  12 |",
      "| idle   |     |"
    ])
  })
})
