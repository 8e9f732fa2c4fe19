/** What a package exports. */
export type Module = Readonly<Record<string, unknown>>

/**
 * The packages that are bundled into this program, by name. The map is empty in `@gc/cli`, which loads installed
 * packages. The build of `@gc/node` replaces this module with one that lists gc's discoveries and transports.
 */
export const inside: ReadonlyMap<string, () => Promise<Module>> = new Map()
