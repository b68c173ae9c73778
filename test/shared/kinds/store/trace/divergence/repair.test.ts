/** The Merkle diff after one repair has followed another, and after a comparison that could not repair. */
import { expect, it } from "vitest";
import { asKey } from "../../../../../../shared/ids.ts";
import { onlyComparisons, pair, Watched } from "./watched.ts";

const [B, C] = pair("B", "C");
const changed = ["key-0", "key-1", "key-2"];

function withOutdatedC(): Watched {
  const watched = Watched.of(["A", "B", "C"], onlyComparisons);
  watched.fill(10);
  watched.writeWithout("C", changed);
  watched.lab.run(2_000);
  return watched;
}

it.each([null, asKey("key-0")])(
  "the refill of a wiped disk is shown without the repair before it, for the key %s",
  (key) => {
    const watched = withOutdatedC();
    const { lab } = watched;
    watched.compare("B", "C");
    lab.run(2_000);
    for (const name of ["kill", "wipe"] as const) lab.act({ name, value: B });
    lab.run(2_000);
    expect(watched.focus({ key })).toMatchObject({ exchange: null, repair: null });
    lab.act({ name: "restart", value: { node: B, clock: "keep" } });
    lab.run(3_000);
    const { repair, exchange } = watched.focus({ key, before: [B, C] });
    expect([exchange, repair?.diff.pair, repair?.by]).toEqual([null, [B, C], ["handover"]]);
    expect(repair!.diff.keys.map(({ held }) => held[0])).toEqual(Array.from({ length: 10 }, () => ""));
  },
);

it("the keys that still differ are known while a comparison that was given up is shown", () => {
  const watched = withOutdatedC();
  const { lab } = watched;
  lab.act({ name: "rule", value: { do: "drop", message: "COMPARE", name: "lose" } });
  watched.compare("B", "C");
  lab.until(() => lab.lane(B).some(({ name }) => name === "exchange-ended"));
  const { exchange, differingNow } = watched.focus();
  expect(exchange?.ended?.outcome).toBe("given up");
  expect(differingNow.map(({ key }) => key).sort()).toEqual(changed);

  lab.act({ name: "end-rule", value: "lose" });
  watched.compare("B", "C");
  lab.run(2_000);
  expect(watched.focus({ before: [B, C] })).toMatchObject({
    exchange: { ended: { outcome: "repaired" } },
    differingNow: [],
  });
});
