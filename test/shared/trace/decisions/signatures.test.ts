import { expect, it } from "vitest";
import type { Detail, RecordedEvent } from "../../../../shared/events/event.ts";
import { registerDecisionsIn } from "../../../../shared/kinds/register/trace/decisions.ts";
import { quorumDecisions } from "../../../../shared/kinds/store/trace/decisions/quorums.ts";
import { raftDecisionsIn } from "../../../../shared/kinds/store/trace/raft/decisions/decisions.ts";
import type { Decision } from "../../../../shared/trace/decisions/decision.ts";
import { EventLog } from "../../../../shared/trace/event-log.ts";

const stepWith = (detail: Detail): RecordedEvent[] => [
  { node: "A", type: "local", op: "get", name: "reply", key: "k", detail } as RecordedEvent,
];

const deciders: Record<string, (value: string) => Decision[]> = {
  "the register": (value) =>
    registerDecisionsIn(
      stepWith({
        decided: {
          kind: "value-kept",
          had: { counter: 1, writer: "A", value: "old" },
          got: { counter: 2, writer: "B", value },
        },
      }),
    ),
  Raft: (value) =>
    raftDecisionsIn(
      stepWith({ decided: { kind: "entries-known", entries: { first: 2, last: 2, term: 1, value } } }),
    ),
  "a coordinator": (value) =>
    quorumDecisions(
      EventLog.of([]),
      stepWith({ ok: true, values: [value], answered: ["A"], quorum: { needed: 1 } }),
    ),
};

it.each(Object.entries(deciders))(
  "decisions of %s differ by values that their words shorten alike",
  (_, decide) => {
    const [one, same, other] = [1, 1, 2].map((end) => decide(`${"x".repeat(30)}${end}`)[0]!);
    expect([other!.action, other!.reason]).toEqual([one!.action, one!.reason]);
    expect(other!.signature).not.toBe(one!.signature);
    expect(same!.signature).toBe(one!.signature);
  },
);
