/** Explains a resumed cluster: what its nodes found on their disks. */
import { claiming } from "../../../../explain/claims/sentence.ts";
import { type Draft, type Inquiry, is } from "../../../../explain/explanation.ts";
import type { NodeId } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { counted, withCommas } from "../../../../text/phrases.ts";
import type { RecordedEvent } from "../../../../events/event.ts";
import { detailOf, isLocal } from "../../../../events/typed.ts";

function keysIn(listing: RecordedEvent): number {
  const { held = [], more = 0 } = detailOf(listing, "recovered");
  return held.length + more;
}

export function explainResume(inquiry: Inquiry, cluster: RecordedEvent): Draft | null {
  const listings = (detailOf(cluster, "cluster").nodes ?? []).flatMap((node) => {
    const lane = inquiry.eventLog.lane(node as NodeId);
    // A node that was running when the session began lists its keys only at a later start.
    return lane.find((event) => isLocal(event, "recovered") && event.life === lane[0]!.life) ?? [];
  });
  if (listings.length === 0) return null;
  const counts = listings.map((event) => `${withCommas(keysIn(event))} at ${event.node}`);
  const words = `The nodes began with the data of an earlier recording. Eventual keys, deleted ones included: ${listed(counts)}.`;
  return {
    question: "What did the nodes find on their disks?",
    answer: [claiming(words, is(cluster, { has: { resumed: true } }))],
    sentences: inquiry.inTime(
      listings.map((event) => ({
        ...inquiry.tell(event),
        words: `${event.node} read ${counted(keysIn(event), "eventual key")} from its disk.`,
      })),
    ),
  };
}
