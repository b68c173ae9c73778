/** The clients of a cluster of real servers. Each operation goes to the driver, and is recorded at the client's location. */
import { withoutAbsent } from "../../../../shared/fields.ts";
import { asKey, asRequestId, type NodeId, type RequestId } from "../../../../shared/ids.ts";
import { hidePasswords } from "../../../../shared/kinds/system/passwords.ts";
import type { SystemOperation, SystemOutcome } from "../../../../shared/kinds/system/types.ts";
import type { OwnWorkload } from "../../../../shared/workloads/types.ts";
import type { DriverHost } from "./driver/types.ts";
import type { SystemTrace } from "./trace.ts";

const errorCharsMax = 300;

export type Completion = SystemOutcome & { readonly request: RequestId };

/** The process that makes the calls of a user's workload. */
export interface WorkloadCalls extends Pick<OwnWorkload, "access"> {
  readonly driver: DriverHost;
}

/** The `op` of an operation's events. */
export function effectOf(f: string, workload?: Pick<OwnWorkload, "access"> | null): "get" | "put" | "delete" {
  const isRead =
    workload && Object.hasOwn(workload.access, f)
      ? workload.access[f] === "read"
      : f === "get" || f === "read";
  return isRead ? "get" : f === "delete" ? "delete" : "put";
}

export class Clients {
  readonly #trace: SystemTrace;
  /** By node. */
  readonly #drivers: ReadonlyMap<string, DriverHost>;
  readonly #timeoutMsAt: (node: string) => number;
  readonly #workload: WorkloadCalls | null;
  /** The function that ends each request under way, with the client's location. */
  readonly #underWay = new Map<(outcome: SystemOutcome) => void, NodeId>();
  #requests = 0;

  constructor(
    trace: SystemTrace,
    drivers: ReadonlyMap<string, DriverHost>,
    timeoutMsAt: (node: string) => number,
    workload: WorkloadCalls | null,
  ) {
    this.#workload = workload;
    this.#trace = trace;
    this.#drivers = drivers;
    this.#timeoutMsAt = timeoutMsAt;
  }

  /** The operation must be one of the workload, or the node must have a driver. */
  invoke(node: NodeId, client: string, operation: SystemOperation): Promise<Completion> {
    const { f, value } = operation;
    const trace = this.#trace;
    const request = asRequestId(`r${(this.#requests += 1)}`);
    const own = this.#workload && Object.hasOwn(this.#workload.access, f) ? this.#workload : null;
    const op = effectOf(f, own);
    const key = operation.key === undefined ? undefined : asKey(operation.key);
    const recorded = value !== undefined && trace.recordedPart(node, value);
    trace.local(node, "request", { client, f, ...recorded }, op, request, key);
    const { promise, resolve } = Promise.withResolvers<Completion>();
    const end = (outcome: SystemOutcome) => {
      if (!this.#underWay.delete(end)) return;
      const servedBy = outcome.servedBy === node ? undefined : outcome.servedBy;
      const result = outcome.ok
        ? trace.recordedPart(node, outcome.value)
        : { error: errorOf(outcome), definite: outcome.definite };
      const detail = { client, ok: outcome.ok, ...result, ...withoutAbsent({ servedBy }) };
      trace.local(node, "reply", detail, op, request, key);
      resolve({ ...outcome, request });
    };
    this.#underWay.set(end, node);
    void (own?.driver ?? this.#drivers.get(node)!)
      .invoke(node, client, operation, this.#timeoutMsAt(node))
      .then((outcome) =>
        end(
          outcome.ok
            ? outcome
            : {
                ...outcome,
                message: hidePasswords(this.#trace.secrets?.hideValues(outcome.message) ?? outcome.message),
              },
        ),
      );
    return promise;
  }

  /** The node has ended, and its clients with it. */
  giveUpAt(node: NodeId): void {
    const message = `${node} ended before the answer came.`;
    for (const [end, location] of this.#underWay)
      if (location === node) end({ ok: false, definite: false, code: "unreachable", message });
  }
}

const errorOf = ({ code, message }: SystemOutcome & { readonly ok: false }): string =>
  code === "timeout" ? code : message.slice(0, errorCharsMax);
