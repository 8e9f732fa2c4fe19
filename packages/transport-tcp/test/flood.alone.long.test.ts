import { floods } from "@gc/transport-tests/flood"
import { tcp } from "./transportUnderTest.ts"

floods(tcp)
