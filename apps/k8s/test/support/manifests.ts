import { readFileSync } from "node:fs"
import { parseAllDocuments } from "yaml"

/** Reads a file of this app. */
export const readText = (path: string): string => readFileSync(new URL(`../../${path}`, import.meta.url), "utf8")

/** Parses the documents of a manifest. Kubernetes uses YAML 1.1, in which 0444 is octal. */
const readYaml = (path: string) => {
  const documents = parseAllDocuments(readText(path), { version: "1.1" })
  return [...documents].map((document) => {
    const [problem] = [...document.errors, ...document.warnings]
    if (problem !== undefined) throw new Error(`${path}: ${problem.message}`)
    return document.toJS()
  })
}

type Manifest = ReturnType<typeof readManifest>

/** Reads a manifest with one object of each kind. The interop test lets Kubernetes validate them. */
export const readManifest = (path: string) => {
  const objects = readYaml(path)
  const only = (...wanted: ReadonlyArray<string>) => {
    const found = objects.filter(({ kind }) => wanted.includes(kind))
    if (found.length !== 1) throw new Error(`${path} has ${found.length} of ${wanted.join(" and ")}`)
    return found[0]
  }
  return {
    service: only("Service"),
    workload: only("Deployment", "StatefulSet"),
    budget: only("PodDisruptionBudget"),
    policy: only("NetworkPolicy")
  }
}

/** The pod of a workload, with the container of the node and the volumes. */
export const podOf = ({ workload }: Manifest) => {
  const pod = workload.spec.template.spec
  return { pod, node: pod.containers[0], volumes: pod.volumes ?? [] }
}

/** The environment of a pod. As in Kubernetes, `$(NAME)` can refer only to earlier variables. */
export const environmentOf = (manifest: Manifest, name: string, address: string): Record<string, string> => {
  const fields: Record<string, string> = {
    "metadata.name": name,
    "metadata.namespace": "default",
    "status.podIP": address
  }
  const environment: Record<string, string> = {}
  for (const each of podOf(manifest).node.env ?? []) {
    environment[each.name] =
      "value" in each
        ? each.value.replaceAll(/\$\(([A-Z_]+)\)/g, (whole: string, key: string) => environment[key] ?? whole)
        : fields[each.valueFrom.fieldRef.fieldPath]
  }
  return environment
}
