import { createInterface } from "node:readline"

const [port, room] = process.argv.slice(2)
let socket
let seen = 0

function connect() {
  socket = new WebSocket(`ws://127.0.0.1:${port}/rooms/${room}/${seen}`)
  socket.onclose = () => setTimeout(connect, 500)
  socket.onmessage = ({ data }) => {
    seen = JSON.parse(data).number ?? seen
    console.log(data)
  }
}
connect()

createInterface({ input: process.stdin }).on("line", (move) => {
  if (socket.readyState === WebSocket.OPEN) socket.send(move)
  else console.log("not connected")
})
