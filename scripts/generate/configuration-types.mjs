/** Makes the types of a configuration object from the JSON Schema of the configuration file. */
import { comment } from "./options-text.mjs"

const about = ({ description }) => (description === undefined ? "" : `${comment(description)}\n`)

/** A member for each property, except the names of packages: programs pass plugins as values. */
const members = ({ properties, required = [] }) =>
  Object.entries(properties)
    .filter(([name]) => name !== "package" && name !== "$schema")
    .map(([name, schema]) => {
      const [mark, end] = required.includes(name) ? ["", ""] : ["?", " | undefined"]
      return `${about(schema)}readonly ${name}${mark}: ${typeOf(schema)}${end}`
    })
    .join("\n")

const typeOf = (schema) => {
  if (schema.enum !== undefined) return schema.enum.map((value) => JSON.stringify(value)).join(" | ")
  if (schema.anyOf !== undefined) return [...new Set(schema.anyOf.map(typeOf))].join(" | ")
  switch (schema.type) {
    case "string":
    case "boolean":
    case "number":
      return schema.type
    case "integer":
      return "number"
    case "array":
      return `ReadonlyArray<${typeOf(schema.items)}>`
    case "object":
      return schema.properties === undefined
        ? `Readonly<Record<string, ${typeOf(schema.additionalProperties)}>>`
        : `{\n${members(schema)}\n}`
  }
  throw new Error(`no type for the schema ${JSON.stringify(schema)}`)
}

const groups = { discovery: "DiscoverySettings", transport: "TransportSettings", resolver: "ResolverSettings" }

/** The source of packages/node/src/Configuration.ts. */
export const configurationTypes = (schema) => {
  const interfaces = Object.entries(groups).map(
    ([key, name]) => `${about(schema.properties[key])}export interface ${name} {\n${members(schema.properties[key])}\n}`
  )
  const options = Object.entries(schema.properties).filter(([name]) => !(name in groups))
  return `/**
 * The types for a node's configuration, which has the same keys as a configuration file. If your package provides a
 * discovery or a transport, you can add its keys to these interfaces with \`declare module "@gc/node"\`.
 */
// Written by "npm run generate".

${interfaces.join("\n\n")}

/** The configuration that you pass to \`join()\`. It has the same keys as a configuration file. */
export interface Configuration {
${members({ ...schema, properties: Object.fromEntries(options) })}
${Object.entries(groups)
  .map(([key, name]) => `${about(schema.properties[key])}readonly ${key}?: ${name} | undefined`)
  .join("\n")}
}
`
}
