/**
 * Records `npm run demo` in a terminal, and writes it to docs/demo.svg as an animation. The file only uses CSS, so it also
 * plays in the README. Run this on an idle Linux machine, because the recording shows the times that the demo measures.
 */
import { execFileSync } from "node:child_process"
import { writeFileSync } from "node:fs"
import { join } from "node:path"
import { stripVTControlCharacters } from "node:util"
import { root, say } from "../shared/bootstrap.mjs"

const target = "docs/demo.svg"
const columns = 80
const rows = 20
const [cellWidth, cellHeight, margin, titleBar] = [8.4, 21, 20, 36]
/** The demo ends within seconds, so each screen stays for this long instead of its real time. */
const secondsPerScreen = 0.8
const secondsAtEnd = 5

// Node.js would print a warning into the recording if NO_COLOR were set as well.
const env = { ...process.env, TERM: "xterm-256color", FORCE_COLOR: "1", NO_COLOR: undefined }

// `script` gives the demo a terminal, and exits with its code. A failed demo therefore throws, and writes nothing.
const output = execFileSync(
  "script",
  ["--quiet", "--return", "--command", `stty cols ${columns} rows ${rows}; node apps/demo/src/main.ts`, "/dev/null"],
  { cwd: root, env, stdio: ["ignore", "pipe", "inherit"] }
).toString()

// The demo draws each screen in full, and ends it by clearing the lines below. Its verdict follows the last screen.
const drawn = output.replaceAll("\r", "").split("\u001B[0J")
const verdict = drawn.pop()

const styleOf = (line) => {
  if (line.includes("\u001B[1m")) return "strong"
  if (line.includes("\u001B[2m")) return "faint"
  if (line.includes("not reached")) return "pending"
  return line.includes("observed every step") ? "good" : "plain"
}

const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;")

const svgOf = (screen) =>
  `$ npm run demo\n${screen}`
    .split("\n")
    .map((line, row) => ({ row, style: styleOf(line), text: stripVTControlCharacters(line) }))
    .filter(({ text }) => text !== "")
    .map(({ row, style, text }) => `<text y="${row * cellHeight}" class="${style}">${escaped(text)}</text>`)
    .join("")

const screens = ["", ...drawn, drawn.at(-1) + verdict].map(svgOf).filter((one, index, all) => one !== all[index - 1])
const lines =
  stripVTControlCharacters(drawn.at(-1) + verdict)
    .trimEnd()
    .split("\n").length + 1
const width = Math.ceil(columns * cellWidth + 2 * margin)
const height = titleBar + lines * cellHeight + margin
const seconds = (screens.length - 1) * secondsPerScreen + secondsAtEnd
const offsetOf = (index) => `transform:translateY(${-index * height}px)`
const keyframes = screens.map(
  (_, index) => `${((100 * index * secondsPerScreen) / seconds).toFixed(2)}%{${offsetOf(index)}}`
)

// The screens lie below each other, like a strip of film. The animation begins with the last one, which shows the result.
writeFileSync(
  join(root, target),
  `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" xml:space="preserve">
<style>
text{font:14px ui-monospace,Menlo,Consolas,"DejaVu Sans Mono",monospace;white-space:pre;fill:#e7eaed}
.strong{font-weight:700;fill:#79b3d9}.faint{fill:#a0abb6}.pending{fill:#66717c}.good{fill:#6fd08c}
#film{${offsetOf(screens.length - 1)}}
@media (prefers-reduced-motion:no-preference){#film{animation:play ${seconds.toFixed(1)}s step-end -${(seconds - secondsAtEnd).toFixed(1)}s infinite}}
@keyframes play{${keyframes.join("")}}
</style>
<rect width="100%" height="100%" rx="12" fill="#0f1215" stroke="#30373e" stroke-width="2"/>
${[0, 1, 2].map((dot) => `<circle cx="${margin + 6 + 20 * dot}" cy="20" r="6" fill="#30373e"/>`).join("")}
<g id="film">
${screens.map((screen, index) => `<g transform="translate(${margin} ${index * height + titleBar + cellHeight})">${screen}</g>`).join("\n")}
</g>
</svg>
`
)
say(`wrote ${target}, with ${screens.length} screens`)
