export * from "./ClusterCache.ts"
