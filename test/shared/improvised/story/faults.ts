/** Rules about faults: each one is drawn where it was in force, and no message contradicts it. */
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import type { Point } from "../../../../shared/pictures/drawing/shapes.ts";
import type { DrawnFault } from "../../../../shared/pictures/story/types.ts";
import {
  covers,
  isInSight,
  isInSpan,
  pixelOf,
  type Probed,
  probesOf,
  type Rule,
  shapesOf,
  spanOf,
  wordsOf,
} from "./probes.ts";
import { diskWords, endOf, fields, isUpTo, linkWords, turnMs } from "./truth.ts";

/** What a fault tells its reader, as facts of truth.ts. */
function claimsOf(fault: DrawnFault): string[] {
  const { text } = fault;
  const said = (words: object) => (Object.values(words) as string[]).filter((word) => text.includes(word));
  if (fault.kind === "partition") return fault.cut.map((link) => `cut ${link}`);
  // The rule of "Make these two differ" is shown under another name than it is recorded with.
  if (fault.kind === "rule")
    return [text.replace(":", "").replace("drop repair messages", "keep the difference")];
  if (fault.kind === "down")
    return [
      `down ${fault.node} ${text.replace(/removed|leave failed.*/, "stopped").replace(/ before sending.*/, "")}`,
    ];
  if (text === "told to stop") return [`stopping ${fault.node}`];
  if (fault.kind === "node" && text.startsWith("clock")) return [`clock ${fault.node}`];
  if (fault.kind === "node") return [`disk ${fault.node} ${said(diskWords)[0] ?? text}`];
  if (fault.kind !== "link") return [`${text} ${fault.node}`];
  return fault.links.flatMap((link) => [
    ...(text.includes("blocked") ? [`cut ${link}`] : []),
    ...said(linkWords).map((word) => `link ${link} ${word}`),
  ]);
}

const timeOf = ({ story }: Probed, x: number | null) => story.columns.find((column) => column.x === x)?.at;

const faultsInForce: Rule<Probed> = function* (drawn, truth) {
  const { columns, faults } = drawn.story;
  const times = truth.changes.filter(({ event }) => isInSpan(drawn, event)).map(({ event }) => event.at);
  const afterActs = [...new Set([spanOf(drawn).from, ...times])].map((at) => ({
    ...endOf(at),
    x: columns.findLast((column) => column.at <= at)?.x ?? -1,
  }));
  const removals = truth.acts.filter(({ name }) => name === "node-removed");
  const gone = removals.filter(({ at }) => at < spanOf(drawn).from).map((act) => fields(act).node);
  const claims = new Map(faults.map((fault) => [fault, claimsOf(fault)]));
  for (const probe of [...probesOf(drawn), ...afterActs]) {
    const facts = new Set(truth.factsAt(probe));
    const told = new Set(
      faults.filter((fault) => covers(fault, probe.x)).flatMap((fault) => claims.get(fault)!),
    );
    // A removed node has no links, so nothing about them can be false.
    const isVoid = (fact: string) =>
      fact.startsWith("cut") &&
      removals.some((act) => isUpTo(act, probe) && fact.split(/[ >]/).includes(fields(act).node));
    for (const fact of facts.difference(told))
      if (!gone.includes(fact.split(" ")[1]!)) yield `fault missing: ${fact}`;
    for (const fact of told.difference(facts)) if (!isVoid(fact)) yield `fault invented: ${fact}`;
  }
};

const actWords: Readonly<Record<string, string>> = { wipe: "disk wiped", "node-removed": "removed" };

const singleActs: Rule<Probed> = function* (drawn, { acts, locals }) {
  const { faults, marks } = drawn.story;
  for (const act of acts.filter((each) => each.name in actWords && isInSpan(drawn, each))) {
    const [words, { node }] = [actWords[act.name], fields(act)];
    const own = faults.filter((fault) => "node" in fault && fault.node === node && fault.text === words);
    // A node that leaves has one cross for its end and for its removal, which the lab records at its next turn.
    if (
      !own.some(({ from, kind }) => Math.abs(timeOf(drawn, from)! - act.at) <= (kind === "down" ? turnMs : 0))
    )
      yield `act missing: ${node} ${words}`;
  }
  for (const fault of faults
    .filter((each) => each.kind === "act")
    .filter((each) => !/no response|gives up/.test(each.text)))
    if (
      !acts.some(
        (act) =>
          act.id === fault.event && actWords[act.name] === fault.text && fields(act).node === fault.node,
      )
    )
      yield `act invented: ${fault.text}`;
  const turns = locals.filter(({ name }) => name === "start" || name === "wipe");
  for (const start of turns.filter((each) => each.name === "start" && isInSpan(drawn, each))) {
    const before = turns.findLast(
      (each) => each.id < start.id && (fields(each).node ?? each.node) === start.node,
    );
    const usual = fields(start)["clock"] === "lost" ? "restarted without its clock" : "restarted";
    const words = before?.name === "wipe" ? "restarted empty" : usual;
    const label = marks.find(({ events }) => events.some(({ id }) => id === start.id))?.label;
    if (before !== undefined && label !== words) yield `restart: ${start.node} "${label}", not "${words}"`;
  }
};

/** A node that was removed before the part that is in sight may lack its lane, and so the gap in that lane. */
const faultShapes: Rule<Probed> = function* (drawn, { acts }) {
  const isGone = (fault: DrawnFault): boolean =>
    fault.kind === "down" &&
    pixelOf(drawn, fault.from) < drawn.picture.plot.left &&
    !drawn.picture.rows.some(({ nodes }) => nodes.includes(fault.node)) &&
    acts.some(
      (act) => act.name === "node-removed" && fields(act).node === fault.node && act.at <= spanOf(drawn).to,
    );
  for (const fault of drawn.story.faults)
    if (isInSight(drawn, fault) && shapesOf(drawn, fault.event).length === 0 && !isGone(fault))
      yield `fault without a shape: ${fault.text}`;
};

const heals: Rule<Probed> = function* (drawn, { acts }) {
  const said = drawn.picture.layers
    .flat()
    .filter((shape) => shape.kind === "text" && shape.text === "healed");
  const real = drawn.story.faults.filter(({ kind, to }) => {
    if (kind !== "partition" || to === null || !isInSight(drawn, { from: to, to })) return false;
    const names = acts.filter(({ at }) => at === timeOf(drawn, to)).map(({ name }) => name);
    return names.includes("heal") && !names.includes("partition");
  });
  if (said.length > real.length) yield `healed: said ${said.length} times, true ${real.length} times`;
};

const zigzagsOf = (drawn: Probed, id: number) =>
  shapesOf(drawn, id).flatMap((shape) => {
    if (shape.kind !== "path" || shape.stroke !== "cut" || shape.points.length < 3) return [];
    const [first, second] = shape.points as [Point, Point];
    return { left: first[0], right: shape.points.at(-1)![0], y: (first[1] + second[1]) / 2 };
  });

const zigzags: Rule<Probed> = function* (drawn) {
  const segments = drawn.picture.ways
    .filter(({ part }) => "to" in part)
    .flatMap(({ points }) => points.slice(1).map((end, index) => [points[index]!, end] as const));
  for (const { event, text } of drawn.story.faults)
    for (const { left, right, y } of zigzagsOf(drawn, event))
      for (const [[x1, y1], [x2, y2]] of segments) {
        const x = x1 + ((x2 - x1) * (y - y1)) / (y2 - y1);
        if ((y1 - y) * (y2 - y) < 0 && left < x && x < right) yield `arrow through a cut: ${text}`;
      }
};

/** A zigzag lies only between nodes that are apart. Where zigzags do not tell all of a cut, words do. */
const sides: Rule<Probed> = function* (drawn) {
  for (const fault of drawn.story.faults) {
    if (fault.kind !== "partition" || !isInSight(drawn, fault)) continue;
    const lines = zigzagsOf(drawn, fault.event);
    const lanes = drawn.picture.rows
      .flatMap(({ nodes, y }) => nodes.map((node) => ({ node, y })))
      .filter(({ node }) => fault.groups.flat().includes(node));
    const words = wordsOf(shapesOf(drawn, fault.event));
    const hasWords =
      lanes.some(({ node }) => words.includes(node)) || /node|overlapping majorities/.test(words);
    for (const a of lanes)
      for (const b of lanes) {
        const isDrawnApart = lines.some(({ y }) => (a.y - y) * (b.y - y) < 0);
        const isCut = fault.cut.includes(`${a.node}>${b.node}`);
        if (isDrawnApart && !isCut) yield `false zigzag: of event ${fault.event}`;
        if (isCut && !isDrawnApart && !hasWords) yield `sides untold: of event ${fault.event}`;
      }
  }
};

const causesFirst: Rule<Probed> = function* (drawn, truth) {
  for (const { part, points } of drawn.picture.ways) {
    if (!isInSpan(drawn, part.from.lead)) continue;
    if ("to" in part) {
      if (part.to.x <= part.from.x) yield `effect before cause: the arrow to event ${part.to.lead.id}`;
      continue;
    }
    for (const { message } of part.events) {
      const [send, end] = truth.byMessage.get(message)!;
      const { node, peer, id } = send!;
      const causes = (pattern: string, until: number) => {
        const has = (facts: readonly string[]) =>
          facts.some((fact) => new RegExp(`^${pattern}( |$)`).test(fact));
        // A send that waits for the disk is recorded after a fault that came later.
        const later = truth.changes.find(
          ({ event, facts }) => (event.id > id || event.at > send!.at) && event.at <= until && has(facts),
        );
        return has(truth.factsAt(send!)) ? send : later?.event;
      };
      const reason = end && fields(end)["reason"];
      const cause =
        end === undefined
          ? causes(`down (${node}|${peer})`, spanOf(drawn).to)
          : causes(
              reason === "blocked"
                ? `cut ${node}>${peer}`
                : reason === "unreachable"
                  ? `down ${peer}`
                  : "none",
              end.at,
            );
      // For two seconds after a process has ended, its messages may still arrive.
      const isJustNow = (death: RecordedEvent) => death !== send && death.at > truth.lastAt - 2_000;
      const isLost =
        end === undefined
          ? cause !== undefined && !isJustNow(cause) && !truth.isByHand(cause) && !truth.isByHand(send!)
          : end.type === "lost" && end.at <= spanOf(drawn).to;
      if (isLost === (part.fate === "under way")) yield `fate: event ${id} is drawn as ${part.fate}`;
      const x = drawn.story.columns.find(({ at }) => at >= (cause?.at ?? 0))?.x ?? Infinity;
      if (isLost && points.at(-1)![0] < Math.min(pixelOf(drawn, x), drawn.picture.plot.right))
        yield `effect before cause: event ${id} is lost left of the ${cause?.name}`;
    }
  }
};

export const faultRules = [faultsInForce, singleActs, faultShapes, heals, zigzags, sides, causesFirst];
