/** Counts the POSTs that rolling deploys lose behind nginx, with the manual's configuration and with nginx's default. */
import * as Effect from "effect/Effect"
import { effectApp, manualConfiguration, nodeApp } from "@gc/manual-tests/interop/support/behindNginx.ts"
import { rollingDeploys } from "@gc/manual-tests/interop/support/rollingDeploys.ts"
import { deployUnits } from "./labels.ts"
import { Samples } from "./samples.ts"
import type { RunSection } from "./section.ts"

const onlyProxyPass = (parameters: string): string =>
  `upstream app { ${[3001, 3002, 3003].map((port) => `server 127.0.0.1:${port} ${parameters};`).join(" ")} }
  server { listen 80; location / { proxy_pass http://app; } }`

/** By default, nginx avoids a restarted server for 10 seconds, so a quick deploy leaves it with none. `max_fails=0` shows what it loses apart from that. */
const configurations = {
  "the manual's configuration": manualConfiguration,
  "nginx's default": onlyProxyPass(""),
  "only max_fails=0": onlyProxyPass("max_fails=0")
}

/** The servers run gc's sources instead of its build, which makes no difference to a count. */
export const deploys: RunSection = async ({ progress, quick, signal }) => {
  const samples = new Samples("deploys")
  for (const [name, configuration] of Object.entries(configurations)) {
    for (const app of [effectApp, nodeApp]) {
      const subject = `${app.name}, ${name}`
      progress(`deploys: ${subject}`)
      const outcome = await Effect.runPromise(rollingDeploys(app, configuration, quick ? 1_000 : 10_000), { signal })
      for (const unit of deployUnits) {
        samples.add(subject, "POSTs during rolling deploys", unit, outcome[unit])
      }
    }
  }
  return { name: "deploys", measurements: samples.measurements, ratios: [] }
}
