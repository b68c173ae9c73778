/** The store's pictures on the page of an episode: the ring of a join or leave, and the Merkle trees of a repair or refill. */
import type { Episode } from "../../../../explain/episodes/episodes.ts";
import type { Illustration } from "../../../../pictures/handouts/episodes/illustration.ts";
import type { EventLog } from "../../../../trace/event-log.ts";
import { wipedBy } from "../../trace/replicas/wipe.ts";
import { changeIllustration } from "./change.ts";
import { repairIllustration } from "./repair.ts";

export function storeIllustration(eventLog: EventLog, { kind, example, rows }: Episode): Illustration | null {
  const event = eventLog.event(example.events[0] ?? 0);
  if (kind === "fault" && event?.name === "wipe") {
    const first = wipedBy(eventLog, event).returns.find(({ by }) => by !== "write");
    return first === undefined ? null : repairIllustration(eventLog, first.event, first.key);
  }
  if (event === undefined || (kind !== "membership" && kind !== "repair")) return null;
  const ring = changeIllustration(eventLog, event, rows.at(-1)!.at);
  if (ring !== null) return { ...ring, replacesDiagram: kind === "membership" };
  const { key } = example.subject;
  return key === null ? null : repairIllustration(eventLog, event, key);
}
