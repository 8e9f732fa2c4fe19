import type { HttpServer } from "@gc/node"
import type { Server } from "socket.io"
import type { Server as Oldest } from "socket.io-oldest"
import { expectTypeOf, it } from "vitest"

it("the type of closeOnShutdown accepts a server of the newest and of the oldest socket.io", () => {
  expectTypeOf<Server>().toExtend<HttpServer>()
  expectTypeOf<Oldest>().toExtend<HttpServer>()
})
