import { floods } from "@gc/transport-tests/flood"
import { ws } from "./transportUnderTest.ts"

floods(ws)
