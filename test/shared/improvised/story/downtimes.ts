/** Rules about the rows of kills and restarts: their pictures show the downtime, and how the node got its data back. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { isInSight, isInSpan, type Rule, shapesOf, wordsOf } from "./probes.ts";
import { fields } from "./truth.ts";

const beliefWords: Readonly<Record<string, string>> = {
  suspect: "suspected",
  dead: "declared dead",
  alive: "alive again",
};
const clockWords: Readonly<Record<string, string>> = {
  restored: "vector clock restored",
  lost: "node's clock starts again at 1",
  new: "node's clock starts again at 1",
};

const isBelief = (event: RecordedEvent) => event.name === "member";

const beliefs: Rule = function* ({ row, story }, { acts, locals }) {
  const act = acts.find(({ id, name }) => row.events.includes(id) && /^(kill|restart)$/.test(name));
  if (act === undefined || row.kind !== "fault") return;
  const [{ node }, { from, to }] = [fields(act), row.subject.span!];
  const drawn = story.marks.filter(({ lead }) => isBelief(lead));
  for (const { lead, label } of drawn)
    if (label !== `${node} ${beliefWords[String(fields(lead)["status"])]}`) yield `belief: "${label}"`;
  for (const [label, same] of Map.groupBy(drawn, (mark) => mark.label))
    if (same.length > 3) yield `beliefs: "${label}" ${same.length} times`;
  const back = locals.find((each) => each.name === "start" && each.node === node && each.at >= from);
  for (const status of ["suspect", "dead"]) {
    const first = locals.find((event) => {
      const { about, status: now, previous } = fields(event);
      const isMeanwhile = from < event.at && event.at < Math.min(to, back?.at ?? Infinity);
      return isBelief(event) && isMeanwhile && about === node && now === status && (previous ?? now) !== now;
    });
    if (first !== undefined && !story.markOf.has(first.id)) yield `belief missing: event ${first.id}`;
  }
};

const restarts: Rule = function* (drawn, { acts, locals }) {
  const { row, story } = drawn;
  const order = acts.find(({ id, name }) => name === "restart" && row.events.includes(id));
  if (order === undefined || row.kind !== "fault") return;
  const { node } = fields(order);
  const next = acts.find((act) => act.name === "restart" && act.id > order.id && fields(act).node === node);
  const own = locals.filter(
    (each) => each.node === node && order.id < each.id && each.id < (next?.id ?? Infinity),
  );
  const start = own.find(({ name }) => name === "start");
  if (start === undefined) return;
  const mark = story.markOf.get(start.id);
  if (mark === undefined || !isInSight(drawn, { from: mark.x, to: mark.x }))
    return yield `restart out of sight: event ${start.id}`;
  if (!wordsOf(shapesOf(drawn, start.id)).includes(clockWords[String(fields(start)["clock"])]!))
    yield `restart without its clock's fate: event ${start.id}`;
  const hinted = locals.filter(
    (each) =>
      each.name === "hint-kept" &&
      fields(each)["target"] === node &&
      isInSpan(drawn, each) &&
      each.id < start.id,
  );
  const gains = own.filter(
    (each) =>
      each.name === "stored" &&
      hinted.some((hint) => hint.key === each.key && fields(hint).dots.includes(String(fields(each)["dot"]))),
  );
  if (gains.length > 0 && story.key === null) yield `catch-up without a key: event ${gains[0]!.id}`;
  const gain = gains.find(({ key }) => key === story.key && !row.subject.isStrong);
  if (gain !== undefined && !story.markOf.has(gain.id)) yield `catch-up not drawn: event ${gain.id}`;
};

export const downtimeRules = [beliefs, restarts];
