import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import type { LabState } from "../../../shared/contract/contract.ts";
import { EventFlow, StateFlow } from "../../../shared/contract/flow.ts";

/** `sent` has the session and the last id of each batch. */
function setUp({ isWindow = true } = {}) {
  const sent: string[] = [];
  const last = new Map<string, number>();
  let [now, seq] = [0, 0];
  const flow = new EventFlow(
    ({ session, events }, number) => {
      sent.push(`${session} ${events.at(-1)!.id}`);
      seq = number;
    },
    () => now,
  );
  if (isWindow) flow.acknowledge(0);
  return {
    sent,
    /** A batch in each 100 ms. */
    run: (ms: number, size: number, session = "s") => {
      for (const end = now + ms; now < end; now += 100) {
        const first = (last.get(session) ?? 0) + 1;
        last.set(session, first + size - 1);
        const events = Array.from({ length: size }, (_, index) => ({ id: first + index }) as RecordedEvent);
        flow.push({ session, events });
      }
    },
    /** Returns what the acknowledgement releases. */
    acknowledge: () => {
      sent.length = 0;
      flow.acknowledge(seq);
      return sent;
    },
  };
}

it("sends a script everything at once", () => {
  const { run, sent } = setUp({ isWindow: false });
  run(10_000, 1_000);
  expect(sent).toHaveLength(100);
});

it("holds batches back for a slow window, and loses none", () => {
  const { run, sent, acknowledge } = setUp();
  run(1_000, 1_000);
  expect(sent).toEqual(["s 1000", "s 2000", "s 3000", "s 4000"]);
  expect(acknowledge()).toEqual(["s 5000", "s 6000", "s 7000", "s 8000"]);
  expect(acknowledge()).toEqual(["s 9000", "s 10000"]);
});

it("keeps only the newest batch of each session for a window that is far behind", () => {
  const { run, acknowledge } = setUp();
  run(1_400, 1_000);
  run(100, 5, "other");
  run(100, 1_000);
  expect(acknowledge()).toEqual(["s 15000", "other 5"]);
});

it("holds little for a window that never acknowledges", () => {
  const { run, sent, acknowledge } = setUp();
  run(60_000, 1_000);
  expect(sent).toHaveLength(4);
  const rest = [...acknowledge(), ...acknowledge()];
  expect(rest.length).toBeLessThanOrEqual(5);
  expect(rest.at(-1)).toBe("s 600000");
});

it("drops nothing for a window that pauses under a light load", () => {
  const { run, sent, acknowledge } = setUp();
  run(60_000, 10);
  expect(sent.length + acknowledge().length).toBe(600);
});

it("sends a script every state, and a slow window only the newest", () => {
  const sent: string[] = [];
  const flow = new StateFlow(({ version }) => sent.push(version));
  const push = (versions: string) => {
    for (const version of versions.split("")) flow.push({ version } as LabState);
  };
  push("abcd");
  flow.acknowledge(0);
  push("efghij");
  expect(sent.join("")).toBe("abcdefg");
  flow.acknowledge(5);
  flow.acknowledge(8);
  expect(sent.join("")).toBe("abcdefgj");
});
