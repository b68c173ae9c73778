/** Why a read returns one version when the replicas have responded with several. */
import { compareTimes } from "../../../../clock/hybrid.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";
import type { Decision } from "../../../../trace/decisions/decision.ts";
import { type EventLog, programOrder } from "../../../../trace/event-log.ts";
import { eventsOfKey, eventsOfRequest } from "../../../../trace/search/subjects.ts";
import { isMerged } from "../../replication/strategies/behaviours.ts";
import { keyWrites } from "../replicas/key-writes.ts";
import { versionNumbers } from "./version-numbers.ts";
import { rowsMax, stampTable, vectorTable } from "./version-table.ts";
import { thoseThatSaw } from "./versions.ts";
import { aboutTicks, hasOrHave, versionsNamed } from "./words.ts";

/** The versions with which a node has responded. The coordinator reads its own when the read reaches it. */
function responseOf(eventLog: EventLog, reply: RecordedEvent, node: string): readonly string[] {
  const events = eventsOfRequest(eventLog, reply.request!);
  const own = events.filter((event) => event.node === reply.node).sort(programOrder);
  if (node === reply.node) {
    const stored = eventsOfKey(eventLog, reply.key!).findLast(
      (event) =>
        event.node === node && isLocal(event, "stored", "overtaken") && programOrder(event, own[0]!) < 0,
    );
    const { dots = [], purged } = detailOf(stored, "stored", "overtaken");
    return purged ? [] : dots;
  }
  const got = own.find(
    ({ type, name, peer }) => type === "receive" && name === "READ_REPLY" && peer === node,
  );
  const sent = events.find(({ type, message }) => type === "send" && message === got?.message);
  return detailOf(sent, "READ_REPLY").versions ?? [];
}

/** `reply` ends a successful read. Null unless a response had an older version, and the recording shows why it lost. */
export function readWinner(
  eventLog: EventLog,
  reply: RecordedEvent,
): Pick<Decision, "reason" | "compared"> | null {
  const { key, request, at } = reply;
  const { versions: returned = [], answered = [] } = detailOf(reply, "reply", "FORWARD_REPLY");
  if (key === undefined || request === undefined || returned.length === 0) return null;
  const all = answered
    .toSorted()
    .flatMap((role) =>
      responseOf(eventLog, reply, role).map((dot) => ({ dot, role, side: String(returned.includes(dot)) })),
    );
  const older = [...new Set(all.map(({ dot }) => dot))].filter((dot) => !returned.includes(dot));
  if (older.length === 0) return null;
  const writes = keyWrites(eventLog, key);
  if (isMerged(writes.strategy)) return null;
  const named = (dots: readonly string[]): string => versionsNamed(writes, dots, at);
  const fits = all.length <= rowsMax;
  if (writes.strategy === "last-write-wins") {
    const [won, ...lost] = [returned[0]!, ...older].map((dot) => writes.stampOf(dot, at));
    if (won === undefined || !lost.every((stamp) => stamp && compareTimes(won, stamp) > 0)) return null;
    const compared = fits ? stampTable(writes, all, returned, at) : undefined;
    const reason = `${named(returned)} has a later timestamp than ${named(older)}${aboutTicks([won, ...lost])}`;
    return { reason, ...(compared && { compared }) };
  }
  const newer = thoseThatSaw({ writes, event: reply }, returned, older);
  if (newer.length === 0) return null;
  const hasNumbers = fits && all.every(({ dot }) => versionNumbers(writes, dot, at) !== null);
  return {
    reason: `${named(newer)} ${hasOrHave(newer)} seen ${named(older)}, and so ${newer.length === 1 ? "is" : "are"} newer`,
    ...(hasNumbers && { compared: vectorTable(writes, all, at) }),
  };
}
