/**
 * A lab's node records the stamp of each version that it stores under last-write-wins. A stamp comes from a hybrid
 * clock, so it cannot be calculated from the time of its write and the error of the wall clock.
 */
import { formatDot } from "../../../clock/dotted.ts";
import { stampOf } from "../../../clock/hybrid.ts";
import type { Emitted } from "../../../node/types.ts";
import type { KeyStore } from "../replication/key-store.ts";
import type { Output } from "./types.ts";

export function withStamps(output: Output, store: KeyStore): Output {
  const hasStamp = ({ name, key }: Emitted) =>
    name === "stored" && key !== undefined && store.strategyOf(key) === "last-write-wins";
  if (!output.events.some(hasStamp)) return output;
  const stamped = (event: Emitted): Emitted => {
    const version = store
      .get(event.key!)
      .versions.find(({ dot }) => formatDot(dot) === event.detail?.["dot"]);
    return version === undefined
      ? event
      : { ...event, detail: { ...event.detail, stamp: { ...stampOf(version) } } };
  };
  return { ...output, events: output.events.map((event) => (hasStamp(event) ? stamped(event) : event)) };
}
