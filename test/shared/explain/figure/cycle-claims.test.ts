/** The judge of cycles accepts a dependency only at the levels that prove it. Each is from the first transaction to the second. */
import { expect, it } from "vitest";
import type { Dependency } from "../../../../shared/checks/types.ts";
import { told } from "../../checks/transactions/notation.ts";
import { historyOf } from "../../checks/transactions/twin.ts";
import { holds } from "./cycle-claims.ts";

const ladder = [
  "read-committed",
  "read-atomic",
  "snapshot-isolation",
  "strong-session-serializable",
  "strict-serializable",
] as const;

it.each<[string, Dependency["why"], (typeof ladder)[number] | null]>([
  ["wx1 | rx1 wx2", "overwrote", "read-committed"],
  ["ax1 | ax2 | rx[1,2]", "overwrote", "read-committed"],
  ["wx1 wy3 | wx2 | ry3 rx2", "overwrote", "read-atomic"],
  ["rx- wx1 | wx2", "overwrote", "snapshot-isolation"],
  ["rx3 wx1 | wx2 | rx- wx3", "overwrote", "snapshot-isolation"],
  ["wx1; wx2", "overwrote", "strong-session-serializable"],
  ["wx1; wx2", "session", "strong-session-serializable"],
  ["wx1 | wx2", "overwrote", null],
  ["wx1 rx1 | wx2", "overwrote", null],
  ["rx3 wx1 | wx2 | wx3", "overwrote", null],
  ["ax1 | ax2 | rx[2,1]", "overwrote", null],
  ["rx1 | wx2 | rx2 wx1", "missed", null],
  ["wx2 | rx1 | wx1", "read", null],
  ["wx1 | wx2", "time", null],
])("%s: %s holds from the level %s on", (text, why, weakest) => {
  const history = historyOf(told(text));
  const edge = { from: 0, to: 1, why, key: "x", value: 2 };
  expect(ladder.filter((level) => holds(edge, { history, level, condition: "" }))).toEqual(
    weakest === null ? [] : ladder.slice(ladder.indexOf(weakest)),
  );
});
