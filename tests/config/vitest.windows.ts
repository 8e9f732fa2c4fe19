/** Skips the tests that cannot run on Windows. It is only loaded there, and the run prints each reason with its number of tests. */
import { beforeEach } from "vitest"

/** For each reason, parts of the full names of tests, as a failed run prints them: `path > describe > test`. */
const leftOut: Readonly<Record<string, ReadonlyArray<string>>> = {
  "the long tests rely on POSIX signals and programs, which Windows lacks": [".long.test."],
  "Windows has no file modes": [
    "apps/k8s/test/cookie.test.ts",
    "is refused with the remedy if other users can read it",
    "is recommended if other users can read a configuration file with a cookie",
    "is refused if other users can read it",
    "may be read by its group only if it belongs to root",
    "is created for its owner only",
    "can come from a file that only its owner can read",
    "if they are unreadable, or readable by other users",
    "with a key that other users can read"
  ],
  "Windows has no FIFOs, devices or Unix sockets in its file system": [
    "fails at once if it, or its cookieFile, is a named pipe",
    "fails at once if it is a pipe or a device",
    "has plain mode only on a Unix socket"
  ],
  "Windows cannot replace a symbolic link as Kubernetes does": [
    "are followed through a swapped symbolic link",
    "the path of a certificate"
  ],
  "Windows has no POSIX shell": [
    "checks whether a number of files can be opened",
    "quoted for a POSIX shell",
    "is converted by a command that a shell can run unchanged"
  ],
  "Windows does not take the home directory from HOME": [
    "returns the home directory, also if HOME is empty",
    "returns None without a home directory"
  ],
  "on Windows, a process cannot ignore SIGTERM": ["is killed when it ignores a signal"]
}

beforeEach(({ skip, task }) => {
  for (const [reason, names] of Object.entries(leftOut)) {
    if (names.some((name) => task.fullName.includes(name))) skip(reason)
  }
})
