/** A place in a text. Both numbers start at 1. */
interface Place {
  readonly line: number
  readonly column: number
}

/** The result of parsing. `detail` never quotes the text, which may have secrets. */
export type Jsonc =
  | { readonly _tag: "Value"; readonly value: unknown; readonly duplicates: ReadonlyArray<DuplicateKey> }
  | { readonly _tag: "Empty" }
  | { readonly _tag: "Malformed"; readonly place: Place; readonly detail: string }

/** The second occurrence of a key in one object. */
interface DuplicateKey {
  readonly path: ReadonlyArray<string>
  readonly place: Place
}

/** The maximum nesting of objects and lists. */
export const maxDepth = 64

/** The maximum number of duplicate keys that are reported. */
const maxDuplicates = 100

class Malformed extends Error {
  readonly at: number

  constructor(at: number, detail: string) {
    super(detail)
    this.at = at
  }
}

/** Parses JSON with comments and trailing commas. */
class Parser {
  readonly #text: string
  readonly duplicates: Array<DuplicateKey> = []
  #at = 0

  constructor(text: string) {
    this.#text = text
  }

  get isAtEnd(): boolean {
    this.#skip()
    return this.#at >= this.#text.length
  }

  place(at: number): Place {
    const before = this.#text.slice(0, at)
    return { line: before.split("\n").length, column: at - before.lastIndexOf("\n") }
  }

  document(): unknown {
    const value = this.#value([])
    if (!this.isAtEnd) this.#fail("expected the end of the file")
    return value
  }

  #fail(detail: string, at = this.#at): never {
    throw new Malformed(at, detail)
  }

  #skip(): void {
    const blank = /(?:[ \t\r\n]+|\/\/[^\n]*|\/\*[\s\S]*?\*\/)*/y
    blank.lastIndex = this.#at
    this.#at += blank.exec(this.#text)?.[0].length ?? 0
    if (this.#text.startsWith("/*", this.#at)) this.#fail("this comment is never closed")
  }

  #take(token: string): boolean {
    this.#skip()
    if (!this.#text.startsWith(token, this.#at)) return false
    this.#at += token.length
    return true
  }

  #value(path: ReadonlyArray<string>): unknown {
    if (path.length > maxDepth) this.#fail(`objects and lists are nested more than ${maxDepth} levels deep`)
    if (this.#take("{")) return this.#object(path)
    if (this.#take("[")) return this.#list(path)
    if (this.#text[this.#at] === '"') return this.#string()
    const word = /[^\s,:{}[\]"/]*/y
    word.lastIndex = this.#at
    const found = word.exec(this.#text)?.[0] ?? ""
    if (!/^(?:true|false|null|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/.test(found)) {
      this.#fail("expected a string in double quotes, a number, true, false, null, a list or an object")
    }
    this.#at += found.length
    return JSON.parse(found)
  }

  #string(): string {
    const start = this.#at
    const string = /"(?:[^"\\\n]|\\.)*/y
    string.lastIndex = start
    const found = string.exec(this.#text)?.[0] ?? ""
    if (this.#text[start + found.length] !== '"')
      this.#fail("this string is missing its closing quote on the same line", start)
    this.#at = start + found.length + 1
    try {
      return JSON.parse(`${found}"`) as string
    } catch {
      return this.#fail("this string contains a control character or an invalid escape sequence", start)
    }
  }

  #object(path: ReadonlyArray<string>): unknown {
    const object: Record<string, unknown> = Object.create(null)
    while (!this.#take("}")) {
      this.#skip()
      const at = this.#at
      if (this.#text[at] !== '"') this.#fail('expected a key in double quotes, or "}"')
      const key = this.#string()
      const keyPath = [...path, key]
      if (Object.hasOwn(object, key) && this.duplicates.length < maxDuplicates) {
        this.duplicates.push({ path: keyPath, place: this.place(at) })
      }
      if (!this.#take(":")) this.#fail('expected ":" after the key')
      object[key] = this.#value(keyPath)
      if (!this.#take(",") && !this.#isNext("}")) this.#fail('expected "," or "}"')
    }
    return object
  }

  #list(path: ReadonlyArray<string>): unknown {
    const list: Array<unknown> = []
    while (!this.#take("]")) {
      list.push(this.#value([...path, String(list.length)]))
      if (!this.#take(",") && !this.#isNext("]")) this.#fail('expected "," or "]"')
    }
    return list
  }

  #isNext(token: string): boolean {
    this.#skip()
    return this.#text.startsWith(token, this.#at)
  }
}

/** Parses the text of a configuration file. Ignores a byte order mark. */
export const readJsonc = (given: string): Jsonc => {
  const text = given.replace(/^\ufeff/, "")
  const parser = new Parser(text)
  try {
    return parser.isAtEnd
      ? { _tag: "Empty" }
      : { _tag: "Value", value: parser.document(), duplicates: parser.duplicates }
  } catch (error) {
    if (!(error instanceof Malformed)) throw error
    return { _tag: "Malformed", place: parser.place(error.at), detail: error.message }
  }
}
