import type { Outcome } from "@gc/harness/Child"
import { inside, ip, makePair, removeAll, unavailable as why } from "@gc/harness/namespaces"
import { Program } from "../support/program.ts"

/** Runs a program in a network namespace until it ends. */
export const within = (namespace: string, ...args: ReadonlyArray<string>): string =>
  ip("netns", "exec", namespace, ...args)

/** The reason why this machine cannot create namespaces with a firewall; `undefined` if it can. */
export const unavailable = why("iptables", "-A", "INPUT", "-p", "udp", "--dport", "9", "-j", "DROP")

/** Two connected network namespaces, with 10.214.0.1 and 10.214.0.2 on `eth0`, and the programs that run in them. */
export class Machines {
  readonly names = makePair("eth0")
  private readonly programs: Array<Program> = []
  private readonly folder: string

  constructor(folder: string) {
    this.folder = folder
    for (const [index, name] of this.names.entries()) {
      ip("-n", name, "addr", "add", `10.214.0.${index + 1}/24`, "dev", "eth0")
      for (const link of ["lo", "eth0"]) ip("-n", name, "link", "set", link, "up")
    }
  }

  start(namespace: string, args: ReadonlyArray<string>): Program {
    const program = new Program(args, this.folder, { HOME: this.folder }, inside(namespace))
    this.programs.push(program)
    return program
  }

  run(namespace: string, args: ReadonlyArray<string>): Promise<Outcome> {
    return this.start(namespace, args).run()
  }

  async close(): Promise<void> {
    await Promise.all(this.programs.map((program) => program.kill()))
    removeAll(this.names)
  }
}
