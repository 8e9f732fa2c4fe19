import type { Configuration } from "@gc/core/Configuration"
import * as Findings from "@gc/core/unstable/Findings"
import * as Machine from "@gc/core/unstable/Machine"
import * as Option from "effect/Option"
import { accessSync, constants, existsSync, statSync } from "node:fs"
import { dirname, join } from "node:path"
import { messageOf } from "../failure.ts"
import type { Finding } from "./finding.ts"
import type { Prepared } from "../cluster/prepare.ts"

/** Whether the cluster needs a cookie. With certificates, it is optional. */
export const needsCookie = ({ options, transports }: Configuration): boolean =>
  options.cookie !== undefined ||
  options.cookieFile !== undefined ||
  !transports.every(({ security }) => security === "mtls")

/** Explains why no file can be created in a folder; `None` if one can. */
const obstacleIn = (folder: string): Option.Option<string> => {
  try {
    accessSync(folder, constants.W_OK)
    return Option.none()
  } catch (error) {
    return Option.orElse(Machine.shortage(error), () => Option.some(messageOf(error)))
  }
}

/** Returns the finding for a missing cookie file. A starting node creates the default file itself, if it can. */
const checkMissingFile = (path: string, isDefault: boolean): Finding => {
  const obstacle = isDefault ? obstacleIn(dirname(path)) : Option.none()
  if (Option.isSome(obstacle)) return Findings.failed("cookie", path, "cookie_unwritable", obstacle.value)
  const created = isDefault
    ? "a node would create one when it starts, but the other machines would not share it"
    : undefined
  return Findings.failed("cookie", path, "cookie_missing", created)
}

/** Describes who can read a cookie file whose permissions a node accepts. */
const protection = (path: string): string => {
  if (process.platform === "win32")
    return "the cookie is valid; gc does not check permissions on Windows, so make sure that only you can read the file"
  const mode = statSync(path, { throwIfNoEntry: false })?.mode ?? 0
  return (mode & constants.S_IRGRP) === 0
    ? "only the file's owner can read it"
    : "only root and the members of the file's group can read it"
}

/** Checks the cookie: it must exist, and be usable for an observer. */
export const checkCookie = ({ configuration, exposed, problem }: Prepared): Finding => {
  const { cookie, cookieFile } = configuration.options
  if (!needsCookie(configuration))
    return Findings.ok("cookie", "", "no cookie is needed, because the nodes authenticate with certificates")
  if (cookie !== undefined) {
    // GC_COOKIE takes precedence over the cookie file.
    const about = process.env["GC_COOKIE"]?.trim() ? "GC_COOKIE" : configuration.source
    return problem === undefined
      ? Findings.ok("cookie", about, "the cookie is set in the configuration")
      : Findings.failed("cookie", about, "cookie_wrong", problem)
  }
  const home = Machine.home()
  const path =
    cookieFile ??
    join(
      Option.getOrElse(home, () => "~"),
      ".gc.cookie"
    )
  if (cookieFile === undefined && Option.isNone(home)) {
    return Findings.failed("cookie", path, "no_home")
  }
  if (problem === undefined) return Findings.ok("cookie", path, protection(path))
  if (!existsSync(path)) return checkMissingFile(path, cookieFile === undefined)
  return exposed === undefined
    ? Findings.failed("cookie", path, "cookie_wrong", problem)
    : Findings.failed("cookie", path, "cookie_exposed", `mode ${exposed}`)
}
