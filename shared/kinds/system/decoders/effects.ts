/** What an answered request has done at its server. */

const effects = ["none", "refused", "unknown", "write"] as const;
/** "none": a read, or a request that has committed nothing. "unknown": the wire does not tell. */
type Effect = (typeof effects)[number];

/** A request with its answer. */
export interface Exchange {
  /** A few words for the recording, without the request's values: "POST /pay", "COMMIT". */
  readonly name: string;
  /** The text in which `after` is searched. It may have passwords, and is never recorded. */
  readonly words: string;
  readonly effect: Effect;
  /** For "unknown": the functions, scripts or commands that may have written, without their arguments. Never recorded. */
  readonly doubts?: readonly string[];
}

export type OnExchange = (exchange: Exchange) => void;

/** The lab tells so many possible writes apart. */
export const doubtsMax = 32;

/** The one that is more surely a write. Of two equal ones the later, with the doubts of both. */
export function stronger<Each extends Pick<Exchange, "effect" | "doubts">>(
  earlier: Each | undefined,
  later: Each,
): Each {
  if (earlier === undefined) return later;
  if (effects.indexOf(earlier.effect) > effects.indexOf(later.effect)) return earlier;
  if (earlier.doubts === undefined || later.effect !== "unknown") return later;
  return { ...later, doubts: [...new Set([...earlier.doubts, ...(later.doubts ?? [])])].slice(0, doubtsMax) };
}
