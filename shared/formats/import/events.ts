/** Reads events in the lab's own form, as JSON Lines and exported pages hold them. Only `node` and `name` are required. */
import { z } from "zod";
import type { VectorClock } from "../../clock/vector-clock.ts";
import { type Detail, eventTypes, operations } from "../../events/event.ts";
import { importDetail, importedMessage } from "../../trace/imported/imported.ts";
import { countIn } from "./entries.ts";
import { livesOf } from "./lives.ts";
import type { FileLocation, Problems } from "./problems.ts";
import type { Draft } from "./settle.ts";
import { latestMs, timesOf } from "./time.ts";

const word = z.union([z.string(), z.number().transform(String)], "a text");
const whole = z.int("a whole number");
/** Deeper objects cannot be stored or sent to a window. */
const depthMax = 64;

const isShallow = (value: unknown, depth = depthMax): boolean =>
  typeof value !== "object" ||
  value === null ||
  (depth > 0 && Object.values(value).every((inner) => isShallow(inner, depth - 1)));

const eventSchema = z.object(
  {
    node: word,
    name: word,
    id: z.int().optional().catch(undefined),
    life: whole.nullish(),
    seq: whole.nullish(),
    at: z.union([z.string(), z.number()], "a number or a date").nullish(),
    type: z.enum(eventTypes, `one of ${eventTypes.join(", ")}`).nullish(),
    op: z.enum(operations, `one of ${operations.join(", ")}`).nullish(),
    clock: z.record(z.string(), z.number("an object of numbers"), "an object of numbers").nullish(),
    message: word.nullish(),
    peer: word.nullish(),
    key: word.nullish(),
    request: word.nullish(),
    detail: z.record(z.string(), z.unknown(), "an object").nullish(),
  },
  "an object",
);

/** Fields that the schema does not know become details. `faults` does not, because it is computed from the events. */
const isOther = ([name]: readonly [string, unknown]) =>
  !Object.hasOwn(eventSchema.shape, name) && name !== "faults";

/** The detail `host` names a lane, and two nodes on one machine must not look like one. */
const asDetail = ([name, value]: readonly [string, unknown]) =>
  [name === importDetail.host ? "host.name" : name, value] as const;

/** What is known of an event before the other events of its node have been read. */
interface Line {
  readonly draft: Draft;
  /** Its time as it was written. */
  readonly time: string;
  readonly hasLife: boolean;
}

/** A value that should be an event. */
export interface Written {
  readonly value: unknown;
  readonly place: FileLocation;
}

/** Whether an object is the end of a message, or comes from a session. Then its file says what caused what. */
export const isOrdered = ({ id, life, op, type, message }: Detail): boolean =>
  (id != null && life != null && op != null) ||
  ((type === "send" || type === "receive" || type === "lost") && message != null);

export function ownDrafts(values: Iterable<Written>, problems: Problems): Draft[] {
  const drafts: Draft[] = [];
  const lines: Line[] = [];
  const counts = new Map<string, number>();
  for (const { value, place } of values) {
    const { data, error } = eventSchema.safeParse(value);
    if (data === undefined || !isShallow(value)) {
      const { path = [], message = `at most ${depthMax} levels deep` } = error?.issues[0] ?? {};
      const what = path.length === 0 ? "it" : `its field "${String(path[0])}"`;
      problems.add(place, `the event was left out, because ${what} must be ${message}`);
      continue;
    }
    const process = `${data.life ?? 1} ${data.node}`;
    const seq = data.seq ?? (counts.get(process) ?? 0) + 1;
    counts.set(process, seq);
    const others = Object.entries(value as object)
      .filter(isOther)
      .map(asDetail);
    const { id, timestamp, time, ts } = value as Detail;
    // Only an export numbers its events. Any other id is a field of the program.
    if (id != null && (data.id === undefined || data.seq == null)) others.push(["id", id]);
    data.at ??= eventSchema.shape.at.safeParse(timestamp ?? time ?? ts).data;
    if (data.op == null && data.message != null && (data.type ?? "local") === "local")
      problems.add(
        place,
        'the event has a message, but not the type "send" or "receive", so no arrow is drawn',
      );
    if (others.length > 0) data.detail = { ...Object.fromEntries(others), ...data.detail };
    if (data.seq == null) data.id = undefined;
    if (data.op == null && data.message != null) data.message = importedMessage + data.message;
    const given = Object.fromEntries(Object.entries(data).filter(([, field]) => field != null));
    const draft = { life: 1, seq, type: "local", op: "internal", clock: null, ...given, place } as Draft;
    drafts.push(draft);
    if (!isExported(data))
      lines.push({ draft, time: String(data.at ?? "").trim(), hasLife: data.life != null });
  }
  const lanes = [...Map.groupBy(lines, ({ draft }) => draft.node).values()];
  for (const lane of lanes) if (!lane.some(({ hasLife }) => hasLife)) findRestarts(lane, problems);
  setTimes(lanes, problems);
  for (const lane of lanes) findUnusedClocks(lane, problems);
  return drafts;
}

/** The lab's own times are milliseconds, however large. */
const isExported = ({ id, life, op, at }: z.infer<typeof eventSchema>) =>
  id !== undefined && life != null && op != null && typeof at === "number" && at >= 0 && at <= latestMs;

function findRestarts(lane: readonly Line[], problems: Problems): void {
  const lives = livesOf(lane, {
    countOf: ({ draft }) => draft.seq,
    contentOf: ({ draft: { place: _place, ...event } }) => JSON.stringify(event),
  });
  for (const [index, life] of lives.entries()) {
    for (const { draft } of life) draft.life = index + 1;
    if (index > 0)
      problems.add(life[0]!.draft.place, "the node's seq starts over, so it was taken to have restarted");
  }
}

/** Beside messages, a clock is only what its node believes. The lane must be in program order. */
function findUnusedClocks(lane: readonly Line[], problems: Problems): void {
  let [known, hasReceived]: [VectorClock, boolean] = [{}, false];
  for (const { draft } of lane) {
    const { node, type, clock, place } = draft;
    hasReceived ||= type === "receive";
    if (clock === null) continue;
    const hasNews = Object.entries(clock).some(
      ([other, count]) => other !== node && count > countIn(known, other),
    );
    if (hasNews && !hasReceived)
      problems.add(
        place,
        "the vector clock shows a dependency that no message in the file explains, and only the messages are drawn",
      );
    [known, hasReceived] = [clock, false];
  }
}

function setTimes(lanes: readonly Line[][], problems: Problems): void {
  for (const lane of lanes) lane.sort(({ draft: a }, { draft: b }) => a.life - b.life || a.seq - b.seq);
  const stamps = lanes.map((lane) => lane.map(({ draft, time }) => ({ text: time, place: draft.place })));
  const times = timesOf(stamps, "to remove the ambiguity, write dates like 2025-01-31", problems);
  for (const [number, lane] of lanes.entries())
    for (const [index, { draft }] of lane.entries()) draft.at = times[number]![index]!;
}
