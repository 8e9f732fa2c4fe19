import { Child, patience } from "@gc/harness/Child"
import { freePort } from "@gc/harness/ports"
import { execFileSync } from "node:child_process"
import { existsSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, onTestFinished } from "vitest"

const configuration = (folder: string, port: number, socket: string): string => `
user root;
daemon off;
master_process off;
pid ${folder}/pid;
events {}
http {
  access_log off;
  ${["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((each) => `${each}_temp_path ${folder}/${each};`).join("\n  ")}
  server {
    listen 127.0.0.1:${port} ssl;
    ssl_certificate ${folder}/site.pem;
    ssl_certificate_key ${folder}/site.key;
    location /cluster/ {
      proxy_pass http://unix:${socket};
      proxy_set_header Host $host;
    }
  }
}
`

/** Starts an nginx that serves a Unix socket under `/cluster/` over HTTPS, until the test ends. Returns its port. */
export const startProxy = async (folder: string, socket: string): Promise<number> => {
  const port = await freePort()
  const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=ops.localhost"
  execFileSync("openssl", `${request} -keyout site.key -out site.pem`.split(" "), { cwd: folder, stdio: "pipe" })
  writeFileSync(join(folder, "nginx.conf"), configuration(folder, port, socket))
  const nginx = new Child(["nginx", "-p", folder, "-c", join(folder, "nginx.conf"), "-e", "stderr"])
  onTestFinished(async () => void (await nginx.kill()))
  // nginx writes this file once it is listening.
  await expect.poll(() => existsSync(join(folder, "pid")), { timeout: patience }).toBe(true)
  return port
}
