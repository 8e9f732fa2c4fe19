/** A CommonJS app, which loads its packages with `require`. */
const { join } = require("@gc/node")
const { testCluster } = require("@gc/node/testing")
const { createAdapter } = require("@gc/socket.io-adapter")
const assert = require("node:assert/strict")

const main = async () => {
  assert.deepEqual([typeof join, typeof createAdapter], ["function", "function"])
  const net = await testCluster(["a", "b"])
  net.kill("b")
  await net.advance("20 seconds")
  assert.equal(net.nodes.a.members.length, 1)
  await net.close()
  process.stdout.write("compat ok\n")
}

void main()
