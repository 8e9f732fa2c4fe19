/** The settings of the program, from environment variables. `Cluster.layerEnvironment` reads those of the node. */
import * as Config from "effect/Config"
import * as Effect from "effect/Effect"
import * as Schema from "effect/Schema"

export class VariablesMissing extends Schema.TaggedError<VariablesMissing>("@gc/k8s/VariablesMissing")(
  "VariablesMissing",
  { names: Schema.Array(Schema.String) }
) {
  override get message(): string {
    return `this node would stay alone: set ${this.names.join(", and ")} in the env of its container`
  }
}

/** A cluster, a discovery and a shared cookie, each with the variables that can set it. */
const required = [["GC_CLUSTER"], ["GC_DISCOVERY_DNS_DOMAIN", "GC_DISCOVERY_DNS"], ["GC_COOKIE_FILE", "GC_COOKIE"]]

/** Fails if a variable is missing without which a node starts, but finds no other. Its pod must not become ready. */
export const checkVariables = (
  env: Readonly<Record<string, string | undefined>>
): Effect.Effect<void, VariablesMissing> => {
  const names = required.filter((each) => !each.some((name) => env[name]?.trim())).map((each) => each.join(" or "))
  return names.length === 0 ? Effect.void : Effect.fail(new VariablesMissing({ names }))
}

/** The port of /healthz and /members. */
export const healthPort = Config.Port("GC_HEALTH_PORT").pipe(Config.withDefault(8080))
