/** Finds words in a whole session, also in the part that no window holds. Other work of the lab goes on in between. */
import { setImmediate } from "node:timers/promises";
import type { CommandParams } from "../../shared/contract/contract.ts";
import { badInput } from "../../shared/contract/errors.ts";
import { plainTermsOf, queryOf, requiredWords, termsOf } from "../../shared/trace/search/query.ts";
import type { SessionFile } from "./file.ts";

export type SessionSearch = Omit<CommandParams<"events.find">, "session">;

/** This many events take some 20 ms. */
const usualChunk = 20_000;

/** The next event after `from`, or before it, that matches. The search goes on from the other end. */
export async function findIn(
  fileOf: () => SessionFile,
  { text, from, backward = false, query = false }: SessionSearch,
  chunkSize = usualChunk,
): Promise<{ id: number; at: number } | null> {
  const terms = query ? termsOf(text) : plainTermsOf(text);
  if (terms.length === 0) return null;
  const eventOf = (id: number) => fileOf().events([id])[0];
  const { isMatch, problem } = queryOf(terms, { eventLog: { first: eventOf(1)?.at ?? 0, event: eventOf } });
  if (problem !== null) throw badInput(problem);
  const words = requiredWords(terms);
  for (const [first, last] of chunksOf(from, fileOf().last, backward, chunkSize)) {
    for (const event of fileOf().containing(words, first, last, backward))
      if (isMatch(event)) return { id: event.id, at: event.at };
    await setImmediate();
  }
  return null;
}

/** All ids from 1 to `last`, in the order in which they are searched. */
function* chunksOf(
  from: number,
  last: number,
  backward: boolean,
  size: number,
): Generator<readonly [number, number]> {
  if (backward) {
    yield* downwards(from - 1, 1, size);
    yield* downwards(last, Math.max(1, from), size);
  } else {
    yield* upwards(from + 1, last, size);
    yield* upwards(1, Math.min(from, last), size);
  }
}

function* upwards(first: number, last: number, size: number): Generator<readonly [number, number]> {
  for (let start = first; start <= last; start += size) yield [start, Math.min(last, start + size - 1)];
}

function* downwards(last: number, first: number, size: number): Generator<readonly [number, number]> {
  for (let end = last; end >= first; end -= size) yield [Math.max(first, end - size + 1), end];
}
