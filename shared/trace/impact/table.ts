/** The words for figures that all tables and rows share. */
import { duration } from "../../text/time.ts";
import { nodesLabel } from "../faults/labels.ts";
import type { Figures, RequestCount } from "./figures.ts";

/** Of fewer requests, a share is given as two counts. */
export const percentFrom = 20;

export const noFigure = "–";

export function describePercent({ requests, failed }: Omit<RequestCount, "unknown">): string {
  const rounded = Math.round((100 * failed) / requests);
  if (rounded === 0 && failed > 0) return "< 1 %";
  return rounded === 100 && failed < requests ? "> 99 %" : `${rounded} %`;
}

/** A simulated node's events leave out the way to its client, so fractions of a millisecond would say too much. */
export function describeMs(ms: number | null | undefined): string {
  if (ms == null) return noFigure;
  return ms < 1 ? "< 1 ms" : duration(Math.round(ms));
}

export const anomalyLabels = [
  ["stale read", "stale reads"],
  ["conflict", "conflicts"],
  ["loss", "lost writes"],
] as const;

export const describeAttempts = ({ requests, attempts = requests }: Figures): string =>
  requests === 0 ? noFigure : (attempts / requests).toFixed(1);

/** A node that does not run records no request, and the lab records only its own. Null if none can be missing. */
export function describeUnseen(
  columns: readonly Pick<Figures, "witness">[],
  unavailable: readonly string[],
): string | null {
  const witness = columns.find((each) => each.witness === "node" || each.witness === "old")?.witness;
  if (witness === undefined || unavailable.length === 0) return null;
  return `requests ${witness === "node" ? "from outside the lab " : ""}to ${nodesLabel(unavailable)} may be missing`;
}

export const hasRetries = ({ requests, attempts = requests }: Figures): boolean => attempts > requests;

export const retriesNote = "A retried request counts once, at the node of its first attempt.";

export const caveats = {
  client: [],
  part: ["This page has only a part of the requests. session.lightcone has them all."],
  node: [
    "Requests from outside the lab are counted from the nodes' reports, so they may be late or missing.",
  ],
  old: ["This older recording has the nodes' view. It may lack requests to a node that was down or paused."],
} as const;
