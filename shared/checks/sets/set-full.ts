/**
 * Checks a set that may be stale for a while: the models set-full, g-set and broadcast.
 *
 * Most stores do not promise a linearizable set. But in the end, every node has each element that was acknowledged or
 * read, and none that was removed (./endings.ts). And no read ever has an element twice, or one that nobody added.
 *
 * Source: Kingsbury, Jepsen's `set-full`, here with removals. Jepsen looks only at the very last read, so there an
 * element that never reached one node passes whenever another node happens to read last.
 */
import { asSentence, plural } from "../../text/phrases.ts";
import { unjudgedAnswers } from "../answers/acknowledgements.ts";
import { askedWhere, blamed, blamedBoth, did, processName, verdictsOf, withNotes } from "../describe.ts";
import { nameOf } from "../reading/edn.ts";
import { isRead } from "../functions.ts";
import { inTime } from "../in-time.ts";
import { placeOf, wrongInitial } from "../models/model.ts";
import { type Element, heldBy, SetElements, type Unexpected } from "./elements.ts";
import { afterAll, dutyOf, Endings, type Miss } from "./endings.ts";
import type { History, Limits, ModelOptions, Operation, Refutation, Verdict } from "../types.ts";
import { inShort, isList } from "../value.ts";

/** `checker` is the name of the model. */
export function checkSet(checker: string, history: History, limits: Limits, options: ModelOptions): Verdict {
  const { maelstromRules = false, onGap } = options;
  const initial = options.initial ?? [];
  if (!isList(initial)) throw wrongInitial("a list of elements", initial);
  const verdicts = verdictsOf(checker, history.length);
  const noun = checker === "broadcast" ? "message" : "element";
  return inTime(verdicts, limits, (tick) => {
    const byKey = Map.groupBy(history, ({ key }) => key);
    const sets = Array.from(byKey.values(), (operations) => new SetElements(operations, initial, tick));
    const endings = sets.map((set) => new Endings(set, maelstromRules, tick));
    const elements = sets.flatMap(({ all }) => all);
    const losses = endings.flatMap((ending) => [...ending.losses.values()]);
    const unexpected = sets.find((set) => set.unexpected !== null)?.unexpected;
    const doubled = elements.filter(({ doubledIn }) => doubledIn !== null);
    const notes = [...copiesNote(doubled, noun), ...unjudgedAnswers(history.filter((each) => !isRead(each)))];
    if (losses.length > 0) return withNotes(verdicts.refuted(lossAmong(losses, noun)), notes);
    if (!maelstromRules) {
      if (unexpected) return withNotes(verdicts.refuted(unexplained(unexpected)), notes);
      if (doubled.length > 0) return verdicts.refuted(duplicateAmong(doubled));
      const doubt = doubtAbout(sets, endings, noun);
      if (doubt !== null) return withNotes(verdicts.withGap(doubt, onGap), notes);
    }
    const checked = sets.flatMap(({ all, reads }) =>
      all.filter((element) => isChecked(element, reads.at(-1))),
    );
    if (checked.length > 0) return withNotes(verdicts.valid(summaryOf(checked, noun, maelstromRules)), notes);
    const summary = `No ${noun} is in the last read, so nothing shows that the set retains ${noun}s; add some ${noun}s, and read at the end.`;
    return withNotes(verdicts.withGap(summary, onGap), notes);
  });
}

const isChecked = (element: Element, last: Operation | undefined): boolean =>
  last !== undefined && (element.lastPresent === last || dutyOf(element, last) !== null);

const isWrong = (element: Element, read: Operation | null, isPresent: boolean) =>
  read !== null && dutyOf(element, read)?.isPresent === !isPresent;

function summaryOf(checked: readonly Element[], noun: string, maelstromRules: boolean): string {
  const stale = checked.filter(
    (element) => isWrong(element, element.lastAbsent, false) || isWrong(element, element.lastPresent, true),
  ).length;
  const hasRemovals = checked.some(({ removes }) => removes.length > 0);
  const faults = maelstromRules
    ? "lost"
    : hasRemovals
      ? "lost, duplicated or restored after removal"
      : "lost or duplicated";
  const late = stale === 0 ? "" : `; reads of ${stale} were stale for a while`;
  return `Checked ${plural(checked.length, noun)}: none was ${faults}${late}.`;
}

const ofSet = (key: string | null): string => (key === null ? "" : ` of set ${key}`);

/** Why the history is not known to be valid, although no answer is certainly wrong. */
function doubtAbout(sets: readonly SetElements[], endings: readonly Endings[], noun: string): string | null {
  const told = ({ read, element, isPresent }: Miss) =>
    `${askedWhere(read)} (${placeOf(read)}) ${isPresent ? "lacks" : "still has the removed"} ${noun} ${inShort(element.value)}${ofSet(read.key)}`;
  for (const [at, { finalReads, lastFinalReads, operations }] of sets.entries()) {
    const { stale, early, split } = endings[at]!;
    if (finalReads.length > 0 && lastFinalReads.length === 0)
      return `No final read${ofSet(operations[0]!.key)} succeeded, and an earlier read may be stale, so nothing shows which ${noun}s were kept.`;
    if (stale !== null)
      return `The last read ${told(stale)}, which may be stale or lost; make a final read there after the set has settled, and mark it with "final?".`;
    if (early !== null)
      return `The final read ${told(early)}, but the read began before that change was acknowledged or read elsewhere; repeat the final read.`;
    if (split !== null)
      return `The final read ${told(split)}, and that ${askedWhere(split.witness!)} has it. Its additions and removals allow either, but the nodes do not agree yet.`;
  }
  const unread = sets.flatMap(({ all, reads }) =>
    all.flatMap((element) => unreadChange(element, reads.at(-1))),
  );
  if (unread.length === 0) return null;
  return `No read shows what became of ${plural(unread.length, `acknowledged ${noun}`)}: ${did(unread[0]!)}, and no read began after that; read the set once more at the end.`;
}

/** An acknowledged change that no read began after, and whose effect the last read does not show. */
function unreadChange(element: Element, last: Operation | undefined): Operation[] {
  const isShown =
    last !== undefined && dutyOf(element, afterAll)?.isPresent === (element.lastPresent === last);
  const late = [...element.adds, ...element.removes].filter(
    ({ outcome, returned }) => outcome === "ok" && returned > (last?.invoked ?? -Infinity),
  );
  return isShown ? [] : late.slice(-1);
}

const acknowledgedBy = ({ element, read, witness }: Miss) =>
  witness !== null && isRead(witness)
    ? element.adds.find(({ returned }) => returned < read.invoked)
    : witness;

/** Shows an acknowledged change if there is one, because that loss is the easiest to understand. */
function lossAmong(losses: readonly Miss[], noun: string): Refutation {
  const miss = losses.find((loss) => acknowledgedBy(loss)) ?? losses[0]!;
  const { element, read, isPresent } = miss;
  const witness = acknowledgedBy(miss) ?? miss.witness;
  const isOnlyRead = witness !== null && isRead(witness);
  const change = isOnlyRead ? element.adds[0]! : witness;
  const value = inShort(element.value);
  const reading = `the ${read.isFinal ? "final" : "last"} read ${askedWhere(read)}`;
  const count = losses.filter((loss) => loss.isPresent === isPresent).length;
  const was = !isPresent ? "removed" : isOnlyRead ? "read" : witness ? "acknowledged" : "there at first";
  const state = isPresent ? "lost" : "back";
  const others = count === 1 ? "" : ` (${count} are ${state} in all)`;
  return {
    summary: asSentence(
      `${noun} ${value}${ofSet(read.key)} was ${was} and is ${state}: ${reading} ${isPresent ? lackOf(miss) : "has it"}${others}`,
    ),
    proof: [change, witness, read].filter((operation) => operation !== null),
    why: [
      change === null ? `The set had ${value} at first.` : asSentence(did(change)),
      ...(isOnlyRead
        ? [`A read of ${processName(witness.process)} (${placeOf(witness)}) had ${value}.`]
        : []),
      asSentence(
        `${reading} (${placeOf(read)}) began after that, and ${isPresent ? "does not have" : "has"} ${value}`,
      ),
    ],
    anomaly: {
      kind: isPresent ? "lost" : "unexpected",
      key: read.key,
      value: element.value,
      ...(change && { wrote: change.id }),
      saw: read.id,
      count,
    },
    blame: (isOnlyRead ? blamedBoth : blamed)(
      read,
      `${isPresent ? "lacks" : "has"} ${value}, which was ${was}${witness ? " before it began" : ""}`,
      witness,
      element.value,
    ),
  };
}

/** A program that keeps its elements as the keys of an object turns them into strings. */
function lackOf({ element: { value }, read }: Miss): string {
  const other = heldBy(read).find((held) => nameOf(held) === nameOf(value));
  if (other === undefined) return "lacks it";
  return typeof other === "string"
    ? `has the string ${inShort(other)} in its place`
    : `has ${inShort(other)} in its place, which is not a string`;
}

function unexplained({ read, value, failedAdd }: Unexpected): Refutation {
  const shown = inShort(value);
  return {
    summary: `A read ${askedWhere(read)} has ${shown}, ${failedAdd ? "although adding it failed" : "which nobody had added"}.`,
    proof: failedAdd ? [failedAdd, read] : [read],
    why: [
      `A read of ${processName(read.process)} (${placeOf(read)}) has ${shown}.`,
      failedAdd ? asSentence(did(failedAdd)) : `Nobody had asked to add ${shown} when it returned.`,
    ],
    anomaly: {
      kind: failedAdd ? "aborted" : "unexpected",
      key: read.key,
      value,
      saw: read.id,
      ...(failedAdd && { wrote: failedAdd.id }),
    },
    blame: blamedBoth(
      read,
      `has ${shown}, ${failedAdd ? "although adding it failed" : "which nobody had added by then"}`,
      failedAdd,
      value,
    ),
  };
}

function duplicateAmong(doubled: readonly Element[]): Refutation {
  const { value, doubledIn, adds } = doubled[0]!;
  const [read, add] = [doubledIn!, adds[0]];
  return {
    summary: `A read ${askedWhere(read)} has ${inShort(value)} twice.`,
    proof: add ? [add, read] : [read],
    why: [asSentence(did(read)), `A set has ${inShort(value)} once or not at all.`],
    anomaly: {
      kind: "doubled",
      key: read.key,
      value,
      ...(add && { wrote: add.id }),
      saw: read.id,
      count: doubled.length,
    },
    blame: blamed(read, `has ${inShort(value)} more than once`, null, value),
  };
}

const copiesNote = (doubled: readonly Element[], noun: string): string[] =>
  doubled
    .slice(0, 1)
    .map(
      ({ value }) => `Reads had ${plural(doubled.length, noun)} more than once, such as ${inShort(value)}.`,
    );
