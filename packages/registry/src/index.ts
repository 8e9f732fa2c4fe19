export * from "./Registry.ts"
