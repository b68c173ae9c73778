/** What an answered request has done at its server. */

const effects = ["none", "refused", "unknown", "write"] as const;
/** "none": a read, or a request that has committed nothing. "unknown": the wire does not tell. */
export type Effect = (typeof effects)[number];

/** A request with its answer. */
export interface Exchange {
  /** A few words for the recording, without the request's values: "POST /pay", "COMMIT". */
  readonly name: string;
  /** The text in which `after` is searched. It may have passwords, and is never recorded. */
  readonly words: string;
  readonly effect: Effect;
}

export type OnExchange = (exchange: Exchange) => void;

/** The one that is more surely a write. Of two equal ones, the later. */
export const stronger = <Each extends { readonly effect: Effect }>(
  earlier: Each | undefined,
  later: Each,
): Each => (earlier && effects.indexOf(earlier.effect) > effects.indexOf(later.effect) ? earlier : later);
