/** What most workloads have in common: no set-up, no final read, and clients that only send each request. */
import type { Workload } from "../types.ts";
import { call, type Rpcs } from "./rpc.ts";

/** A workload without its check, which is the model of the same name. */
export type Definition = Omit<Workload, "check">;

type Defaults = Pick<Workload, "clientsPerNode" | "finalRequest" | "setUp" | "clients">;

export const plainWorkload = (rpcs: Rpcs): Defaults => ({
  clientsPerNode: 1,
  finalRequest: null,
  setUp: () => [],
  clients: () => (line) => ({ invoke: (request) => call(line, rpcs, request) }),
});
