/**
 * Tells the user's own requests from those of a load, of a restore, of `merkle.differ`, and of a scenario's `fill`.
 *
 * A lab marks its load, and announces the writes of a demonstration. In a run, the steps name the author's requests.
 * The outline also folds requests that come very fast. That is known only afterwards, so it does not count here.
 */
import { texts } from "../../events/detail.ts";
import type { RecordedEvent } from "../../events/event.ts";
import { fieldOf, typed } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";
import { isRequest } from "../clients/requests.ts";

/** What the lab has said about the requests to come. */
export interface Announced {
  /** In a run: "node key" for the requests of the latest steps. Null in a lab. */
  readonly ofSteps: readonly string[] | null;
  /** The keys that a demonstration has yet to write, each as often as it will. */
  readonly ofDemonstration: readonly string[];
  readonly demonstrationAt: TimeMs;
}

export const nothingAnnounced: Announced = {
  ofSteps: null,
  ofDemonstration: [],
  demonstrationAt: 0,
};

/** A step in the background may send its request many steps later. */
const ofStepsMax = 64;
/** A demonstration that has written nothing for so long has failed. */
const demonstrationMs = 20_000;

export function afterAct(announced: Announced, act: RecordedEvent): Announced {
  const { name, detail } = typed(act);
  if (name === "node-added" && detail.scenario !== undefined) return { ...announced, ofSteps: [] };
  if (name === "demonstration")
    return { ...announced, ofDemonstration: detail.keys ?? [], demonstrationAt: act.at };
  if (name !== "step") return announced;
  const named = detail.namedRequests ?? [];
  return { ...announced, ofSteps: [...(announced.ofSteps ?? []), ...named].slice(-ofStepsMax) };
}

/** False for the requests that say themselves that they are not the user's. */
export const mayBeOwn = (event: RecordedEvent): boolean =>
  isRequest(event) && fieldOf(event, "load") !== true && fieldOf(event, "restore") === undefined;

export const keysAsked = (request: RecordedEvent): readonly string[] =>
  request.key === undefined ? texts(fieldOf(request, "keys")) : [request.key];

/** Takes a request that `mayBeOwn`. Returns whether it is the user's, and what is still announced after it. */
export function judgeRequest(announced: Announced, request: RecordedEvent): [boolean, Announced] {
  const { ofSteps, ofDemonstration, demonstrationAt } = announced;
  const { node, key, op, at } = request;
  if (ofSteps !== null) return [ofSteps.includes(`${node} ${key ?? fieldOf(request, "type")}`), announced];
  const isRecent = op === "put" && at - demonstrationAt < demonstrationMs;
  const place = isRecent ? ofDemonstration.indexOf(key ?? "") : -1;
  if (place === -1) return [true, announced];
  return [false, { ...announced, ofDemonstration: ofDemonstration.toSpliced(place, 1), demonstrationAt: at }];
}
