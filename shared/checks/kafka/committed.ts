/**
 * Judges the committed offsets that nodes list. Maelstrom passes any.
 *
 * A poll commits the highest offset that it returned for each key. Nodes may each keep their own commits, or read them
 * from a store that is stale, and may keep the highest or the latest. So only two things are certainly wrong: an offset
 * that nobody can have committed, and a node that never lists any, although it has acknowledged commits. An offset that
 * is merely old gets a note. For a key without a commit, a node may list nothing, 0 or less.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { lowerBound } from "../../trace/event-log.ts";
import { processName, replicaOf } from "../describe.ts";
import { blamed } from "../describe.ts";
import type { Tick } from "../in-time.ts";
import type { History, Operation, Refutation } from "../types.ts";
import { exactNumber, identityOf } from "../value.ts";
import { type Logs, named } from "./logs.ts";
import { isListing, keysOf, type Offset, offsetsIn, polledBy } from "./operations.ts";

interface Commit {
  readonly offset: Offset;
  readonly by: Operation;
}

/** The commits of one key that have begun. */
interface Commits {
  /** When the last commit of each offset returned. */
  readonly returned: Map<Offset, number>;
  /** The acknowledged ones, in the order of their returns, each with the highest offset so far. */
  readonly highest: { readonly returned: number; readonly commit: Commit }[];
  /** By node, the first acknowledged one above 0. */
  readonly own: Map<string, Commit>;
}

/** A node may answer before it has stored a commit. So it must have forgotten its commits in this many listings. */
const forgottenMin = 3;

/** The polls must be in order, so that the last offset of each is its highest. */
export function judgeCommitted(
  history: History,
  logs: Logs,
  tick: Tick,
): { readonly wrong: Refutation | null; readonly notes: string[] } {
  if (!history.some(isListing)) return { wrong: null, notes: [] };
  const listings = new Listings(logs);
  const events = history.flatMap((by) => {
    if (isListing(by)) return [{ at: by.returned, by }];
    if (by.f !== "poll" && by.f !== "commit_offsets") return [];
    // A final poll need not commit.
    const ends = by.outcome === "ok" && !by.isFinal ? [by.returned] : [];
    return [by.invoked, ...ends].map((at) => ({ at, by }));
  });
  for (const { at, by } of events.sort((a, b) => a.at - b.at)) {
    tick(64);
    if (by.f === "assign") listings.listed(by);
    else if (at === by.invoked) listings.began(by);
    else listings.acknowledged(by);
  }
  const { stale, unasked } = listings;
  const notes = [
    ...stale
      .slice(0, 1)
      .map(
        (first) =>
          `${plural(stale.length, "listed offset was", "listed offsets were")} stale. For example, ${first}.`,
      ),
    ...(unasked === null
      ? []
      : [asSentence(`${named(unasked)} got offsets of keys that it had not asked for`)]),
  ];
  return { wrong: listings.invented ?? listings.forgetful(), notes };
}

function* committedBy(by: Operation): Generator<readonly [key: string, offset: Offset]> {
  if (by.f === "commit_offsets") yield* offsetsIn(by, "input");
  else if (by.outcome === "ok")
    for (const [key, messages] of polledBy(by)) yield [key, messages.at(-1)!.offset];
}

class Listings {
  invented: Refutation | null = null;
  unasked: Operation | null = null;
  readonly stale: string[] = [];
  readonly #logs: Logs;
  readonly #commits = new Map<string, Commits>();
  /** True after a poll that did not succeed. It may have committed any message, even after an error. */
  #isBlind = false;
  /** The keys with a message that may be at an offset which no answer shows. */
  readonly #hiding = new Set<string>();
  /** By node: its listings that lack one of its own commits, or null once it has listed any offset. */
  readonly #forgotten = new Map<string, Map<Operation, readonly [key: string, Commit]> | null>();

  constructor(logs: Logs) {
    this.#logs = logs;
    for (const [key, { sends, ordered }] of logs) {
      const shown = Map.groupBy(ordered, ({ message }) => identityOf(message));
      const isHidden = ([name, tries]: [number | string, History]) =>
        tries.filter(({ outcome }) => outcome !== "fail").length > (shown.get(name)?.length ?? 0);
      if (sends.entries().some(isHidden)) this.#hiding.add(key);
    }
  }

  began(by: Operation): void {
    this.#isBlind ||= by.f === "poll" && by.outcome !== "ok";
    for (const [key, offset] of committedBy(by)) {
      const { returned } = this.#commitsOf(key);
      returned.set(offset, Math.max(returned.get(offset) ?? 0, by.returned));
    }
  }

  acknowledged(by: Operation): void {
    for (const [key, offset] of committedBy(by)) {
      const { highest, own } = this.#commitsOf(key);
      const commit = { offset, by };
      if (offset >= (highest.at(-1)?.commit.offset ?? offset))
        highest.push({ returned: by.returned, commit });
      if (offset > 0 && !own.has(replicaOf(by))) own.set(replicaOf(by), commit);
    }
  }

  listed(listing: Operation): void {
    const [asked, offsets] = [new Set(keysOf(listing)), offsetsIn(listing, "output")];
    for (const [key, offset] of offsets) {
      if (!asked.has(key)) this.unasked ??= listing;
      if (offset <= 0) continue;
      this.#forgotten.set(replicaOf(listing), null);
      if (!this.#mayBeCommitted(key, offset)) this.invented ??= invented(listing, key, offset);
    }
    for (const key of asked) this.#compare(listing, key, offsets.get(key));
  }

  forgetful(): Refutation | null {
    const found = this.#forgotten.values().find((each) => each !== null && each.size >= forgottenMin);
    if (!found) return null;
    const [listing, [key, commit]] = found.entries().next().value!;
    const who = listing.node ?? `The node of ${processName(listing.process)}`;
    return {
      summary: `${who} never lists a committed offset, although it acknowledged the commit of offset ${commit.offset} of key ${key}.`,
      proof: [commit.by, listing],
      why: [
        asSentence(`${named(commit.by)} committed offset ${commit.offset} of key ${key}`),
        asSentence(`${named(listing)} began after that, and got no offset above 0 for the key`),
        `That happened in ${found.size} listings, and no answer of that node has an offset above 0.`,
      ],
      anomaly: {
        kind: "unordered",
        key,
        offset: Number(commit.offset),
        wrote: commit.by.id,
        saw: listing.id,
      },
      blame: blamed(
        listing,
        `got no committed offset for key ${key}, although its node had acknowledged offset ${commit.offset}`,
        commit.by,
      ),
    };
  }

  #commitsOf(key: string): Commits {
    if (!this.#commits.has(key)) this.#commits.set(key, { returned: new Map(), highest: [], own: new Map() });
    return this.#commits.get(key)!;
  }

  #mayBeCommitted(key: string, offset: Offset): boolean {
    if (this.#commitsOf(key).returned.has(offset)) return true;
    return this.#isBlind && (this.#hiding.has(key) || this.#logs.get(key)?.entries.has(offset) === true);
  }

  #compare(listing: Operation, key: string, offset: Offset | undefined): void {
    const { returned, highest, own } = this.#commitsOf(key);
    const commit = own.get(replicaOf(listing));
    const forgotten = this.#forgotten.get(replicaOf(listing));
    if (commit && commit.by.returned < listing.invoked && forgotten !== null)
      this.#forgotten.set(replicaOf(listing), (forgotten ?? new Map()).set(listing, [key, commit]));
    const newer = highest[lowerBound(highest, (each) => each.returned < listing.invoked) - 1]?.commit;
    if (this.#isBlind || newer === undefined || newer.offset <= (offset ?? 0)) return;
    if (newer.by.invoked > (returned.get(offset ?? -1) ?? -1))
      this.stale.push(
        `${named(listing)} got ${offset ?? "no offset"} for key ${key}, after ${newer.offset} had been committed`,
      );
  }
}

const invented = (listing: Operation, key: string, offset: Offset): Refutation => ({
  summary: `Offset ${offset} of key ${key} was listed as committed, but nobody had committed it.`,
  proof: [listing],
  why: [
    asSentence(`${named(listing)} got ${offset} for key ${key}`),
    "No poll or commit that had begun by then can have committed that offset.",
  ],
  anomaly: { kind: "unordered", key, value: exactNumber(String(offset)), saw: listing.id },
  blame: blamed(listing, `got offset ${offset} for key ${key}, which nobody had committed`),
});
