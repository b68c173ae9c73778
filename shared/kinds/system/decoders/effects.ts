/** What an answered request has done at its server. */

const effects = ["none", "refused", "unknown", "write"] as const;
/** "none": a read, or a request that has committed nothing. "unknown": the wire does not tell. */
type Effect = (typeof effects)[number];

/** A request with its answer. */
export interface Exchange {
  /** A few words for the recording, without the request's values: "POST /pay", "COMMIT". */
  readonly name: string;
  /** The lab could not read the request, so `name` is only a placeholder. */
  readonly isUnnamed?: true;
  /** The text in which `after` is searched. It may have passwords, and is never recorded. */
  readonly words: string;
  readonly effect: Effect;
  /** The names of its writes and possible writes (../write-names.ts). A pipeline has several, and a COMMIT has that of its transaction. */
  readonly writes?: readonly string[];
  /**
   * Only for a "write" whose reply proves that it changed nothing, such as a DEL of 0 keys: "none", or "unknown" if a
   * possible write came with it. The evidence goes by this, while `times` goes by `effect`.
   */
  readonly actualEffect?: "none" | "unknown" | undefined;
  /** For "unknown": the functions, scripts or commands that may have written, without their arguments. Never recorded. */
  readonly doubts?: readonly string[];
}

export type OnExchange = (exchange: Exchange) => void;

/** The lab tells so many possible writes apart. */
export const doubtsMax = 32;

export type Effects = Pick<Exchange, "effect" | "actualEffect" | "doubts">;

/** The one that is more surely a write. Of two equal ones the later, with the doubts and the actual effect of both. */
export function stronger<Each extends Effects>(earlier: Each | undefined, later: Each): Each {
  if (earlier === undefined) return later;
  const chosen = byEffect(earlier, later);
  if (chosen.actualEffect === undefined) return chosen;
  const both = new Set([earlier, later].map(({ effect, actualEffect }) => actualEffect ?? effect));
  if (both.has("write")) return { ...chosen, actualEffect: undefined };
  return { ...chosen, actualEffect: both.has("unknown") ? "unknown" : "none" };
}

function byEffect<Each extends Effects>(earlier: Each, later: Each): Each {
  if (effects.indexOf(earlier.effect) > effects.indexOf(later.effect)) return earlier;
  if (earlier.doubts === undefined || later.effect !== "unknown") return later;
  return { ...later, doubts: [...new Set([...earlier.doubts, ...(later.doubts ?? [])])].slice(0, doubtsMax) };
}

export const namedAs = (name: string | undefined): Pick<Exchange, "name" | "isUnnamed"> =>
  name === undefined ? { name: "a request", isUnnamed: true } : { name };
