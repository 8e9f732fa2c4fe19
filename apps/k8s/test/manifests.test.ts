import { assert, describe, it } from "@effect/vitest"
import * as ConfigProvider from "effect/ConfigProvider"
import * as Effect from "effect/Effect"
import { renameVariables } from "../src/olderVariables.ts"
import { checkVariables, healthPort } from "../src/settings.ts"
import { environmentOf, podOf, readManifest, readText } from "./support/manifests.ts"

const paths = ["manifests/a.yaml", "manifests/srv.yaml"] as const

/** The maximum duration of `Cluster.leave`. */
const leaveSeconds = 5

/** The default port of nodes. */
const port = 4370

/** The value in the resolv.conf of a pod. */
const ndots = 5

/** The keys that only identify, select or group other settings. */
const structure =
  /^(- )?(apiVersion|kind|metadata|labels|spec|template|containers|env|selector|podSelector|matchLabels|app\.kubernetes\.io\/name):|^name: gc-|^- name: node$|^---$/

/** The settings that have no comment, neither directly above them nor above a block that contains them. */
const unexplained = (manifest: string): ReadonlyArray<string> => {
  const lines = manifest.trimEnd().split("\n")
  const isComment = (line = ""): boolean => line.trimStart().startsWith("#")
  let explainedDepth = Infinity
  return lines.filter((line, index) => {
    const depth = line.search(/\S/)
    if (isComment(line) || depth > explainedDepth) return false
    explainedDepth = isComment(lines[index - 1]) ? depth : Infinity
    return explainedDepth === Infinity && !structure.test(line.trimStart())
  })
}

for (const path of paths) {
  describe(`the manifest ${path}`, () => {
    const manifest = readManifest(path)
    const { budget, policy, service, workload } = manifest
    const { node, pod, volumes } = podOf(manifest)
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

    it("explains each setting and variable in a comment", () => {
      assert.deepStrictEqual(unexplained(readText(path)), [])
    })

    it("has a headless Service that lists pods that are not ready, too", () => {
      assert.strictEqual(service.spec.clusterIP, "None")
      assert.strictEqual(service.spec.publishNotReadyAddresses, true)
    })

    it("uses gc's default port in the pod, the Service and the network policy", () => {
      const { containerPort, name = "", protocol } = node.ports?.[0] ?? {}
      assert.deepStrictEqual({ containerPort, protocol }, { containerPort: port, protocol: "TCP" })
      assert.deepStrictEqual(service.spec.ports, [{ name, port, targetPort: name, protocol: "TCP" }])
      assert.deepStrictEqual(policy.spec.ingress[0]?.ports, [{ port: name, protocol: "TCP" }])
      assert.deepStrictEqual(policy.spec.policyTypes, ["Ingress"])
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
        assert.deepStrictEqual(renameVariables(environment).notes, [])
      })
    )

    it.effect("has a readiness probe for the endpoint of the program", () =>
      Effect.gen(function* () {
        const { httpGet } = node.readinessProbe ?? {}
        assert.strictEqual(httpGet?.path, "/healthz")
        const probed = node.ports?.find(({ name }) => name === httpGet?.port)
        assert.strictEqual(probed?.containerPort, yield* healthPort.parse(provider))
      })
    )

    it("gives nodes enough time to leave, and keeps most of them running", () => {
      assert.isAbove(pod.terminationGracePeriodSeconds ?? 0, 2 * leaveSeconds)
      assert.isAbove(workload.spec.replicas, budget.spec.maxUnavailable + 1)
      assert.isAbove(workload.spec.minReadySeconds ?? 0, 5)
    })

    it("mounts the cookie so that only root and the group of the node can read it", () => {
      assert.strictEqual(pod.securityContext?.fsGroup, pod.securityContext?.runAsGroup)
      assert.deepStrictEqual(volumes, [{ name: "cookie", secret: { secretName: "gc-cookie", defaultMode: 0o440 } }])
      assert.deepStrictEqual(node.volumeMounts, [{ name: "cookie", mountPath: "/mnt/cookie", readOnly: true }])
      assert.strictEqual(environment["GC_COOKIE_FILE"], "/mnt/cookie/cookie")
    })

    it("runs without root, capabilities and service account", () => {
      assert.deepStrictEqual(pod.securityContext, {
        runAsNonRoot: true,
        runAsUser: 1000,
        runAsGroup: 1000,
        fsGroup: 1000,
        seccompProfile: { type: "RuntimeDefault" }
      })
      assert.isFalse(pod.automountServiceAccountToken)
      assert.isFalse(pod.enableServiceLinks)
      const { resources, securityContext } = node
      assert.deepStrictEqual(securityContext, {
        allowPrivilegeEscalation: false,
        readOnlyRootFilesystem: true,
        capabilities: { drop: ["ALL"] }
      })
      assert.isDefined(resources?.requests.cpu)
      assert.isDefined(resources?.requests.memory)
      assert.isDefined(resources?.limits.memory)
    })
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

describe("the guide", () => {
  const guide = readText("README.md")

  it("explains the only variable that the manifests don't set", () => {
    assert.include(guide, "`GC_HEALTH_PORT`")
  })

  it("creates the secret that the pods mount", () => {
    assert.match(guide, /kubectl create secret generic gc-cookie --from-file=cookie=/)
  })
})
