import { expect, it } from "vitest";
import { createMeter } from "../../../renderer/base/meter.ts";
import { eventOf } from "../fake-lab.ts";

/** The lab's clock stands elsewhere than the page's. */
const labAt = (now: number) => 1_700_000_000_000 + now;

it("counts replies and events per second, then begins anew", () => {
  const meter = createMeter();
  meter.count([eventOf(1, { at: labAt(990) }), eventOf(2, { name: "reply", at: labAt(995) })], 1_000);
  meter.count([eventOf(3, { name: "reply", at: labAt(1_435) })], 1_440);
  expect(meter.read(1_500)).toEqual({ eventsPerSecond: 6 });
  expect(meter.read(2_500)).toEqual({ eventsPerSecond: 0 });
});
