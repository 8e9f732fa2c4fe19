import { loadBalancer } from "@gc/transport-tests/loadBalancer"
import { ws } from "./transportUnderTest.ts"

loadBalancer(ws)
