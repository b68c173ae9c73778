/** Reads the results of the store's small application from its messages, its replies and its own vector clocks. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { receivedIn, sentIn, stepsIn } from "../node-steps.ts";
import { field } from "../results.ts";
import { allNodes, checkedBy, type Compared, inBothRuns, type Run, sorted } from "./reader.ts";

const stepsAt = ({ record }: Run, node: string) => stepsIn(record).filter((step) => step.node === node);

const localsAt = ({ record }: Run, node: string, ...names: string[]): RecordedEvent[] =>
  record.events.filter(
    (event) => event.node === node && event.type === "local" && names.includes(event.name),
  );

/** A sender shows its own broadcast at once. In a total order, it waits for the delivery as all others do. */
const shownAt = (run: Run, node: string): RecordedEvent[] =>
  localsAt(run, node, "broadcast", "delivered").filter(
    (event) => event.name === "delivered" || field(event, "order") !== "total",
  );

export const shown = checkedBy({
  subjects: allNodes,
  read: (run, { node }) => ({ value: shownAt(run, node!).map((event) => field(event, "text")) }),
});

const idOf = ({ origin, number }: { readonly origin?: unknown; readonly number?: unknown }): string =>
  [origin, number].join();

/** A node keeps them in memory only, so a restart loses them. */
export const heldBack = checkedBy({
  subjects: allNodes,
  read(run, { node }) {
    const held = new Map<string, string>();
    for (const step of stepsAt(run, node!)) {
      if (step.output.events.some(({ name }) => name === "start")) held.clear();
      const arrival = receivedIn(step, "BROADCAST");
      if (arrival !== undefined) held.set(idOf(arrival.body), arrival.body.text);
    }
    for (const { detail } of shownAt(run, node!)) held.delete(idOf(detail!));
    return { value: [...held.values()] };
  },
});

export const received = checkedBy({
  subjects: allNodes,
  read: (run, { node }) => ({
    value: stepsAt(run, node!).flatMap((step) => receivedIn(step, "TELL")?.body.text ?? []),
  }),
});

export const ids = checkedBy({
  subjects: allNodes,
  read: (run, { node }) => ({
    value: stepsAt(run, node!)
      .flatMap(({ output }) => output.replies)
      .flatMap(({ outcome }) => (outcome.ok && (outcome.result as { id?: string } | undefined)?.id) || []),
  }),
});

const broadcastsIn = ({ record }: Run) => [
  ...new Map(
    stepsIn(record).flatMap((step) => sentIn(step, "BROADCAST").map((body) => [idOf(body), body])),
  ).values(),
];

/** Only a lesson that sets a clock sorts its broadcasts by them. */
export const timestamps = checkedBy({
  subjects: ({ runs: { scenario, left } }) =>
    broadcastsIn(left).length > 1 &&
    scenario.steps.some((step) => step.do.some(({ name }) => name === "clock"))
      ? [{}]
      : [],
  read: (run) => ({
    value: broadcastsIn(run)
      .sort((a, b) => a.stamp.wall - b.stamp.wall)
      .map(({ text }) => text),
  }),
});

function labelledIn({ record }: Run, label: string, { runs }: Compared): RecordedEvent | undefined {
  const { nth = 1, text, detail, ...fields } = runs.scenario.label[label] as Record<string, unknown>;
  if (fields["after"] !== undefined)
    throw new Error(`The check of rows cannot read "after" of the label ${label}.`);
  const has = (whole: object | undefined, part: object): boolean =>
    Object.entries(part).every(
      ([name, value]) => value === undefined || (whole as typeof fields)?.[name] === value,
    );
  return record.events.filter(
    (event) => has(event, fields) && has(event.detail, { text, ...(detail as object) }),
  )[Number(nth) - 1];
}

/** Counts the application's events that lead to this one, and so reads no clock. */
function pastOf({ record: { events } }: Run, last: RecordedEvent): RecordedEvent[] {
  const counted = events.filter((event) => event.type !== "lost" && field(event, "vector") !== undefined);
  const past = new Set([last]);
  for (const { node, id, message } of past)
    for (const event of counted)
      if (event.id < id && (event.node === node || (message !== undefined && event.message === message)))
        past.add(event);
  return [...past];
}

/** The key of a subject is the label of the event whose clock the answer computes. */
export const clocks = checkedBy({
  subjects({ runs: { scenario } }) {
    const table = scenario.proof?.picture?.diagram?.table;
    return table !== undefined && "clock" in table ? [{ key: table.clock }] : [];
  },
  read(run, { key }, compared) {
    const event = labelledIn(run, key!, compared);
    if (event === undefined) return { value: null };
    const past = pastOf(run, event);
    return { value: run.record.nodes.map((node) => past.filter((each) => each.node === node).length) };
  },
});

function knowsOf(later: RecordedEvent, earlier: RecordedEvent): boolean {
  const [known, own] = [later, earlier].map((event) => field(event, "vector") as Record<string, number>);
  return (known![earlier.node] ?? 0) >= own![earlier.node]!;
}

/** The key of a subject is its labels. Only the application's events have a text. */
export const orders = checkedBy({
  subjects: ({ runs: { scenario } }) =>
    scenario.expect
      .flatMap((each) => ("concurrent" in each ? [each.concurrent] : []))
      .filter((labels) =>
        labels.every((label) => (scenario.label[label] as { text?: string }).text !== undefined),
      )
      .map((labels) => ({ key: labels.join() })),
  read(run, { key }, compared) {
    const events = key!.split(",").map((label) => labelledIn(run, label, compared));
    const absent = [...events.keys()].filter((index) => events[index] === undefined);
    const areConcurrent =
      absent.length === 0 && events.every((a) => events.every((b) => a === b || !knowsOf(a!, b!)));
    return { value: { absent, areConcurrent } };
  },
});

const saversIn = (run: Run): string[] =>
  sorted(run.record.nodes.filter((node) => localsAt(run, node, "snapshot-cut").length > 0));

export const snapshots = checkedBy({ subjects: () => [{}], read: (run) => ({ value: saversIn(run) }) });

const tellsIn = ({ record }: Run) => stepsIn(record).filter((step) => receivedIn(step, "TELL"));

/** A message carries the number of its sender's last snapshot. Its receiver saves before it takes a message. */
export const crossings = checkedBy({
  subjects: (compared) =>
    inBothRuns(compared, saversIn).length === 0
      ? []
      : inBothRuns(compared, tellsIn).map((step) => ({ key: receivedIn(step, "TELL")!.body.text })),
  read(run, { key }) {
    const arrival = tellsIn(run).find((step) => receivedIn(step, "TELL")!.body.text === key);
    if (arrival === undefined) return { value: [] };
    const steps = stepsAt(run, arrival.node);
    const hasSaved = steps
      .slice(0, steps.indexOf(arrival) + 1)
      .some(({ output }) => output.events.some(({ name }) => name === "snapshot-cut"));
    return { value: [(receivedIn(arrival, "TELL")!.cut ?? 0) > 0, hasSaved] };
  },
});
