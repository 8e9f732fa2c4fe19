import * as Address from "@gc/core/Address"
import { freePort } from "@gc/harness/ports"
import { folder, start } from "@gc/harness/start"
import * as Effect from "effect/Effect"
import { writeFileSync } from "node:fs"
import * as net from "node:net"
import { join } from "node:path"
import { fixture } from "../test/support.ts"

const answers = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = net.connect(port, "127.0.0.1", () => resolve(true))
    socket.on("error", () => resolve(false))
    socket.once("connect", () => socket.destroy())
  })

const webSocket = `
  proxy_pass http://127.0.0.1:$1/gc;
  proxy_http_version 1.1;
  proxy_set_header Upgrade $http_upgrade;
  proxy_set_header Connection upgrade;
  proxy_buffering off;`

/** Ends TLS, and passes `/p/<port>` on to the path `/gc` of that port, with the directives of docs/deploy/platforms/proxies.md. */
const configuration = (folder: string, port: number): string => `
user root;
daemon off;
worker_processes 1;
worker_shutdown_timeout 200ms;
pid ${folder}/pid;
error_log stderr error;
events { worker_connections 1024; }
http {
  access_log off;
  ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((each) => `${each}_temp_path ${folder}/${each};`).join("\n  ")}
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate ${folder}/node.pem;
    ssl_certificate_key ${folder}/node.key;
    location ~ ^/p/([0-9]+)$ { ${webSocket} }
    location ~ ^/impatient/([0-9]+)$ { ${webSocket} proxy_read_timeout 4s; }
    location ~ ^/deaf/([0-9]+)$ { proxy_pass http://127.0.0.1:$1/gc; }
  }
}
`

/** Starts an nginx that stops with the scope. */
export const startNginx = Effect.gen(function* () {
  const made = yield* folder
  const port = yield* Effect.promise(freePort)
  writeFileSync(join(made, "node.pem"), fixture("node-a.pem"))
  writeFileSync(join(made, "node.key"), fixture("node-a.key"), { mode: 0o600 })
  writeFileSync(join(made, "nginx.conf"), configuration(made, port))
  const { child } = yield* start(["nginx", "-p", made, "-c", join(made, "nginx.conf"), "-e", "stderr"], {
    ownGroup: true
  })
  while (!(yield* Effect.promise(() => answers(port)))) {
    if (child.outcome !== undefined) return yield* Effect.die(child.problem("does not listen"))
    yield* Effect.sleep("20 millis")
  }
  return {
    /** Returns the address that a node behind nginx advertises. */
    addressOf: (upstream: number, way = "p") => Address.make("wss", "localhost", port, `/${way}/${upstream}`),
    /** Reloads the configuration. The old worker closes its connections after 200 ms. */
    reload: Effect.sync(() => child.signal("SIGHUP"))
  }
})
