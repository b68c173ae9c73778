/** Explains a repair: why a node lacked what another one then gave it. */
import type { Key } from "../../../../ids.ts";
import { listed } from "../../../../text/listed.ts";
import { plural } from "../../../../text/phrases.ts";
import { actsOn } from "../../../../trace/causes/acts.ts";
import { claimedCause } from "../../../../trace/causes/cause.ts";
import { type Draft, inOrder, type Inquiry, is, type Sentence } from "../../../../trace/causes/explanation.ts";
import { claiming } from "../../../../trace/claims/sentence.ts";
import type { RecordedEvent } from "../../../../trace/event.ts";
import { detailOf, isLab } from "../../../../trace/typed.ts";
import { flowOf } from "../flow.ts";
import { keyStoryOf } from "./key-story.ts";
import { describeMisses } from "./write.ts";

/** So many keys are named, and followed back to their writes. */
const keysMax = 3;

const keysOf = (event: RecordedEvent) => (detailOf(event, "exchange-ended", "hints-delivered", "handover").keys ?? []) as readonly Key[];

export const isRepair = (event: RecordedEvent): boolean => keysOf(event).length > 0;

export function explainRepair(inquiry: Inquiry, repair: RecordedEvent): Draft {
  const [{ node }, keys] = [repair, keysOf(repair)];
  const { peer, more = 0 } = detailOf(repair, "exchange-ended");
  const [{ target }, { from = "another node" }] = [detailOf(repair, "hints-delivered"), detailOf(repair, "handover")];
  const what = keys.length > keysMax ? plural(keys.length + more, "key") : listed(keys);
  const [words, receivers, message] =
    peer !== undefined
      ? [`${node} and ${peer} compared their Merkle trees, and repaired ${what}.`, [node, peer], "REPAIR"]
      : target !== undefined
        ? [`${node} had kept ${what} for ${target} as a hint, and handed that over.`, [target], "HINTS"]
        : [`${from} handed ${what} over to ${node}.`, [node], "HANDOVER"];
  const reasons = keys.slice(0, keysMax).flatMap((key) => {
    const gain = keyStoryOf(inquiry, key).events.findLast(
      (each) => each.name === "stored" && each.at <= repair.at && receivers.includes(each.node) && inquiry.triggerOf(each)?.name.startsWith(message),
    );
    return gain === undefined ? [] : lackOf(inquiry, key, gain);
  });
  return {
    question: `Why did ${what} need a repair?`,
    answer: [...claimedCause(inquiry.history, reasons, repair, repair.at), claiming(words, is(repair, { has: { keys } }))],
    sentences: inquiry.inTime([...reasons, inquiry.tell(repair)]),
  };
}

/** Why a node did not have a version before it stored it at this event. */
function lackOf(inquiry: Inquiry, key: Key, gain: RecordedEvent): Sentence[] {
  const { history } = inquiry;
  const began = history.event(keyStoryOf(inquiry, key).past.writes.get(detailOf(gain, "stored").dot ?? "")?.request ?? -1);
  const flow = began?.request && flowOf(history, began.request);
  if (!flow) return [];
  const wipe = actsOn(history, gain.node, gain).findLast((act) => isLab(act, "wipe") && act.at > flow.began.at);
  const reasons = wipe ? [inquiry.tell(wipe, inOrder(flow.began, wipe, gain))] : describeMisses(inquiry, flow, [gain.node], gain).sentences;
  return [inquiry.tell(flow.began), ...reasons, inquiry.tell(gain)];
}
