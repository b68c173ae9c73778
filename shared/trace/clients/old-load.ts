/** The load in recordings of version 0.1.0, which did not mark its requests. They are known by their keys and values. */
import { text } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf, fieldOf } from "../../events/typed.ts";

const oldLoadKey = /^(cart|profile|score|lamp):(ada|alan|barbara|edsger|grace)$/;
const oldLoadValue = /^\d [a-z]+$/;

/** Takes the lab's event "cluster". */
export const hasMarkedLoad = (cluster: RecordedEvent | null | undefined): boolean =>
  (fieldOf(cluster, "clockStore") ?? fieldOf(cluster, "kind")) !== undefined;

export function looksLikeOldLoad(asked: RecordedEvent): boolean {
  if (!oldLoadKey.test(asked.key ?? "")) return false;
  const { value, context } = detailOf(asked, "request");
  return context === undefined && (asked.op !== "put" || oldLoadValue.test(text(value) ?? ""));
}
