// Starts a server program twice, waits until each lists both members, publishes through one until the other hears it, and ends them.
import { spawn } from "node:child_process"

const start = () =>
  new Promise((resolve) => {
    const child = spawn(process.execPath, ["--no-warnings", process.argv[2]], { stdio: ["ignore", "pipe", "inherit"] })
    process.on("exit", () => child.kill("SIGKILL"))
    const ended = new Promise((end) => child.on("exit", (code, signal) => end(signal ?? code)))
    const output = []
    child.stdout.setEncoding("utf8").on("data", (text) => {
      process.stdout.write(text)
      output.push(text)
      const [address] = /http:\S+/.exec(text) ?? []
      if (address !== undefined) resolve({ address, child, ended, output })
    })
  })

const servers = await Promise.all([start(), start()])
for (const { address } of servers) {
  while ((await (await fetch(address)).json()).length < 2);
}
const [first, second] = servers
// The first message is reported as a gap if the publisher hasn't seen the other server open the topics yet.
while (!second.output.join("").includes("hello")) await fetch(`${first.address}/hello`, { method: "POST" })
console.log("heard by the other server")
first.child.kill("SIGTERM")
second.child.kill("SIGINT")
console.log(`ended by ${(await Promise.all(servers.map(({ ended }) => ended))).join()}`)
