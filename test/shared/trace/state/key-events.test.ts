import { expect, it } from "vitest";
import { KeyEvents } from "../../../../shared/trace/state/key-events.ts";
import { memorySpill } from "../../../../shared/trace/state/spill.ts";

it("finds the newest ids before any event, also among those that were spilled", () => {
  const events = new KeyEvents(memorySpill());
  // As in a handover, some ids come after later ones.
  const ids = Array.from({ length: 4_321 }, (_, index) => (index % 7 === 0 ? 3 * index + 1 : 3 * index + 50));
  for (const id of ids) events.add("a", id);
  expect([events.of("a"), events.of("b")]).toEqual([ids, []]);
  for (const before of [1, 40, 3_020, 9_000, 20_000])
    expect(events.of("a", before, 1_500).slice(-1_500)).toEqual(
      ids.filter((id) => id < before).slice(-1_500),
    );
  events.forgetBefore(6_010);
  expect(events.of("a")).toEqual(ids.filter((id) => id >= 6_010));
});
