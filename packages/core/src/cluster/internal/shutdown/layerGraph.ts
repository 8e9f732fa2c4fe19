import * as Context from "effect/Context"
import * as Layer from "effect/Layer"
import type { AnyFiber } from "../channel/intakes.ts"

/**
 * Identifies the layers that were built together, which also close together and may need each other's readers. A layer that a
 * handler or a job provides to itself belongs to another graph. It must not wait for that work, which is waiting for it.
 */
export type LayerGraph = object | undefined

/** Stands for all layers, and for everything outside them. */
export const everything: LayerGraph = {}

/** Returns the graph of the layer whose finalizer a fiber is running. */
export const graphOf = (fiber: AnyFiber): LayerGraph => Context.getOrUndefined(fiber.context, Layer.CurrentMemoMap)
