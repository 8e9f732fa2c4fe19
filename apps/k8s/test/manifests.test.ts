import { assert, describe, it } from "@effect/vitest"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import { checkVariables, healthPort } from "../src/settings.ts"
import { environmentOf, podOf, readManifest, readText } from "./support/manifests.ts"

const paths = ["manifests/a.yaml", "manifests/srv.yaml"] as const

/** The default port of nodes. */
const port = 4370

/** The value in the resolv.conf of a pod. */
const ndots = 5

for (const path of paths) {
  describe(`the manifest ${path}`, () => {
    const manifest = readManifest(path)
    const { budget, policy, service, workload } = manifest
    const { node, pod } = podOf(manifest)
    const environment = environmentOf(manifest, `${service.metadata.name}-0`, "10.0.0.7")
    const provider = ConfigProvider.fromUnknown(environment)

    it("has the same name and label for all objects, and selectors that match the label", () => {
      const { labels, name } = service.metadata
      assert.deepStrictEqual(labels, { "app.kubernetes.io/name": name })
      for (const { metadata } of [workload, budget, policy]) assert.deepStrictEqual(metadata, { name, labels })
      assert.deepStrictEqual(workload.spec.template.metadata.labels, labels)
      assert.deepStrictEqual(service.spec.selector, labels)
      const [rule, ...others] = policy.spec.ingress
      assert.deepStrictEqual(others, [])
      assert.deepStrictEqual(rule?.from, [{ podSelector: { matchLabels: labels } }])
      for (const { matchLabels } of [workload.spec.selector, budget.spec.selector, policy.spec.podSelector]) {
        assert.deepStrictEqual(matchLabels, labels)
      }
    })

    it("uses gc's default port in the pod, the Service and the network policy", () => {
      const { containerPort, name = "", protocol } = node.ports?.[0] ?? {}
      assert.deepStrictEqual({ containerPort, protocol }, { containerPort: port, protocol: "TCP" })
      assert.deepStrictEqual(service.spec.ports, [{ name, port, targetPort: name, protocol: "TCP" }])
      assert.deepStrictEqual(policy.spec.ingress[0]?.ports, [{ port: name, protocol: "TCP" }])
      assert.deepStrictEqual(policy.spec.policyTypes, ["Ingress"])
    })

    it("exposes the same ports as the image", () => {
      const ports = node.ports.map(({ containerPort }: { containerPort: number }) => containerPort)
      assert.include(readText("Dockerfile"), `\nEXPOSE ${ports.join(" ")}\n`)
    })

    it("has the safeguards that a restricted namespace doesn't enforce", () => {
      assert.isTrue(node.securityContext.readOnlyRootFilesystem)
      assert.isFalse(pod.automountServiceAccountToken)
      assert.isDefined(node.resources.limits.memory)
    })

    it("looks up the records of the Service, in the search domains of the pod", () => {
      const { GC_DISCOVERY_DNS_DOMAIN: domain = "", GC_DISCOVERY_DNS_TYPE: type } = environment
      const { name } = service.metadata
      const [{ name: portName, protocol }] = service.spec.ports
      assert.strictEqual(type, path === "manifests/a.yaml" ? "A" : "SRV")
      assert.strictEqual(domain, type === "A" ? name : `_${portName}._${protocol?.toLowerCase()}.${name}`)
      assert.isBelow(domain.split(".").length - 1, ndots)
    })

    it.effect("sets the variables that the program requires, by their current names", () =>
      Effect.gen(function* () {
        yield* checkVariables(environment)
        assert.strictEqual(environment["GC_CLUSTER"], service.metadata.name)
      })
    )

    it.effect("has a readiness probe for the endpoint of the program", () =>
      Effect.gen(function* () {
        const { httpGet } = node.readinessProbe ?? {}
        assert.strictEqual(httpGet?.path, "/healthz")
        const probed = node.ports?.find(({ name }: { name: string }) => name === httpGet?.port)
        assert.strictEqual(probed?.containerPort, yield* healthPort.parse(provider))
      })
    )
  })
}

describe("the StatefulSet", () => {
  it("belongs to the Service, so that each pod has a DNS name, which is also the name of its node", () => {
    const manifest = readManifest("manifests/srv.yaml")
    const { service, workload } = manifest
    assert.strictEqual("serviceName" in workload.spec ? workload.spec.serviceName : "", service.metadata.name)
    assert.strictEqual(environmentOf(manifest, "gc-srv-2", "10.0.0.9")["GC_NODE_NAME"], "gc-srv-2@gc-srv-2.gc-srv")
  })
})

it("the Dockerfile installs with the repository's version of pnpm", () => {
  assert.include(readText("Dockerfile"), ` ${JSON.parse(readText("../../package.json")).packageManager} install `)
})
