/** Where the change of a what-if stands among the events of a row. It tells their order, and leaves causes to Why. */
import type { NodeId } from "../../../ids.ts";
import { isRequest } from "../../../trace/requests.ts";
import { describeCrash } from "./aims.ts";
import { listed } from "../../../text/listed.ts";
import { timeOrder } from "../../../trace/event-log.ts";
import type { RecordedEvent } from "../../../trace/event.ts";
import { detailOf } from "../../../trace/typed.ts";
import { eventsOfRow, withChains } from "./chains.ts";
import type { Row } from "./comparison.ts";
import type { Runs } from "./topic.ts";

/** Longer than the chains of all shipped protocols. */
const chainMax = 12;

/** Null for several what-ifs, and where the order tells nothing. */
export function orderSentence({ right: run, hits }: Runs, row: Row, isHeadline: boolean): string | null {
  const [hit] = hits;
  const events = eventsOfRow(run, row);
  const last = events.at(-1);
  if (hit === undefined || hits.length > 1 || last === undefined || row.right.value === null) return null;
  const { eventLog } = run;
  const { topic, right } = row;
  const crashed = detailOf(hit, "kill").node;
  const result = isHeadline ? "That happens" : topic.sentence(right.value);
  if (timeOrder(last, hit) < 0)
    return row.difference === "none"
      ? `${result} before ${crashed === undefined ? "this message is sent" : describeCrash(run.scenario, eventLog, crashed as NodeId, hit.at)}.`
      : null;
  const arrivals = withChains(run, events, chainMax).filter(({ type }) => type === "receive");
  const late = arrivals.find(({ message }) => message === hit.message);
  if (late !== undefined)
    return events.every((event) => isRequest(event) || timeOrder(late, event) <= 0)
      ? `${result} only after the late message has arrived.`
      : null;
  const outlives = (arrival: RecordedEvent) =>
    arrival.peer === crashed &&
    timeOrder(eventLog.send(arrival.message!)!, hit) < 0 &&
    timeOrder(hit, arrival) < 0;
  if (arrivals.some(outlives)) return `What ${crashed} has sent before its crash still arrives.`;
  const { quorum = [] } = right;
  if (quorum.length === 0 || row.difference === "value" || topic.isBad?.(right.value) === true) return null;
  const decided = `${topic.sentence(right.value)}, ${topic.quorumWords} ${listed(quorum)}`;
  if (crashed !== undefined)
    return quorum.includes(crashed) ? null : `${decided}. ${crashed} is not in that quorum.`;
  const [arrival] = eventLog.receives(hit.message!);
  if (arrival === undefined) return `${decided}, although this message never arrives.`;
  return timeOrder(last, arrival) < 0 ? `${decided}. The late message arrives after that.` : null;
}
