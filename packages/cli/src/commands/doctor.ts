import type { Reason } from "@gc/core/unstable/Errors"
import * as Machine from "@gc/core/unstable/Machine"
import * as Effect from "effect/Effect"
import * as Option from "effect/Option"
import * as Result from "effect/Result"
import * as Command from "effect/cli/Command"
import { discoveryExports, placeOf, requireConfiguration } from "../internal/context.ts"
import { lengthOf, listenFor } from "../internal/cluster/listenFor.ts"
import { type CliFailure, failure } from "../internal/failure.ts"
import { config, json } from "../internal/flags.ts"
import { note, print, printJson } from "../internal/output.ts"

const reasons: Partial<Record<CliFailure["kind"], Reason.Reason>> = {
  nothingConfigured: "nothing_configured",
  package: "package_missing"
}

/**
 * The number of file descriptors that the checks need at once. If fewer are free, they would report faults that don't
 * exist.
 */
const descriptors = 32

export const doctor = Command.make("doctor", { config, for: listenFor, json }).pipe(
  Command.withDescription(
    "Find out why a node can't join its cluster. This command checks the configuration, the cookie, the ports, " +
      "the certificates, discovery and the handshake with each peer, then tells you what is wrong and how to fix " +
      "it. It also warns about jobs that are failing, are quarantined or have no leader. " +
      "It doesn't announce a node or join the cluster. It exits with code 1 if it finds a problem, or with " +
      "code 3 if the configuration is invalid."
  ),
  Command.withShortDescription("Find out why a node can't join its cluster"),
  Command.withExamples([
    { command: "gcluster doctor --config a.json", description: "Check the node that a.json describes" },
    {
      command: "gcluster doctor --json | jq -r 'select(.status == \"failed\") | .remedy'",
      description: "Print only the suggested fixes"
    }
  ]),
  Command.withHandler(
    Effect.fnUntraced(function* (given) {
      const length = yield* lengthOf(given.for)
      const lack = Machine.descriptorShortage(descriptors)
      if (Option.isSome(lack)) return yield* failure("failed", `cannot run the checks: ${lack.value}`)
      const { linesOf, lineOfSummary } = yield* Effect.promise(() => import("../internal/doctor/print.ts"))
      const Findings = yield* Effect.promise(() => import("@gc/core/unstable/Findings"))
      const { examine } = yield* Effect.promise(() => import("../internal/doctor/examine.ts"))
      const report = (finding: Parameters<typeof linesOf>[0]) =>
        given.json ? printJson(finding) : print(linesOf(finding))
      const conclude = (summary: Parameters<typeof lineOfSummary>[0]) =>
        given.json ? printJson({ step: "summary", ...summary }) : print(lineOfSummary(summary))
      const read = yield* Effect.result(requireConfiguration(given.config))
      if (Result.isFailure(read)) {
        const { kind, message } = read.failure
        const { shown: path } = placeOf(given.config)
        // Most messages begin with the file, which the finding names already.
        const named = [`${path}: `, `${path} `].find((start) => message.startsWith(start)) ?? ""
        const finding = Findings.failed("configuration", path, reasons[kind] ?? "configuration_wrong")
        yield* report({ ...finding, detail: message.slice(named.length) })
        yield* conclude({ ok: false, counts: { ok: 0, warning: 0, failed: 1, skipped: 0 } })
        return yield* failure(kind, "")
      }
      const showsProgress = !given.json && process.stderr.isTTY
      const summary = yield* examine(read.success, {
        report,
        listenFor: length,
        loadExports: (key) => discoveryExports(placeOf(given.config), key),
        progress: (text) => (showsProgress ? note(`… ${text}`) : Effect.void)
      })
      yield* conclude(summary)
      if (!summary.ok) return yield* failure("failed", "")
    })
  )
)
