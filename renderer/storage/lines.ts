/** The lines of a page of the log: its records, the folds over snapshot and bookkeeping, and the rules between them. */
import type { NodeStorage, RecordView } from "../../shared/contract/storage.ts";
import { flushedTo, idOf, startSnapshot } from "./describe.ts";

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
  | { readonly kind: "rule"; readonly id: "start" | "flushed" };

const isBookkeeping = ({ meaning, problem }: RecordView) => problem === null && meaning?.kind !== "data";
const lineOf = (record: RecordView): Line => ({ kind: "record", id: idOf(record), record });

/** `toggled`: the folds that the user has opened or closed. One that holds the chosen record is open. */
export function linesOf(
  view: NodeStorage,
  records: readonly RecordView[],
  chosen: RecordView | null,
  toggled: ReadonlyMap<string, boolean>,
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
  const rules = rulesOf(view, records);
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
    for (const { id } of here) lines.push({ kind: "rule", id });
    if (record === undefined) break;
    if (isBookkeeping(record)) run.push(record);
    else lines.push(lineOf(record));
  }
  return lines;
}

/** The rules that lie on this page, each with the index of the record below it. */
function rulesOf(view: NodeStorage, records: readonly RecordView[]) {
  const [first, last] = [records[0]?.position ?? Infinity, records.at(-1)?.position ?? 0];
  const rule = (id: "start" | "flushed", position: number | null) =>
    position === null || position < first - 1 || position > last
      ? []
      : [{ id, before: records.findLastIndex((record) => record.position <= position) + 1 }];
  // The first start has found nothing.
  return [...rule("start", view.lastStart?.position || null), ...rule("flushed", flushedTo(view))];
}
