/** Quotes a path for a command that a message suggests, if a shell could split or expand it. */
export const shellPath = (path: string, platform: string = process.platform): string => {
  // cmd.exe has no single quotes, and backslashes need no quoting there.
  if (platform === "win32") return /[\s&^,;=()'{}]/.test(path) ? `"${path}"` : path
  return /^[\w./~@%+=:,\P{ASCII}-]+$/u.test(path) ? path : `'${path.replaceAll("'", String.raw`'\''`)}'`
}
