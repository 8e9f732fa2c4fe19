import * as Effect from "effect/Effect"
import * as Exit from "effect/Exit"
import * as Layer from "effect/Layer"
import * as Scope from "effect/Scope"

/**
 * Wraps an app's layer, so that a test can close it before its test node stops. That is how an app ends without a signal, for
 * example when it fails. If the test doesn't close the layer, it closes with its node.
 */
export const closable = <A, E, R>(
  app: Layer.Layer<A, E, R>
): { readonly layer: Layer.Layer<A, E, R>; readonly close: Effect.Effect<void> } => {
  const scope = Scope.makeUnsafe()
  const closeWithNode = Effect.addFinalizer((exit) => Scope.close(scope, exit))
  return {
    layer: Layer.effectContext(Effect.andThen(closeWithNode, Layer.buildWithScope(app, scope))),
    close: Scope.close(scope, Exit.void)
  }
}
