/**
 * The story of a proof about real servers. The proof names operations. The story adds what lay between the write and
 * the read that missed it, the statements about its key, the answers that were lost, and the roles of the nodes meanwhile.
 */
import type { NodeId } from "../../../ids.ts";
import type { Chosen } from "../../../pictures/story/chosen.ts";
import type { ProofStory, Tell } from "../../../pictures/story/style.ts";
import { bands } from "../../../trace/bands.ts";
import { labLane, type RecordedEvent } from "../../../trace/event.ts";
import { type EventLog, timeOrder } from "../../../trace/event-log.ts";
import { isLostAnswer, isWarning } from "../../../trace/outside.ts";
import type { Proof, ProofStep } from "../../../trace/proof.ts";
import {
  type Between,
  betweenOf,
  operationsIn,
  type ProofOperation,
  tellingWrite,
} from "../trace/between.ts";
import { lostAnswersIn, lostAnswersTo } from "../trace/lost-answers.ts";
import { roleSpans } from "../trace/roles.ts";
import { serverOf } from "../trace/session.ts";
import { operationText, viaText } from "../trace/words.ts";
import { shortened } from "../../../pictures/story/labels.ts";
import { sendOf } from "../../../pictures/story/marks.ts";
import type { Lane } from "../../../pictures/story/picture/rows.ts";
import type { Stressed } from "../../../pictures/story/picture/sheet.ts";
import type { Bar, Mark, Story } from "../../../pictures/story/types.ts";
import { causesOf } from "./proof-causes.ts";
import { isRepeat, messagesAbout, withHubBetween } from "./proof-messages.ts";

const lettersMax = 44;
/** With more changes of roles, and on a lane without a step, only the roles at the steps of the proof are drawn. */
const rolesMax = 10;
/** In a larger cluster, and where arrows would cross it, a node without a part in the proof has no lane. */
const idleLanesUpTo = 3;
const lostAnswersMax = 4;
const colours: Partial<Record<ProofStep["role"], string>> = { wrong: "danger", write: "value-1" };

function chosenOf(eventLog: EventLog, own: readonly RecordedEvent[], between: Between | null): Chosen {
  const { faults = [], successor } = between ?? {};
  const events = [...own, ...(successor ? [successor.event] : [])].sort(timeOrder);
  const [from, to] = [Math.min(events[0]!.at, ...faults.map((band) => band.from)), events.at(-1)!.at];
  const spans = roleSpans(eventLog).filter((span) => span.from <= to && (span.to ?? Infinity) > from);
  const idle = spans.filter(
    (span) => !events.some(({ at }) => span.from <= at && at < (span.to ?? Infinity)),
  );
  const isCrowded = spans.filter((span) => span.from > from).length > rolesMax;
  const busy = new Set(events.flatMap((event) => [event.node, serverOf(eventLog, event)]));
  const leftOut = new Set(idle.flatMap(({ node, event }) => (isCrowded || !busy.has(node) ? event.id : [])));
  const asked = new Set(events.map(({ id }) => id));
  const hides = ({ node, id }: RecordedEvent) => node !== labLane && !asked.has(id);
  const whole = { keys: [], until: null, hasEarlier: false, hasLater: false };
  const shown = bands(eventLog).filter((band) => faults.includes(band));
  return { ...whole, events, asked, bands: shown, from, to, hides, leftOut, apart: asked, isRoomy: true };
}

/** The answers that the node of an operation, or a client at it, was denied while that operation ran. */
function lostAnswersOf(eventLog: EventLog, operations: readonly ProofOperation[]): RecordedEvent[] {
  const found = operations.flatMap(({ asked, reply }) =>
    lostAnswersTo(eventLog, [asked.node, serverOf(eventLog, asked)], asked.at, reply?.at),
  );
  const [only, another] = operations;
  // A proof of one operation, such as a count that is too high, names no write. Any earlier loss may explain it.
  if (found.length === 0 && only !== undefined && another === undefined)
    return lostAnswersIn(eventLog)
      .filter(({ at }) => at < only.asked.at)
      .slice(-lostAnswersMax);
  return [...new Set(found)].slice(0, lostAnswersMax);
}

/** An answered operation has one mark, on the lane of the node that served it. Its bar says where it began. */
function withRepliesAtServers(eventLog: EventLog, story: Story): Story {
  const replies = new Map(
    story.bars.flatMap(({ asked, answered }): [Mark, Mark][] => {
      if (answered === null) return [];
      const served = { ...answered, node: serverOf(eventLog, answered.lead) };
      return [asked, answered].map((mark) => [mark, served]);
    }),
  );
  const replaced = (mark: Mark): Mark => replies.get(mark) ?? mark;
  return {
    ...story,
    marks: [...new Set(story.marks.map(replaced))].sort((a, b) => a.x - b.x),
    markOf: new Map([...story.markOf].map(([id, mark]) => [id, replaced(mark)])),
    bars: story.bars.map((bar) => ({ ...bar, answered: bar.answered && replaced(bar.answered) })),
  };
}

function lanesOf({ order, marks, faults, arrows }: Story): Lane[] {
  const busy = new Set<NodeId | undefined>([
    ...marks.map(({ node }) => node),
    ...faults.flatMap((fault) => ("node" in fault ? fault.node : [])),
  ]);
  const hasIdleLanes = order.length <= idleLanesUpTo && arrows.length === 0;
  const shown = order.filter((node) => hasIdleLanes || busy.has(node));
  return withHubBetween(shown, arrows).map((node) => ({ name: node, nodes: [node] }));
}

/** A row is named after its client's location. Bars that would overlap get rows of their own. */
function rowOf(bars: readonly Bar[], bar: Bar, hasOwnRow: boolean): string {
  const before = bars.slice(0, bars.indexOf(bar));
  const isCrowded = before.some(
    ({ asked, to }) => asked.node === bar.asked.node && (to ?? Infinity) > bar.from,
  );
  return `client at ${bar.asked.node}${hasOwnRow || isCrowded ? " ".repeat(before.length) : ""}`;
}

export function systemProofStoryOf(
  eventLog: EventLog,
  proof: Proof,
  letterRoom: number,
  tell: Tell,
): ProofStory | null {
  const operations = operationsIn(eventLog, proof);
  const warnings = proof.steps.flatMap(({ event }) => eventLog.event(event) ?? []).filter(isWarning);
  const operationOfMessage = new Map(
    operations.flatMap((operation) =>
      messagesAbout(eventLog, operation).map((event) => [event, operation] as const),
    ),
  );
  const messages = [...operationOfMessage.keys()];
  const own = [
    ...operations.flatMap(({ asked, reply }) => (reply ? [asked, reply] : [asked])),
    ...warnings,
    ...messages,
    // The answer to a COMMIT names no key.
    ...(messages.some(isLostAnswer) ? [] : lostAnswersOf(eventLog, operations)),
  ];
  if (own.length === 0) return null;
  const writes = operations.filter(({ role }) => role === "write");
  const read = operations.findLast(({ role }) => role === "wrong")?.reply;
  // Two writes that have met at a database need no link between their own nodes.
  const haveMet = messages.length > 0 && read?.op !== "get";
  const write = read && !haveMet ? tellingWrite(eventLog, writes, read) : undefined;
  const between = write && read ? betweenOf(eventLog, write, read) : null;
  const missed = write === writes[0] ? `the write${writes.length > 1 ? "s" : ""}` : "the later writes";
  const operationAt = (request: string | undefined) =>
    operations.find(({ asked }) => asked.request === request)!;
  const textOf = ({ label, asked, reply }: ProofOperation) =>
    label === ""
      ? shortened(operationText(eventLog, asked), lettersMax)
      : `${shortened(label, lettersMax)}${viaText(reply ?? asked)}`;
  const barRoom = ({ request }: RecordedEvent) => (textOf(operationAt(request)).length + 2) * letterRoom;
  const causes = write && read && between ? causesOf(eventLog, between, write, read, missed) : undefined;
  const told = tell({ ...chosenOf(eventLog, own, between), barRoom }, (meaning) =>
    causes?.has(meaning.lead) === true ? { ...meaning, cause: causes.get(meaning.lead)! } : meaning,
  );
  const plain = withRepliesAtServers(eventLog, told);
  const stress = new Map<Stressed, string>();
  const bars = plain.bars.map((bar): Bar => {
    const operation = operationAt(bar.request);
    const named = { ...bar, client: rowOf(plain.bars, bar, letterRoom === 0), text: textOf(operation) };
    const colour = colours[operation.role] ?? "value-old";
    for (const part of [named, bar.asked, bar.answered ?? bar.asked]) stress.set(part, colour);
    return named;
  });
  for (const mark of plain.marks) if (mark.kind === "failure") stress.set(mark, "danger");
  const arrows = plain.arrows.map((arrow) => {
    const send = sendOf(eventLog, arrow.to.events[0]!)!;
    const isAgain = isRepeat(send, messages);
    const named = isAgain ? { ...arrow, label: `${arrow.label!} again`, shortLabel: "again" } : arrow;
    const role = isAgain ? "wrong" : operationOfMessage.get(send)?.role;
    stress.set(named, (role && colours[role]) ?? "value-old");
    return named;
  });
  const lanes = lanesOf(plain);
  const story = {
    ...plain,
    order: lanes.flatMap(({ nodes }) => nodes),
    bars,
    arrows,
  };
  return { story, lanes, stress, next: null };
}
