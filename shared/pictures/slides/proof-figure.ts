/** The diagram of the events that prove a verdict, for a report and for the last slide of a default deck. */
import type { RequestId } from "../../ids.ts";
import { styleOf } from "../../kinds/stories.ts";
import { labLane, type RecordedEvent } from "../../trace/event.ts";
import { EventLog } from "../../trace/event-log.ts";
import { proofsIn } from "../../trace/proof.ts";
import { requestOf } from "../../trace/requests.ts";
import { eventAt } from "../../checks/event-refs.ts";
import type { Operation, Verdict } from "../../checks/types.ts";
import { completed, type Named, storiesOfRequests } from "../story/proof-requests.ts";
import { storiesOfSteps } from "../story/proof-steps.ts";
import { fullestPictureOf, type ProofCanvas, proofStoriesOf } from "../story/proof.ts";
import type { ProofStory } from "../story/style.ts";
import { descriptionOf } from "../story/summary.ts";
import { Moments } from "./shot.ts";
import { type Canvas, type Drawn, type Figure, sizeMin } from "./types.ts";

/** A report is read from near, so its type may be a little smaller than that of a slide. */
const reportSizeMin = 18;

export interface DrawnProof extends Drawn {
  readonly height: number;
  /** What it shows, in words for a screen reader. */
  readonly description: string;
}

export class ProofFigure implements Figure {
  readonly isWide = true;
  /** Ever shorter tellings, each in a few layouts. */
  readonly #tellings: () => Iterable<readonly ProofStory[]>;

  constructor(tellings: () => Iterable<readonly ProofStory[]>) {
    this.#tellings = tellings;
  }

  /** Of the longest telling. */
  get description(): string {
    const [stories] = this.#tellings();
    return descriptionOf(stories![0]!.story, stories![0]!.lanes);
  }

  draw(canvas: Canvas, selected: number | null): DrawnProof {
    return this.#drawOn({ ...canvas, sizeMin }, selected);
  }

  /** On a page, it is as high as it needs to be. */
  drawAcross(canvas: Omit<Canvas, "height">): DrawnProof {
    return this.#drawOn({ ...canvas, height: Infinity, sizeMin: reportSizeMin }, null);
  }

  #drawOn(canvas: ProofCanvas, selected: number | null): DrawnProof {
    const { story, frame, picture, height } = fullestPictureOf(this.#tellings(), canvas, selected);
    return { ...picture, height, description: descriptionOf(story, frame.lanes) };
  }
}

/** `ids`: the events of the proof. Null when there is nothing to draw. */
export function proofFigureIn(
  run: Moments,
  ids: readonly number[],
  about: Pick<Named, "blamed" | "clients"> = {},
): ProofFigure | null {
  const { eventLog } = run;
  if (ids.length === 0) return null;
  const worded = proofsIn(eventLog).find(({ steps }) => steps.some(({ event }) => ids.includes(event)));
  const stories = worded === undefined ? [] : proofStoriesOf(eventLog, worded);
  if (stories.length > 0) return new ProofFigure(() => [stories]);
  const proof = ids.flatMap((id) => eventLog.event(id) ?? []);
  const leadUp = styleOf(eventLog).leadUp?.(eventLog, ids);
  if (leadUp !== undefined && leadUp.steps.some(([{ node }]) => node !== labLane)) {
    const past = run.until(leadUp.steps.at(-1)!.at(-1));
    return new ProofFigure(() => storiesOfSteps(past, leadUp, proof));
  }
  const named = completed(
    eventLog,
    proof.filter(({ node }) => node !== labLane),
  );
  if (named.events.length === 0) return null;
  return new ProofFigure(() => storiesOfRequests(run.until(named.events.at(-1)), { ...about, ...named }));
}

/** The figure of a finding in a report. */
export function proofFigure(
  events: readonly RecordedEvent[],
  ids: readonly number[],
  example?: Verdict["counterExample"],
): ProofFigure | null {
  const eventLog = EventLog.of(events);
  const requestIn = ({ events: [first] = [] }: Operation): RequestId | undefined => {
    const event = first && eventAt(eventLog, first);
    return event && requestOf(event);
  };
  const { operations = [], blame } = example ?? {};
  const guilty = operations.find(({ id }) => id === blame?.operation);
  const clients = new Map(operations.map((operation) => [requestIn(operation)!, operation.process]));
  return proofFigureIn(new Moments(eventLog), ids, { clients, blamed: guilty && requestIn(guilty) });
}
