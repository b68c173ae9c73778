/**
 * The writes that are lost because those that replaced them are. This completes the checkers' definition
 * (../../checks/durability.ts): an acknowledged write is lost unless a node holds it, or a surviving write had seen it.
 *
 * `Copies` follows a write only until an acknowledged one replaces it. So when versions disappear, this walks back through
 * the key's earlier ones. A delete always explains why its values are gone, and is itself lost if one of them is back.
 */
import type { RecordedEvent } from "../../../../events/event.ts";
import type { KeyState, LossJudge, Write } from "../../../../trace/outline/copies.ts";
import type { Table } from "../../../../trace/outline/journal.ts";
import type { Parts } from "../../../../trace/outline/kind.ts";
import { isSeen, merged, partsOf } from "../replicas/contexts.ts";
import type { Made, MadeVersions, Numbered } from "./made-versions.ts";

/** A write whose verdict waits for a message in flight counts as held. */
const heldIn = ({ copies, writes }: KeyState): Set<string> =>
  new Set([
    ...copies.flatMap(({ versions }) => versions),
    ...writes.flatMap(({ acknowledged, isListed, versions }) =>
      acknowledged && !isListed ? versions[0]! : [],
    ),
  ]);

/** An ordinary write or merge affects only recent versions. So many in a row without a new loss end its walk. */
const quietMax = 64;

interface Fates {
  readonly kept: readonly Numbered[];
  readonly gone: readonly Numbered[];
  /** Forgotten versions may be gone too. */
  readonly isLimited: boolean;
}

/** `versions` has the newest first. With `suspects`, it stops early: at once if they are all accounted for. */
function fatesOf(versions: Iterable<Numbered>, held: Set<string>, suspects?: readonly string[]): Fates {
  const [kept, gone, open] = [[] as Numbered[], [] as Numbered[], new Set(suspects)];
  const [seen, keptWrites, values] = [
    new Map<string, number>(),
    new Set<string | undefined>(),
    new Set(held),
  ];
  const isKept = (dot: string): boolean => held.has(dot) || isSeen(dot, seen);
  let [last, quiet, isHarmless] = [undefined as Made | undefined, 0, true];
  for (const each of versions) {
    const { dot, context, isDelete, writeId, was, listedBy } = (last = each[1]);
    const survives = isKept(dot) || (writeId !== undefined && keptWrites.has(writeId));
    if (open.delete(dot) && !survives) isHarmless = false;
    (survives ? kept : gone).push(each);
    if (survives) keptWrites.add(writeId);
    if (survives && was !== undefined) held.add(was);
    if (isDelete) values.delete(dot);
    if (survives || isDelete)
      for (const [actor, counter] of context.map(partsOf))
        seen.set(actor, Math.max(counter, seen.get(actor) ?? 0));
    else for (const entry of context) open.add(entry);
    quiet = survives || listedBy !== undefined ? quiet + 1 : 0;
    if (suspects !== undefined && (isHarmless || quiet > quietMax) && open.values().every(isKept)) break;
  }
  const isGone = ([, { context, isDelete, writeId }]: Numbered): boolean =>
    isDelete
      ? values.values().some((dot) => isSeen(dot, merged([context.map(partsOf)])))
      : writeId === undefined || !keptWrites.has(writeId);
  const isLimited = last?.earlier !== undefined && !open.values().every(isKept);
  return { kept, gone: gone.filter(isGone), isLimited };
}

export class ReplacedWrites implements LossJudge {
  readonly #findings: Parts["findings"];
  readonly #made: MadeVersions;
  /** For each key that has had a loss: the number of its newest version then. */
  readonly #harmed: Table<string, number>;

  constructor({ journal, findings }: Parts, made: MadeVersions) {
    this.#findings = findings;
    this.#made = made;
    this.#harmed = journal.table();
  }

  /** A write with several versions survives in any of them, also in one that was replaced long ago. */
  takesOver(key: string, { versions }: Write): boolean {
    const found = this.#made.search(key, ({ dot }) => dot === versions[0]);
    if (found === undefined || !this.#made.hasTwin(key, found[1])) return false;
    this.#harm(key);
    return true;
  }

  judge(key: string, before: KeyState, after: KeyState, cause: RecordedEvent): void {
    const fresh = this.#follow(key, before, after);
    const harmedAt = this.#harmed.get(key);
    const isOrdinary = cause.key !== undefined || cause.name === "handover";
    if (isOrdinary && harmedAt === undefined) return;
    const [heldBefore, held] = [heldIn(before), heldIn(after)];
    const vanished = [...heldBefore.difference(held), ...fresh.map(({ versions }) => versions[0]!)];
    const appeared = [...held.difference(heldBefore)];
    if (
      appeared.some(
        (dot) => (this.#made.search(key, (made) => made.dot === dot)?.[0] ?? Infinity) <= (harmedAt ?? -1),
      )
    ) {
      const earlier = this.#made.of(key).filter(([number]) => number <= harmedAt!);
      this.#withdraw(fatesOf(earlier, new Set(held)));
    }
    if (vanished.length === 0) return;
    const fates = fatesOf(this.#made.of(key), held, isOrdinary ? vanished : undefined);
    this.#list(fates, key, after, fresh.at(-1)?.gone ?? cause);
  }

  /** Notes what `Copies` has listed or withdrawn, and returns the new losses. */
  #follow(key: string, before: KeyState, after: KeyState): Write[] {
    const wasListed = ({ asked }: Write): boolean =>
      before.writes.some((each) => each.isListed && each.asked === asked);
    const changed = after.writes.filter((write) => write.isListed !== wasListed(write));
    for (const { asked, isListed } of changed) {
      const found = this.#made.search(key, ({ acknowledged }) => acknowledged?.asked.id === asked.id);
      if (found !== undefined) this.#made.change(found, { listedBy: isListed ? "copies" : undefined });
      if (isListed) this.#harm(key);
    }
    return changed.filter(({ isListed }) => isListed);
  }

  #harm(key: string): void {
    const [newest] = this.#made.of(key);
    if (newest !== undefined) this.#harmed.set(key, newest[0]);
  }

  #list({ gone, isLimited }: Fates, key: string, { writes }: KeyState, cause: RecordedEvent): void {
    if (isLimited) this.#findings.limit("loss", cause.at);
    for (const each of gone.toReversed()) {
      const { acknowledged, listedBy } = each[1];
      if (acknowledged === undefined || listedBy !== undefined) continue;
      if (writes.some((write) => write.asked.id === acknowledged.asked.id && write.acknowledged)) continue;
      this.#made.change(each, { listedBy: "replaced writes" });
      this.#harm(key);
      this.#findings.loss(acknowledged.asked, acknowledged.reply, cause);
    }
  }

  /** An old version has turned up, for example on an old disk. */
  #withdraw({ kept }: Fates): void {
    for (const each of kept) {
      const { acknowledged, listedBy } = each[1];
      if (listedBy !== "replaced writes" || acknowledged === undefined) continue;
      this.#made.change(each, { listedBy: undefined });
      this.#findings.withdrawLoss(acknowledged.asked);
    }
  }
}
