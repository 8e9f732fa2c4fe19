/** Recognises what is left in a setting if a shell, a template or the app's own code hasn't filled in its value. */

/** The ways in which shells, templates and deployment tools refer to a variable. */
const references = String.raw`\$\{.+\}|\$\(.+\)|\{\{.+\}\}|#\{.+\}#?|<%.+%>|%\w+%`

const wholePlaceholder = new RegExp(String.raw`^(${references}|\$(env:)?([A-Z_][A-Z\d_]*|[a-z_]+)|<[A-Za-z _-]+>)$`)

/** A reference inside a text. Its name has to be in capitals, because random passwords contain brackets too. */
const innerVariable = /\$\{[A-Z][A-Z\d_]{2,}\}|\$\([A-Z][A-Z\d_]{2,}\)/

const anyPlaceholder = new RegExp(String.raw`${references}|\$[A-Z_]|(^|[\W_])\$[a-z]|(^|[\W_])undefined($|[\W_])`)

/** What JavaScript makes of a promise, another object or a `Redacted` in a template. */
export const objectText = /\[object \w+\]|<redacted[:>]/

/** Whether a secret is a placeholder, or is built around one. */
export const isPlaceholderSecret = (text: string): boolean => wholePlaceholder.test(text) || innerVariable.test(text)

/** Whether any part of a name is a placeholder. That includes the `undefined` of an unset variable in JavaScript. */
export const hasPlaceholder = (name: string): boolean =>
  wholePlaceholder.test(name) || anyPlaceholder.test(name) || objectText.test(name)
