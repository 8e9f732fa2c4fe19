/**
 * A statement that throws if Node is older than the manifest allows, in syntax that all versions can parse. It is at the beginning of the
 * entry points of core, which all other libraries import first.
 */
export const engineCheck = ({ engines, name }) => {
  const oldest = engines.node.replace(">=", "")
  return `if (parseInt(process.versions.node) < ${oldest}) {
  throw new Error("${name} needs Node.js ${oldest} or newer, and this is " + process.version);
}`
}
