/** `node --import ./scripts/interop/servers.mjs` lets a program find servers such as PostgreSQL, which Debian keeps off the PATH. */
import { pathWithServers } from "./programs.mjs"

process.env.PATH = pathWithServers(process.env.PATH)
