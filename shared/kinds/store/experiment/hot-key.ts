/**
 * The note for an experiment in which more nodes seem to relieve a hot key. In a real store, the key's replicas do the
 * work for each of its requests, however many nodes accept them.
 */
import { hotKeyCaveat } from "../../../overload/capacity.ts";
import type { Scenario } from "../../../scenario/schema.ts";
import { changesMembers } from "../../../scenario/workload/members.ts";
import { isData } from "../../../scenario/workload/retrying-load.ts";
import { describePercent } from "../../../trace/impact/table.ts";
import { capacitiesOf } from "./overload.ts";

/** A key with this share of the requests is hot. The first of twenty zipfian keys has more. */
const hotShare = 0.2;

/** `columns` begin with the original. Empty unless the nodes have a capacity, and their number varies. */
export function hotKeyNotes(columns: readonly Scenario[]): string[] {
  const original = columns[0]!;
  const { faults, operations } = original.planned!;
  const isResized =
    changesMembers(original, faults) ||
    columns.some(({ cluster }) => cluster.nodes.length !== original.cluster.nodes.length);
  if (!isResized || columns.every((each) => capacitiesOf(each).length === 0)) return [];
  const requests = operations.map((each) => each.do).filter(isData);
  const most = Math.max(
    0,
    ...Map.groupBy(requests, ({ value }) => value.key)
      .values()
      .map(({ length }) => length),
  );
  if (most < 2 || most < hotShare * requests.length) return [];
  const share = describePercent({ requests: requests.length, failed: most });
  return [
    `One key gets ${share} of the requests. ${hotKeyCaveat} In a real store, more nodes cannot relieve one key.`,
  ];
}
