/** The lines of a page of the log: its records, the folds over snapshot and bookkeeping, and the rules between them. */
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { flushedTo, idOf, startSnapshot } from "./describe.ts";
import { rangeText } from "./record-words.ts";
import { noRestarts, type Restarts, wasReplayed } from "./restarts.ts";

export interface FoldLine {
  readonly kind: "fold";
  readonly id: string;
  readonly records: readonly RecordView[];
  readonly isOpen: boolean;
  /** Present on the fold of the records that a start does not replay. */
  readonly snapshot?: NodeStorage["snapshots"][number];
}

export type Line =
  | FoldLine
  | { readonly kind: "record"; readonly id: string; readonly record: RecordView }
  | Rule;

interface Rule {
  readonly kind: "rule";
  readonly id: string;
  /** "start": a start of which only the position is known. "replayed" ends the records that a restart has replayed. */
  readonly about: "start" | "restart" | "replayed" | "flushed";
  readonly text: string;
}

const isBookkeeping = ({ meaning, problem }: RecordView) => problem === null && meaning?.kind !== "data";
const lineOf = (record: RecordView): Line => ({ kind: "record", id: idOf(record), record });

/** `toggled`: the folds that the user has opened or closed. One that holds the chosen record is open. */
export function linesOf(
  view: NodeStorage,
  records: readonly RecordView[],
  chosen: RecordView | null,
  toggled: ReadonlyMap<string, boolean>,
  restarts: Restarts = noRestarts,
): Line[] {
  const fold = (id: string, held: readonly RecordView[], isOpenAtFirst = false): FoldLine => ({
    kind: "fold",
    id,
    records: held,
    isOpen: held.some((record) => record === chosen) || (toggled.get(id) ?? isOpenAtFirst),
  });
  const snapshot = startSnapshot(view);
  const covered = records.filter(({ position }) => position <= (snapshot?.position ?? -1));
  const isWanted =
    (records.at(-1)?.position ?? 0) < (snapshot?.position ?? 0) ||
    covered.some(({ problem }) => problem !== null);
  const top = snapshot && { ...fold("snapshot", covered, isWanted), snapshot };
  const hidden = top?.isOpen === true ? 0 : covered.length;
  const rules = rulesOf(view, records, restarts, records[hidden]?.position ?? Infinity);
  const lines: Line[] = top === undefined ? [] : [top];
  let run: RecordView[] = [];
  const endRun = () => {
    const folded = run[0] && fold(`from ${idOf(run[0])}`, run);
    if (folded !== undefined) lines.push(folded, ...(folded.isOpen ? run.map(lineOf) : []));
    run = [];
  };
  for (let index = hidden; index <= records.length; index++) {
    const record = records[index];
    const here = rules.filter(({ before }) => before === index);
    if (here.length > 0 || record === undefined || !isBookkeeping(record)) endRun();
    else if (run[0] && wasReplayed(restarts, run[0]) !== wasReplayed(restarts, record)) endRun();
    for (const { rule } of here) lines.push(rule);
    if (record === undefined) break;
    if (isBookkeeping(record)) run.push(record);
    else lines.push(lineOf(record));
  }
  return lines;
}

/** The rules that lie on this page, each with the index of the record below it. `firstShown`: the first record outside the snapshot's fold. */
function rulesOf(view: NodeStorage, records: readonly RecordView[], restarts: Restarts, firstShown: number) {
  const [first, last] = [records[0]?.position ?? Infinity, records.at(-1)?.position ?? 0];
  const ruleAt = (position: number | null, about: Rule["about"], text: string, id: string = about) =>
    position === null || position < first - 1 || position > last
      ? []
      : {
          rule: { kind: "rule", id, about, text } as const,
          before: records.findLastIndex((record) => record.position <= position) + 1,
        };
  const { all, replayed } = restarts;
  // The first start has found nothing.
  const lastStart = view.lastStart?.position || null;
  return [
    replayed !== null && replayed.first <= last && replayed.last >= firstShown
      ? ruleAt(
          Math.min(replayed.last, last),
          "replayed",
          `${rangeText(replayed.first, replayed.last)} replayed at the restart`,
        )
      : [],
    ...all.map(({ position, text, start }) => ruleAt(position, "restart", text, restartLineId(start))),
    all.some(({ position }) => position === lastStart)
      ? []
      : ruleAt(lastStart, "start", "the last start continued from here"),
    ruleAt(flushedTo(view), "flushed", "flushed up to here"),
  ].flat();
}

export const restartLineId = (start: number): string => `restart ${start}`;
