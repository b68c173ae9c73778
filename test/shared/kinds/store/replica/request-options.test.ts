/** How a strong request was asked, as its first event records it. */
import { expect, it } from "vitest";
import { asKey, asRequestId } from "../../../../../shared/ids.ts";
import { RequestOptions } from "../../../../../shared/kinds/store/replica/request-options.ts";
import type { Output, StrongAsk } from "../../../../../shared/kinds/store/replica/types.ts";

const request = asRequestId("r");
const key = asKey("k");

/** The names and details of a step's events, whose only own one is the first of the request. */
function eventsOf(asked: StrongAsk, token?: string) {
  const options = new RequestOptions();
  options.note(request, { kind: "strong", asked, ...(token !== undefined && { token }) }, 1);
  const output = {
    replies: [],
    events: [{ name: "raft-request", detail: { request } }],
  } as unknown as Output;
  return options.addedTo(output).events.map(({ name, detail }) => [name, detail]);
}

it("a transaction has its token, and the lists that are not empty", () => {
  const success = [
    { kind: "put", key, value: "v" },
    { kind: "get", key },
  ] as const;
  const options = { success: [{ put: "k", value: "v" }, { get: "k" }], token: "t" };
  expect(eventsOf({ kind: "transaction", compare: [], success, failure: [] }, "t")).toEqual([
    ["raft-request", { request, action: "transaction", options }],
  ]);
});

it("a cluster snapshot is named as its action", () => {
  expect(eventsOf({ kind: "cluster-snapshot" })).toEqual([
    ["raft-request", { request, action: "cluster-snapshot", options: {} }],
  ]);
});

it.each<[StrongAsk, object]>([
  [{ kind: "campaign", group: 1 }, { group: 1 }],
  [{ kind: "recover" }, {}],
])("%j gets an event of its own", (asked, options) => {
  expect(eventsOf(asked)[0]).toEqual(["ordered", { action: asked.kind, options }]);
});

it.each<StrongAsk>([{ kind: "recover", isDryRun: true }, { kind: "take-over" }])(
  "%j adds nothing",
  (asked) => {
    expect(eventsOf(asked)).toEqual([["raft-request", { request }]]);
  },
);
