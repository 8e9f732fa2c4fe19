/**
 * Puts function expressions in parentheses. V8 compiles such a function with its module instead of at its first call, so it is parsed once
 * instead of twice, and Node's compile cache keeps it. Declarations and methods have no such form.
 * Rolldown keeps the parentheses.
 */
import { parseAst } from "rolldown/parseAst"
import { Visitor } from "rolldown/utils"

export const markEager = {
  name: "mark-eager",
  transform: (code, id, { magicString }) => {
    // A module of rolldown itself.
    if (id.startsWith("\0")) return
    const methods = new Set()
    const mark = (node) => {
      if (!methods.has(node)) magicString.appendRight(node.start, "(").prependLeft(node.end, ")")
    }
    new Visitor({
      MethodDefinition: ({ value }) => methods.add(value),
      Property: ({ kind, method, value }) => (method || kind !== "init") && methods.add(value),
      ArrowFunctionExpression: mark,
      FunctionExpression: mark
    }).visit(parseAst(code, { lang: id.endsWith(".ts") ? "ts" : "js" }))
    return { code: magicString }
  }
}
