/** Whole replicas on virtual time, with what tests of the strong store need. */
import { asKey, asNodeId, asRequestId } from "../../../../../shared/ids.ts";
import type { StrongAsk, TableCall } from "../../../../../shared/kinds/store/replica/types.ts";
import { valuesShown } from "../../../../../shared/kinds/store/replication/shown.ts";
import type { RaftOptions } from "../../../../../shared/kinds/store/replication/strong-settings.ts";
import type { ClientRequest } from "../../../../../shared/kinds/store/replication/types.ts";
import { nodeOfMember } from "../../../../../shared/kinds/store/strong/charter.ts";
import { Cluster } from "../replica/cluster.ts";

export const strongPut = (key: string, value: string, more: Partial<ClientRequest> = {}) =>
  ({ op: "put", key: asKey(key), value, consistency: "strong", ...more }) as const;

export class StrongCluster extends Cluster {
  #asked = 0;

  constructor(nodes: number, raft: RaftOptions = {}, n = 3) {
    const majority = (n >> 1) + 1;
    super({ n, r: majority, w: majority }, "lab", undefined, { raft });
    this.startAll(nodes);
  }

  /** A cluster with k = 1 in its strong store. */
  static founded(nodes: number, raft?: RaftOptions): StrongCluster {
    const cluster = new StrongCluster(nodes, raft);
    cluster.put("node-1", "k", "1");
    cluster.run(500);
    return cluster;
  }

  raft(node: string, group = 0) {
    return this.replica(node).strong.groups[group]!.raft;
  }

  voters(node: string): string[] {
    return this.raft(node).log.configuration.voters.map(nodeOfMember).sort();
  }

  machine(node: string) {
    return this.machines.get(asNodeId(node))!;
  }

  /** The keys of a table on the node's disk. */
  saved(node: string, module: string, table: string): string[] {
    const rows = [...(this.machine(node).disk.tables ?? [])];
    return rows.filter((row) => row.module === module && row.table === table).map(({ key }) => key);
  }

  seen(name: string): string[] {
    return this.happenings.filter(({ event }) => event.name === name).map(({ node }) => node);
  }

  /** Cuts all links of the node, in both directions. */
  isolate(node: string): void {
    for (const other of this.machines.keys()) {
      this.cut(node, other);
      this.cut(other, node);
    }
  }

  restart(node: string): void {
    this.kill(node);
    this.run(1);
    this.start(node, this.up);
  }

  outcome(id: string) {
    this.runUntil(() => this.outcomes.has(id), 5_000);
    return this.outcomes.get(id)!;
  }

  put(node: string, key: string, value: string, more?: Partial<ClientRequest>) {
    return this.outcome(this.request(node, strongPut(key, value, more)));
  }

  /** The value, null, or the code of the error. */
  get(node: string, key: string): string | null {
    const outcome = this.outcome(this.request(node, { op: "get", key: asKey(key), consistency: "strong" }));
    return outcome.ok ? (valuesShown(outcome.result)[0] ?? null) : outcome.error.code;
  }

  /** Begins a request. The function waits for its outcome. */
  begin(node: string, asked: StrongAsk | TableCall) {
    const request = asRequestId(`strong-${++this.#asked}`);
    this.input(node, {
      kind: "request",
      id: request,
      request: "kind" in asked ? { kind: "strong", asked } : { kind: "call", ...asked },
    });
    return () => {
      this.runUntil(() => this.called.has(request), 5_000);
      return this.called.get(request)!;
    };
  }

  order(node: string, asked: StrongAsk | TableCall) {
    return this.begin(node, asked)();
  }

  /** The replicated counter "n". */
  count(node: string) {
    const outcome = this.order(node, {
      kind: "query",
      module: "counter",
      query: "value",
      args: { name: "n" },
    });
    return outcome.ok ? outcome.result : outcome.error.code;
  }
}

export const increment = { module: "counter", reducer: "increment", args: { name: "n" }, isReplicated: true };
export const refusal = (code: string, definite = true) => ({ ok: false, error: { code, definite } });
