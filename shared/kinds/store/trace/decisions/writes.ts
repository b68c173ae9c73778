/** What a node decides about a write that it does not store: it keeps a hint, or it recognises a retry. */
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Decision } from "../../../../trace/decisions/decision.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { isMerged } from "../../replication/strategies/behaviours.ts";
import { keyWrites } from "../replicas/key-writes.ts";
import { versionsNamed, versionsSigned } from "./words.ts";

export function writeDecisions(eventLog: EventLog, step: readonly RecordedEvent[]): Decision[] {
  return step.flatMap((event): Decision[] => {
    const { node, key, at } = event;
    if (key === undefined || !isLocal(event, "hint-kept", "repeated")) return [];
    const writes = keyWrites(eventLog, key);
    const { dot } = detailOf(event, "repeated");
    const { target, dots = [] } = detailOf(event, "hint-kept");
    if (dot !== undefined) {
      const signature = JSON.stringify(["write-repeated", node, key, versionsSigned(writes, [dot], at)]);
      const [action, reason] = ["does not write again", `${key} already has a write with the same token`];
      return [{ kind: "write-repeated", event, action, reason, signature }];
    }
    const reason = target === undefined ? null : reasonOfHint(event, target, step);
    if (reason === null) return [];
    const what =
      isMerged(writes.strategy) || dots.length === 0
        ? `a version of ${key}`
        : versionsNamed(writes, dots, at);
    const signature = JSON.stringify(["hint-kept", node, key, target, versionsSigned(writes, dots, at)]);
    return [{ kind: "hint-kept", event, action: `keeps ${what} as a hint for ${target}`, reason, signature }];
  });
}

function reasonOfHint(hint: RecordedEvent, target: string, step: readonly RecordedEvent[]): string | null {
  const received = step.find(({ type }) => type === "receive");
  if (hint.request !== undefined) {
    const isAsked = received?.name === "REPLICATE" && received.request === hint.request;
    if (isAsked) return `${received.peer} cannot reach ${target}`;
    return `it cannot reach ${target}`;
  }
  if (received?.name === "HINTS") return `${received.peer}, which stored the hint until now, is leaving`;
  const released = step
    .map((event) => detailOf(event, "hints-dropped"))
    .find(({ reason, keys }) => reason === "left" && keys?.includes(hint.key!));
  return released === undefined ? null : `${released.target}, for which the hint was stored, has left`;
}
