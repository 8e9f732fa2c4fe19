/**
 * A machine of the cluster, with a simulated kubelet. A real one would change kernel settings outside of its namespaces. Limits, seccomp
 * and NetworkPolicies are not simulated.
 */
import { setTimeout as sleep } from "node:timers/promises"
import type { NodeObject, PodObject } from "./objects.ts"
import { Pod, type Runtime } from "./Pod.ts"
import { waitFor } from "./waitFor.ts"

const leases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"

/** The interval at which a kubelet renews its lease, in milliseconds. */
const renewInterval = 10_000

/** The present time in the format of a lease, which has microseconds. */
const leaseTime = (): string => new Date().toISOString().replace("Z", "000Z")

export class Machine {
  readonly name: string
  /** All pods that it has ever run, by their uids. */
  readonly pods = new Map<string, Pod>()
  readonly #runtime: Runtime
  #hasPower = true

  constructor(runtime: Runtime, name: string) {
    this.name = name
    this.#runtime = runtime
  }

  /** Registers the machine, and waits until pods can be scheduled on it. A later fault ends this process. */
  async boot(): Promise<void> {
    const { name } = this
    const { api } = this.#runtime
    const capacity = { cpu: "16", memory: "32Gi", pods: "110" }
    const conditions = [{ type: "Ready", status: "True", lastHeartbeatTime: new Date().toISOString() }]
    const metadata = { name, labels: { "kubernetes.io/hostname": name } }
    await api.call("POST", "/api/v1/nodes", { metadata, status: { capacity, allocatable: capacity, conditions } })
    // Once the controller has seen a lease without `renewTime`, it ignores all renewals of that lease.
    const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime: leaseTime() }
    await api.call("POST", leases, { metadata, spec })
    void this.#renewLease()
    void this.#runPods()
    await waitFor(`${name} has no taint`, async () => (await this.taints()).length === 0)
  }

  async taints(): Promise<ReadonlyArray<string>> {
    const { spec } = await this.#runtime.api.call<NodeObject>("GET", `/api/v1/nodes/${this.name}`)
    return (spec.taints ?? []).map(({ key }) => key)
  }

  losePower(): void {
    this.#hasPower = false
    for (const pod of this.pods.values()) pod.losePower()
  }

  async #renewLease(): Promise<void> {
    for (; this.#hasPower; await sleep(renewInterval)) {
      await this.#runtime.api.call("PATCH", `${leases}/${this.name}`, { spec: { renewTime: leaseTime() } })
    }
  }

  async #runPods(): Promise<void> {
    const changes = this.#runtime.api.watch<PodObject>(`/api/v1/pods?fieldSelector=spec.nodeName%3D${this.name}`)
    for await (const { isDeleted, object } of changes) {
      if (!this.#hasPower) return
      const { deletionGracePeriodSeconds, uid } = object.metadata
      const pod = this.pods.get(uid) ?? new Pod(this.#runtime, object)
      this.pods.set(uid, pod)
      if (isDeleted || deletionGracePeriodSeconds !== undefined) pod.stop(deletionGracePeriodSeconds ?? 0)
    }
  }
}
