/**
 * Makes events of spans. A span is its start, its own events and its end, in the lane of its process. A message leads to
 * its start from the start of its parent and of each span that it links to, and its answer leads to its parent's end.
 */
import { asRequestId } from "../../../ids.ts";
import { importDetail, spanDetail } from "../../../trace/imported/imported.ts";
import type { Problems } from "../problems.ts";
import type { Draft } from "../settle.ts";
import { draftsOf, type ForeignStep } from "../steps.ts";
import { type Answers, answersTo, guesses, isUnanswered } from "./calls.ts";
import { alignClocks } from "./clocks.ts";
import { attributeFields, endFields, type Fields, resourceKeeper, startFields } from "./details.ts";
import { markCloseTimes, markReplicas } from "./guessed-order.ts";
import { assignLanes } from "./lanes.ts";
import { Visits } from "./replicas.ts";
import { roundedLanes, undoRounding } from "./rounding.ts";
import type { Span } from "./span.ts";
import type { SpanStep } from "./step.ts";
import { arrivalOf, causesOf, Forest, hasEnd, isCause, isPoll, type SpanNode } from "./tree.ts";

const reasons = {
  sharedParent:
    "Several spans have the id of this span's parent, and the trace does not say which of them is meant.",
  link: "This is a link between two spans, which does not say which of them caused the other, or when.",
  waited: "The trace does not say at which moment of this span the message arrived.",
  unended: "The file has no end for this span.",
} as const;

export function draftsOfSpans(spans: readonly Span[], problems: Problems): Draft[] {
  return draftsOf(stepsOf(new Forest(spans, problems), problems));
}

function stepsOf(forest: Forest, problems: Problems): ForeignStep[] {
  const crowded = assignLanes(forest.nodes, problems);
  const rounded = roundedLanes(forest.nodes);
  alignClocks(forest.nodes, rounded, problems);
  undoRounding(forest, rounded, problems);
  const builder = new StepBuilder(problems);
  forest.walk((node, edge) => (edge === "start" ? builder.start(node) : builder.end(node)));
  for (const node of forest.nodes) builder.drawCauses(node);
  const steps = builder.finish();
  markCloseTimes(steps, rounded);
  markReplicas(steps, new Visits(forest.nodes, crowded), rounded, problems);
  return steps;
}

class StepBuilder {
  readonly #problems: Problems;
  readonly #steps: SpanStep[] = [];
  readonly #starts = new Map<SpanNode, SpanStep>();
  readonly #ends = new Map<SpanNode, SpanStep>();
  readonly #keep = resourceKeeper();
  /** For each span that has started and not ended: the answers to it, and the steps from which they leave. */
  readonly #open: { readonly answers: Answers; readonly replies: SpanStep[] }[] = [];

  constructor(problems: Problems) {
    this.#problems = problems;
  }

  start(node: SpanNode): void {
    const { name, start, events, resource } = node.span;
    const fields = startFields(node, this.#keep(resource));
    if (!hasEnd(node)) fields[importDetail.guess] = reasons.unended;
    this.#starts.set(node, this.#add(node, "start", name, start, fields));
    for (const event of events)
      this.#add(node, "event", event.name, event.at, attributeFields(event.attributes));
    this.#open.push({ answers: answersTo(node), replies: [] });
  }

  end(node: SpanNode): void {
    const { name, end: writtenEnd } = node.span;
    const [{ answers, replies }, caller] = [this.#open.pop()!, this.#open.at(-1)];
    const answer = node.lane === node.parent?.lane ? undefined : caller?.answers.get(node);
    if (answer?.at !== undefined) {
      const fields = { [importDetail.guess]: hasEnd(node) ? guesses.late : guesses.unended };
      caller!.replies.push(this.#step(node, "answer", `answer of ${name}`, answer.at, fields));
    }
    if (!hasEnd(node)) return;
    const end = this.#add(node, "end", `end of ${name}`, writtenEnd, endFields(node));
    this.#ends.set(node, end);
    if (isUnanswered(node, answers)) end.detail[spanDetail.unanswered] = true;
    for (const reply of replies) draw(reply, end, answers.get(reply.node)!.guess);
    if (answer === null) end.detail[importDetail.guess] = guesses.unanswered;
    else if (answer !== undefined && answer.at === undefined) caller!.replies.push(end);
  }

  drawCauses(node: SpanNode): void {
    const { parent, span, isParentGuessed } = node;
    const [start, end] = [this.#starts.get(node)!, this.#ends.get(node)];
    for (const cause of causesOf(node)) {
      if (cause.lane === node.lane) continue;
      const send = this.#starts.get(cause)!;
      const isInTime = end !== undefined && send.at <= end.at;
      const doubt = cause === parent && isParentGuessed ? reasons.sharedParent : undefined;
      const guess = isCause(cause, node) ? doubt : reasons.link;
      const guessAtStart = isPoll(node) ? reasons.waited : guess;
      if (isPoll(node) && isInTime && node.children.length === 0) draw(send, end, guess);
      else if (send.at <= start.at) draw(send, start, guessAtStart);
      else if (isInTime && (cause !== parent || span.kind === "consumer")) draw(send, end, reasons.waited);
      else if (cause === parent && arrivalOf(node) < Infinity) draw(send, isPoll(node) ? end! : start, guess);
      else this.#problems.add(span.place, "the span links to a later one, so the link is not drawn");
    }
  }

  /** Steps with equal times keep the order of the walk, in which every message leaves before it arrives. */
  finish(): SpanStep[] {
    const latest = new Map<string, ForeignStep>();
    for (const step of this.#steps.sort((a, b) => a.at - b.at)) {
      // An early answer surely follows the start of its span. Whether it follows anything after that is a guess.
      if (step.role === "answer" && latest.get(step.host) !== this.#starts.get(step.node)) {
        const guessed = (this.#ends.get(step.node.parent!)!.guessedCauses ??= new Map());
        if (!guessed.has(step)) guessed.set(step, hasEnd(step.node) ? guesses.late : guesses.unended);
      }
      latest.set(step.host, step);
    }
    return this.#steps;
  }

  /** Adds a step whose time is in the file. Nothing of a span stands before its start. */
  #add(node: SpanNode, role: SpanStep["role"], text: string, writtenAt: number, detail: Fields): SpanStep {
    const { start, place } = node.span;
    const step = this.#step(node, role, text, Math.max(start, writtenAt || 0) + node.shiftMs, detail);
    if (writtenAt < start)
      this.#problems.add(place, `the ${role} of the span is earlier than its start, so it was moved there`);
    if (Number.isNaN(writtenAt)) detail[importDetail.untimed] = true;
    else if (step.at !== writtenAt) detail[importDetail.writtenAt] = writtenAt;
    return Object.assign(step, { writtenAt: Math.max(start, writtenAt || 0) });
  }

  #step(node: SpanNode, role: SpanStep["role"], text: string, at: number, detail: Fields): SpanStep {
    const { trace, place } = node.span;
    [detail[spanDetail.trace], detail[spanDetail.span]] = [trace, node.id];
    const [host, request] = [node.lane, asRequestId(trace)];
    const step = {
      node,
      role,
      host,
      text,
      at,
      writtenAt: at,
      clock: null,
      detail,
      place,
      request,
      causes: [],
    };
    this.#steps.push(step);
    return step;
  }
}

function draw(send: ForeignStep, receive: ForeignStep, guess: string | undefined): void {
  receive.causes.push(send);
  if (guess !== undefined) (receive.guessedCauses ??= new Map()).set(send, guess);
}
