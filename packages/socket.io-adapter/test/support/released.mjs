// The program of server.mjs with the packages of a release. The third argument is "released", the fourth the folder of the release.
import { useRelease } from "./useRelease.mjs"

const [, folder] = process.argv.splice(4, 2, "gc")
useRelease(folder)

await import("./server.mjs")
