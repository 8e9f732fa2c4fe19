import { spawn } from "node:child_process"
import { constants } from "node:os"

const isWindows = process.platform === "win32"

const forwarded = ["SIGINT", "SIGTERM", "SIGHUP", "SIGBREAK"]
/** npm forwards a Ctrl-C that the script has received from the terminal, too. Two signals within this time count as one. */
const echoMillis = 500
/** The interval of the check for a killed parent. npm does not forward SIGKILL. */
const orphanCheckMillis = 250

// Each running program adds listeners for signals, and some tasks run one program per package at once.
process.setMaxListeners(64)

/** Quotes a word for cmd.exe, which splits at spaces and gives characters such as `&` and `^` a meaning. */
const quoted = (word) => (/^[\w@:./\\-]+$/.test(word) ? word : `"${word.replaceAll(/(\\*)("|$)/g, "$1$1$2$2")}"`)

/**
 * Says how to start a program. On Windows, npm, npx and the programs in node_modules/.bin are `.cmd` files, which only the shell can
 * run. Node itself is started directly, so that its arguments arrive unchanged.
 */
export const invocationOf = (command, args, platform = process.platform) =>
  platform !== "win32" || /^node$|\.exe$/i.test(command)
    ? { file: command, words: args, shell: false }
    : { file: [command, ...args].map(quoted).join(" "), words: [], shell: true }

/**
 * Runs a program, and returns its exit code, or 128 + n after signal n. It forwards signals to the program, and returns the last one as
 * `signal`. If the parent of this process ends, the program gets SIGTERM.
 *
 * With `ownGroup`, the program has its own process group, so that it receives Ctrl-C only once, from here. With `capture`, its output is
 * returned as `output` instead of printed.
 */
export const run = (command, args, { cwd, env, stdio = "inherit", ownGroup = false, capture = false } = {}) =>
  new Promise((resolve, reject) => {
    const { file, shell, words } = invocationOf(command, args)
    const child = spawn(file, words, {
      cwd,
      env,
      stdio: capture ? ["ignore", "pipe", "pipe"] : stdio,
      detached: ownGroup && !isWindows,
      shell
    })
    let output = ""
    if (capture) for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk))

    const last = new Map()
    const listeners = forwarded.map((signal) => {
      const listener = () => {
        const now = Date.now()
        if (now - (last.get(signal) ?? -Infinity) < echoMillis) return
        last.set(signal, now)
        // On Windows, the console sends its signals to the program too, and `kill` would not let it clean up.
        if (!isWindows) child.kill(signal)
      }
      process.on(signal, listener)
      return () => process.off(signal, listener)
    })
    const parent = process.ppid
    const orphanCheck = setInterval(() => {
      if (process.ppid === parent) return
      clearInterval(orphanCheck)
      child.kill("SIGTERM")
    }, orphanCheckMillis)
    const settle = () => {
      clearInterval(orphanCheck)
      for (const remove of listeners) remove()
    }

    child.on("error", (error) => {
      settle()
      reject(error.code === "ENOENT" ? new Error(`cannot find ${command}: run "npm run setup"`) : error)
    })
    child.on("close", (code, signal) => {
      settle()
      resolve({ code: code ?? 128 + (constants.signals[signal] ?? 0), signal: [...last.keys()].at(-1), output })
    })
  })
