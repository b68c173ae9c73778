/** The merges of one step: for each key, the versions that the node had, those that it got, and those that it has now. */
import type { RecordedEvent } from "../../../../events/event.ts";
import type { StoreReason } from "../../../../events/names.ts";
import { detailOf } from "../../../../events/typed.ts";
import type { Key } from "../../../../ids.ts";
import type { Carrier } from "../../../../trace/keys/versions.ts";

export interface Merge {
  readonly event: RecordedEvent;
  readonly key: Key;
  readonly by: Carrier;
  readonly had: readonly string[];
  /** If the node has changed its versions, only those that it has gained. */
  readonly got: readonly string[];
  readonly has: readonly string[];
}

/** After a rename or a quarantine, a node stores its own versions again, and so decides nothing. */
const carrierOfReason: Partial<Record<StoreReason, Carrier>> = {
  "read repair": "read repair",
  "hinted handoff": "hint",
  "anti-entropy": "comparison",
  "catch-up": "other",
};

const carrierOfMessage: Readonly<Record<string, Carrier>> = {
  HINTS: "hint",
  HANDOVER: "handover",
  REPAIR: "comparison",
  REPAIRED: "comparison",
  CATCH_UP: "other",
};

const without = (dots: readonly string[], others: readonly string[]): string[] =>
  dots.filter((dot) => !others.includes(dot));

export const droppedIn = ({ had, has }: Merge): string[] => without(had, has);

/** Only a lab's nodes record what they had before. */
export function mergesAt(event: RecordedEvent): Merge[] {
  if (event.type === "receive") return ignoredAt(event);
  if (event.type !== "local") return [];
  return event.name === "handover" ? handedOverAt(event) : storedAt(event);
}

function ignoredAt(event: RecordedEvent): Merge[] {
  const { ignored = [] } = detailOf(
    event,
    "REPLICATE",
    "HINTS",
    "HANDOVER",
    "REPAIR",
    "REPAIRED",
    "CATCH_UP",
  );
  const by = carrierOfMessage[event.name] ?? (event.op === "get" ? "read repair" : "write");
  return ignored.flatMap(({ key, had, got }) =>
    key && had && got ? { event, key: key as Key, by, had, got, has: had } : [],
  );
}

function storedAt(event: RecordedEvent): Merge[] {
  const { had, dots, reason } = detailOf(event, "stored", "overtaken");
  const by = reason === undefined ? "write" : carrierOfReason[reason];
  if (had === undefined || dots === undefined || event.key === undefined || by === undefined) return [];
  const got = without(dots, had);
  // Each gained version has an event, and the first one stands for all.
  const isFirst = got[0] === detailOf(event, "stored").dot;
  return isFirst ? [{ event, key: event.key, by, had, got, has: dots }] : [];
}

function handedOverAt(event: RecordedEvent): Merge[] {
  const { held = [], heldBefore = [] } = detailOf(event, "handover");
  return heldBefore.flatMap(([key, ...had], index): Merge[] => {
    const has = held[index]?.slice(1) ?? [];
    const got = without(has, had);
    return got.length === 0 ? [] : [{ event, key: key as Key, by: "handover", had, got, has }];
  });
}
