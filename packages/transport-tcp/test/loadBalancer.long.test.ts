import { loadBalancer } from "@gc/transport-tests/loadBalancer"
import { tcp } from "./transportUnderTest.ts"

loadBalancer(tcp)
