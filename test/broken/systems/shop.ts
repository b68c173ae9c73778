/** The rows of the application in ./shop. Each wrong shop is followed by correct ones that come near it. */
import type { Case } from "./case.ts";
import { application, type Script } from "./rows.ts";

const order = (key: string): object => ({ call: { node: "app-2", request: { kind: "order", key } } });

/** app-2 surely takes an order before the fault, and meets the fault. */
const script: Script = {
  name: "Redis restarts",
  loadFor: "2s",
  steps: [
    { do: order("before") },
    { after: "300ms", do: { kill: "cache" } },
    { do: order("during") },
    { after: "200ms", do: { restart: "cache" } },
  ],
};
/** A load sends few requests on a busy machine, and steps send all. */
const busy = {
  fields: { steps: Array.from({ length: 40 }, (_, index) => ({ do: order(`step-${index}`) })) },
};
const withoutCalm = { load: { for: "1s", rate: 10 }, fields: { calm: undefined } };
const expecting = (share: number) => ({
  name: `a share of ${share}`,
  fields: {
    ...busy.fields,
    expect: [{ check: { model: "workload" } }, { operations: { f: "order", outcome: "ok", share } }],
  },
});

export const shops: readonly Case[] = application("shop", "redis", [
  ["other-database", "unknown", /app-1 and app-2 never connected to cache/],
  ["one-forwards", "valid"],

  ["one-hangs", "unknown", /No order succeeded at app-2 at the end/, { script }],
  ["recovers-slowly", "valid", undefined, { script }],
  ["one-read-only", "valid", undefined, { script }],

  [
    "mostly-errors",
    "unknown",
    /writes failed with no fault in force.* the pool is exhausted/,
    { ...busy, prints: /order: \d\d+ × error: the pool is exhausted at …/ },
  ],
  ["mostly-sold-out", "valid", /Warning: .* writes were refused/, busy],

  ["some-errors", "invalid", /at least 90 % of the orders succeed/, expecting(0.9)],
  ["some-errors", "valid", undefined, expecting(0.3)],

  ["forgets-a-mail", "invalid", /got 0 mails.* a longer "calm"/, withoutCalm],
  ["mails-late", "valid", undefined, withoutCalm],
]);
