/** Whether this process belongs to `next build`, which runs the app's modules, often with the settings of production. */
export const isBuild = (): boolean => process.env["NEXT_PHASE"] === "phase-production-build"
