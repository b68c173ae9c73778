/** On generated sessions, the shown numbers imply what each node did, and its decisions agree with its tables. */
import { expect, it } from "vitest";
import { numbersAt } from "../../../../../../renderer/base/shown-key.ts";
import type { RecordedEvent } from "../../../../../../shared/events/event.ts";
import { detailOf } from "../../../../../../shared/events/typed.ts";
import { decisionsAt } from "../../../../../../shared/trace/decisions/decisions.ts";
import { EventLog } from "../../../../../../shared/trace/event-log.ts";
import { sweepSeeds } from "../../../../../sweep.ts";
import { playGenerated } from "./generated.ts";
import { judge } from "./judge.ts";

let first: ReturnType<typeof playGenerated> | undefined;
const sessionOf = (seed: number) => (seed === 1 ? (first ??= playGenerated(1)) : playGenerated(seed));

/** The numbers of every version so far, and every decision so far. */
function shownAt(eventLog: EventLog, past: readonly RecordedEvent[], at: number) {
  const stores = past.filter(({ name }) => name === "stored");
  return {
    numbers: stores.map((event) =>
      numbersAt(eventLog, event.key!, event.node, at)(detailOf(event, "stored").dot!),
    ),
    decisions: past.filter(({ op }) => op !== "membership").map((event) => decisionsAt(eventLog, event)),
  };
}

it.each(sweepSeeds(16, 1))(
  "numbers and decisions are true in session %i, and later events change neither",
  async (seed) => {
    const [events, steps] = await sessionOf(seed);
    const { findings, counts } = judge(events, steps);
    expect(findings).toEqual([]);
    expect(counts.get("arrivals")).toBeGreaterThan(5);
    const stores = events.filter(({ name }) => name === "stored");
    const { at } = stores[stores.length >> 1]!;
    const past = events.filter((event) => event.at <= at);
    expect(shownAt(EventLog.of(events), past, at)).toEqual(shownAt(EventLog.of(past), past, at));
  },
);

type Mistake = (event: RecordedEvent) => RecordedEvent["detail"];

it.each<[mistake: string, finding: RegExp, change: Mistake]>([
  [
    "a write counts as having seen all that its node holds",
    /^cart by /,
    (event) => detailOf(event, "stored").context && { context: detailOf(event, "stored").had! },
  ],
  ["a node forgets what it had", /^action/, (event) => detailOf(event, "stored").had && { had: [] }],
  [
    "an ignored copy is not noted",
    /^decisions about/,
    (event) => detailOf(event, "REPLICATE").ignored && { ignored: [] },
  ],
  [
    "a message has only its first version",
    /^card/,
    (event) =>
      detailOf(event, "REPLICATE").versions && {
        versions: detailOf(event, "REPLICATE").versions!.slice(0, 1),
      },
  ],
  [
    "each quorum is that of the cluster",
    /^quorum/,
    (event) => detailOf(event, "reply").quorum && { quorum: { needed: 2 } },
  ],
])("finds that %s", async (_mistake, finding, change) => {
  const [events, steps] = await sessionOf(1);
  const changed = events.map((event) => ({ ...event, detail: { ...event.detail, ...change(event) } }));
  expect(judge(changed, steps).findings).toContainEqual(expect.stringMatching(finding));
});
