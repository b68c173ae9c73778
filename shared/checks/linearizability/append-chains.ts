/**
 * The fast way for texts and lists that grow, where each answer can be cut into the written values in only one way.
 *
 * An answer then names a put, or the initial value, and the appends after it. These calls form a chain with the reads
 * between them. All answers from one put must agree on the chain, and the times must allow its order. Each chain is a
 * cluster. So is an append that no answer shows, because it cannot stand inside a chain.
 *
 * If a value was written twice, an answer does not say which call it shows. Then the likely one is guessed: if there is
 * an order, the history is valid. If not, all that depends on such a value is left out: if there is no order even then,
 * the history is invalid. Otherwise this way cannot decide.
 */
import { lowerBound } from "../../trace/event-log.ts";
import { type Pace, workOn } from "../models/model.ts";
import { type Call, type Decision, type Invalid, invalid } from "./call.ts";
import { Cluster, conflictAmong } from "./clusters.ts";

/** A written value, and the indices of the calls that wrote it. */
interface Piece {
  readonly text: string;
  readonly puts: number[];
  readonly appends: number[];
}

/** All written values. None is the beginning of another. */
interface Pieces {
  readonly byText: ReadonlyMap<string, Piece>;
  readonly lengths: readonly number[];
}

/** An append of a chain, or its beginning, with the reads after it. */
interface Link {
  /** Null for the initial value, and for an append that was left out. */
  readonly writer: number | null;
  /** The length of the text after it. */
  readonly end: number;
  readonly reads: number[];
}

interface Chain {
  readonly links: Link[];
  /** The longest answer, and its read. */
  text: string;
  reader: number | null;
}

/** `calls` are in the order of invocation. Returns null when this way cannot decide. */
export function decideAppendChains(calls: readonly Call[], initial: string, pace: Pace): Decision | null {
  const pieces = piecesOf(calls, initial, pace);
  if (pieces === null) return null;
  const guessed = new Chains(calls, initial, pieces, pace, true);
  const conflict = guessed.conflict();
  if (conflict === null) return { verdict: "valid" };
  return guessed.hasGuessed ? new Chains(calls, initial, pieces, pace, false).conflict() : conflict;
}

/** Null when some answer could be cut in several ways. */
function piecesOf(calls: readonly Call[], initial: string, pace: Pace): Pieces | null {
  const byText = new Map<string, Piece>();
  const lengths: number[] = [];
  const pieceOf = (text: string) => {
    pace(workOn(text) + lengths.length);
    if (!lengths.includes(text.length)) lengths.push(text.length);
    const piece = byText.get(text) ?? { text, puts: [], appends: [] };
    byText.set(text, piece);
    return piece;
  };
  if (initial !== "") pieceOf(initial);
  for (let index = 0; index < calls.length; index++) {
    const { kind, value } = calls[index]!.action.text!;
    if (kind === "read") continue;
    if (value === "") return null;
    (kind === "put" ? pieceOf(value).puts : pieceOf(value).appends).push(index);
  }
  for (const text of byText.keys()) {
    pace(lengths.length * workOn(text));
    for (const length of lengths) if (length < text.length && byText.has(text.slice(0, length))) return null;
  }
  return { byText, lengths };
}

class Chains {
  readonly #calls: readonly Call[];
  readonly #initial: string;
  readonly #pieces: Pieces;
  readonly #pace: Pace;
  readonly #mayGuess: boolean;
  hasGuessed = false;
  /** By the index of their put. Null is the initial value. */
  readonly #chains = new Map<number | null, Chain>();
  /** The writers that are in a chain, each with a read that shows it. */
  readonly #placed = new Map<number, number>();

  constructor(calls: readonly Call[], initial: string, pieces: Pieces, pace: Pace, mayGuess: boolean) {
    this.#calls = calls;
    this.#initial = initial;
    this.#pieces = pieces;
    this.#pace = pace;
    this.#mayGuess = mayGuess;
    this.#chainOf(null, initial);
  }

  conflict(): Invalid | null {
    const calls = this.#calls;
    for (let index = 0; index < calls.length; index++) {
      const { kind, value } = calls[index]!.action.text!;
      const conflict = kind === "read" ? this.#place(index, value) : null;
      if (conflict !== null) return conflict;
    }
    const clusters: Cluster[] = [];
    for (const chain of this.#chains.values()) {
      const cluster = this.#clusterOf(chain);
      if (!(cluster instanceof Cluster)) return cluster;
      clusters.push(cluster);
    }
    calls.forEach(({ action, isOptional }, index) => {
      const { kind, value } = action.text!;
      if (kind === "read" || isOptional || this.#placed.has(index)) return;
      const isLeftOut =
        !this.#mayGuess && kind === "append" && this.#pieces.byText.get(value)!.appends.length > 1;
      if (!isLeftOut) clusters.push(new Cluster(calls, index));
    });
    return conflictAmong(clusters);
  }

  #pieceAt(answer: string, at: number): Piece | undefined {
    const { byText, lengths } = this.#pieces;
    for (const length of lengths) {
      this.#pace(1 + (length >>> 5));
      const piece = byText.get(answer.slice(at, at + length));
      if (piece !== undefined) return piece;
    }
    return undefined;
  }

  #chainOf(put: number | null, text: string): Chain {
    const known = this.#chains.get(put);
    if (known !== undefined) return known;
    const chain = { links: [{ writer: put, end: text.length, reads: [] }], text, reader: null };
    this.#chains.set(put, chain);
    return chain;
  }

  /** Puts the read into its chain, which grows if the answer is the longest so far. */
  #place(read: number, answer: string): Invalid | null {
    this.#pace(workOn(answer));
    const put = this.#originOf(read, answer);
    if (put === "none") return invalid(read);
    if (put === "several") return null;
    if (put !== null) this.#placed.set(put, read);
    const chain = this.#chainOf(put, put === null ? this.#initial : this.#calls[put]!.action.text!.value);
    const { links, text } = chain;
    if (
      answer.length <= text.length
        ? text.slice(0, answer.length) !== answer
        : answer.slice(0, text.length) !== text
    )
      return invalid(put, chain.reader, read);
    for (let end = text.length; end < answer.length;) {
      const piece = this.#pieceAt(answer, end);
      const writer = piece && this.#appendOf(piece, links.at(-1)!.writer);
      if (writer === undefined) return invalid(read, ...this.#earlierUse(piece));
      if (writer !== null) this.#placed.set(writer, read);
      end += piece!.text.length;
      links.push({ writer, end, reads: [] });
      chain.text = answer;
      chain.reader = read;
    }
    const link = links[lowerBound(links, ({ end }) => end < answer.length)];
    if (link?.end !== answer.length) return invalid(read);
    link.reads.push(read);
    return null;
  }

  #earlierUse(piece: Piece | undefined): readonly number[] {
    const append = piece?.appends[0];
    return append === undefined ? [] : [append, this.#placed.get(append) ?? append];
  }

  /** The put with which the answer begins, or null for the initial value. */
  #originOf(read: number, answer: string): number | null | "none" | "several" {
    if (answer === "") return this.#initial === "" ? null : "none";
    const piece = this.#pieceAt(answer, 0);
    if (piece === undefined) return "none";
    const { text, puts, appends } = piece;
    const mayBeInitial = this.#initial === "" ? appends.length > 0 : this.#initial === text;
    if (puts.length === 0) return mayBeInitial ? null : "none";
    if (puts.length === 1 && !mayBeInitial) return puts[0]!;
    if (!this.#mayGuess) return "several";
    this.hasGuessed = true;
    const { returned } = this.#calls[read]!;
    const begun = lowerBound(puts, (put) => this.#calls[put]!.invoked <= returned);
    return puts[begun - 1] ?? (mayBeInitial ? null : "none");
  }

  /** The call that appended the piece after the writer `before`. Null when it is left out, undefined when there is none. */
  #appendOf({ appends }: Piece, before: number | null): number | null | undefined {
    if (appends.length > 1 && !this.#mayGuess) return null;
    if (appends.length > 1) this.hasGuessed = true;
    this.#pace(appends.length);
    const from =
      appends.length > 1 && before !== null ? this.#calls[before]!.invoked : Number.NEGATIVE_INFINITY;
    return appends.find((append) => !this.#placed.has(append) && this.#calls[append]!.returned >= from);
  }

  /** Invalid when a call of the chain returned before an earlier one began. */
  #clusterOf({ links, reader }: Chain): Cluster | Invalid {
    const calls = this.#calls;
    const cluster = new Cluster(calls, links[0]!.writer);
    for (const { writer, reads } of links) {
      this.#pace(1 + reads.length);
      for (const together of writer === null ? [reads] : [[writer], reads]) {
        const early = together.find((index) => calls[index]!.returned < cluster.lastBegin);
        if (early !== undefined) return invalid(cluster.first, cluster.lastToBegin, early, reader);
        for (const index of together) cluster.add(calls[index]!, index);
      }
    }
    return cluster;
  }
}
