/** Finds the acts that repeat the lab's own writes, which its event "demonstration" has announced. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, isLab } from "../../events/typed.ts";
import type { Act } from "../../lab/hand/continue/types.ts";

/** The events of a real node have whole milliseconds, so a write may seem to precede its announcement. */
const earlyMs = 1.5;

/** `events` are in the order of time. */
export function withAnnouncements(acts: readonly Act[], events: readonly RecordedEvent[]): Act[] {
  const coming = events.filter((event) => isLab(event, "demonstration"));
  let writtenOnce = new Set<string>();
  return acts.map((act) => {
    if (act.request?.sent.op !== "put") return act;
    const { key } = act.request.sent;
    const due = coming.findLastIndex(({ at }) => at - earlyMs <= act.after);
    const { text = "", keys = [] } = detailOf(coming[due], "demonstration");
    if (!keys.includes(key)) return writtenOnce.delete(key) ? { ...act, isInBulk: true } : act;
    coming.splice(0, due + 1);
    writtenOnce = new Set(
      keys.filter((each) => each !== key && keys.indexOf(each) === keys.lastIndexOf(each)),
    );
    return { ...act, announcement: { text, keys: [...keys] } };
  });
}
