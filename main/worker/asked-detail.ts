/**
 * What a lab's node adds to the first event of a request: how the client asked. A session needs that to be saved as a
 * scenario. The core does not record it, so simulated traces do not depend on it.
 */
import { withoutAbsent } from "../../shared/fields.ts";
import type { StrongAsk } from "../../shared/replica/types.ts";
import { tracedValue } from "../../shared/replication/traced-value.ts";
import type { Step } from "../../shared/strong/operations.ts";
import type { Detail } from "../../shared/trace/event.ts";
import type { DataRequest } from "./data-request.ts";

/** Null for a request that leaves everything to the cluster's settings. */
export function dataDetail(request: DataRequest): Detail | null {
  if (request.isLoad === true) return { load: true };
  const { quorum, sloppy, consistency, token, expected, session = {}, forward, waitFor } = request;
  const options = withoutAbsent({
    ...quorum,
    sloppy,
    consistency,
    token,
    if: expected && shortened(expected),
    session: Object.keys(session).length > 0 || undefined,
    forward,
    wait: waitFor,
  });
  return Object.keys(options).length === 0 ? null : { options };
}

/** The request as the action of a scenario, without its node. Null when there is no such action. */
export function strongDetail(asked: StrongAsk, token: string | undefined): Detail | null {
  switch (asked.kind) {
    case "transaction": {
      const { compare, success, failure } = asked;
      const lists = {
        compare: compare.map(shortened),
        success: success.map(step),
        failure: failure.map(step),
      };
      const options = Object.fromEntries(Object.entries(lists).filter(([, list]) => list.length > 0));
      return { action: asked.kind, options: { ...options, ...withoutAbsent({ token }) } };
    }
    case "transfer":
    case "voters":
    case "campaign":
    case "recover":
    case "cluster-snapshot": {
      const { kind, ...options } = asked;
      return { action: kind, options };
    }
    default:
      return null;
  }
}

const step = ({ kind, key, ...others }: Step): Detail => ({ [kind]: key, ...shortened(others) });

const shortened = (fields: Detail): Detail =>
  typeof fields["value"] === "string" ? { ...fields, value: tracedValue(fields["value"]) } : fields;
