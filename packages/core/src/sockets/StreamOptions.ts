/**
 * The options that all socket-based transports share, along with their defaults, validation and schemas. Use this
 * module if you are writing such a transport.
 *
 * @since 0.1.0
 */
import { schemasOf } from "../options/internal/describedSchema.ts"
import { entry } from "./internal/options.ts"

export {
  advertised,
  advertising,
  /** @deprecated Use `StreamTransport.make`, which chooses the host for you. */
  bindHost,
  /** @deprecated Use `StreamTransport.make`, which chooses the host for you. */
  listenHost
} from "./internal/advertised.ts"
export { type Advertise, readAdvertise } from "./internal/hostOptions.ts"
export {
  type Checked,
  /** @deprecated Use `NameResolver.defaultPort`. */
  defaultPort,
  entry,
  isPems,
  options,
  /** @deprecated Use `read` and `settingsOf`. */
  type OwnOptions,
  type Pems,
  read,
  /** @deprecated Use `read` and `settingsOf`. */
  resolve,
  settingsOf,
  type StreamOptions,
  type StreamSettings,
  wrong
} from "./internal/options.ts"

/**
 * The schemas of the options in `entry`, ready to pass to `Schema.Struct`.
 *
 * @deprecated Use `entry`.
 * @category schemas
 * @since 0.1.0
 */
export const fields = schemasOf(entry)
