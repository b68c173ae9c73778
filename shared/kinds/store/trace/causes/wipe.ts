/** Explains a wiped disk: what was on it, how the node got it back, and what is lost for good. */
import { nodeList } from "../../../../explain/causes/cause.ts";
import { claiming, remark, type Sentence } from "../../../../explain/claims/sentence.ts";
import { type Draft, inOrder, type Inquiry, is } from "../../../../explain/explanation.ts";
import type { Key } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { counted, truncated } from "../../../../text/phrases.ts";
import { duration } from "../../../../text/time.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { holderOf } from "../../../../trace/keys/holdings.ts";
import { outlineOf } from "../../../../trace/outline/outline.ts";
import { isLocal } from "../../../../events/typed.ts";
import { describeCarrier } from "../replicas/carriers.ts";
import { type Wiped, wipedBy } from "../replicas/wipe.ts";

const namedMax = 4;
/** So many of the events that brought keys back are steps. */
const stepsMax = 5;

function nameKeys(keys: readonly Key[]): string {
  const names = keys.slice(0, namedMax).map((key) => truncated(key, 40));
  return listed(keys.length > namedMax ? [...names, counted(keys.length - namedMax, "other")] : names);
}

export function explainWipe(inquiry: Inquiry, wipe: RecordedEvent): Draft {
  const [{ eventLog }, node] = [inquiry, holderOf(wipe)];
  const wiped = wipedBy(eventLog, wipe);
  const { returns, missing, until } = wiped;
  const start = eventLog
    .lane(node)
    .find((each) => each.at >= wipe.at && each.at <= until && isLocal(each, "start"));
  const gains = [...new Set(returns.map(({ event }) => event))].slice(0, stepsMax);
  const isWipe = is(wipe, { name: "wipe", has: { node } });
  const lack =
    start === undefined
      ? remark("A node resyncs only when it starts again.")
      : claiming(
          `${duration(until - wipe.at)} after the wipe, it had no replica of ${nameKeys(missing)}.`,
          isWipe,
        );
  return {
    question: `What did ${node} lose with its disk?`,
    answer: [
      claiming(describeContents(node, wiped), isWipe),
      ...describeReturns(wipe, wiped),
      ...(missing.length > 0 ? [lack] : []),
      ...describeStrongKeys(inquiry, wipe),
      ...describeLosses(inquiry, wipe),
    ],
    sentences: [wipe, start ?? [], gains].flat().map((event) => inquiry.tell(event)),
  };
}

function describeContents(node: string, { keys, isComplete }: Wiped): string {
  if (keys.length === 0)
    return isComplete ? `${node} stored no eventual key.` : `It is not known which keys ${node} stored.`;
  return `${node} lost its replica of ${isComplete ? "" : "at least "}${counted(keys.length, "key")}: ${nameKeys(keys)}.`;
}

function describeReturns(wipe: RecordedEvent, { returns }: Wiped): Sentence[] {
  if (returns.length === 0) return [];
  const ways = [...Map.groupBy(returns, ({ by }) => by)].map(([by, same]) => {
    const givers = by === "handover" ? same.flatMap(({ from }) => from ?? []) : [];
    const source = givers.length > 0 ? ` from ${nodeList(givers)}` : "";
    return `${counted(same.length, "key")} by ${describeCarrier(by, same.length)}${source}`;
  });
  return [claiming(`After its start, it got back ${ways.join("; ")}.`, inOrder(wipe, returns[0]!.event))];
}

function describeStrongKeys({ eventLog }: Inquiry, wipe: RecordedEvent): Sentence[] {
  const isUsed = eventLog.lane(holderOf(wipe)).some(({ at, name }) => at <= wipe.at && name === "raft-apply");
  return isUsed ? [remark("Strong keys are not counted: only a Raft leader can send them again.")] : [];
}

function describeLosses({ eventLog }: Inquiry, wipe: RecordedEvent): Sentence[] {
  const losses = outlineOf(eventLog).rows.filter(
    ({ kind, events }) => kind === "loss" && events[0] === wipe.id,
  );
  if (losses.length === 0) return [];
  const keys = nameKeys([...new Set(losses.flatMap(({ subject }) => subject.key ?? []))]);
  const words = `The disk had the last replica of ${counted(losses.length, "acknowledged write")} of ${keys}.`;
  return [claiming(words, ...losses.map(({ events }) => inOrder({ id: events[1]! }, wipe)))];
}
