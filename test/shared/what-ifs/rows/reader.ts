/** The comparison of one kind of row with an independent reader of its results. */
import { isDeepStrictEqual as isSame } from "node:util";
import type { Row } from "../../../../shared/pictures/slides/what-if/comparison.ts";
import type { WhatIfDeck } from "../../../../shared/pictures/slides/what-if/deck.ts";
import type { TopicKind } from "../../../../shared/pictures/slides/what-if/topic.ts";
import { runningIn } from "../results.ts";

export type Compared = Pick<WhatIfDeck, "runs" | "comparison">;
export type Run = Compared["runs"]["left"];
export const sides = ["left", "right"] as const;

/** Returns its findings as "rule: what was found". */
export type RowCheck = (compared: Compared, kind: TopicKind) => string[];

/** What one result is about. A row about several nodes has a subject for each. */
export interface Subject {
  readonly node?: string | undefined;
  readonly key?: string | undefined;
  readonly value?: string | undefined;
}

interface Truth {
  readonly value: unknown;
  readonly quorum?: readonly string[] | undefined;
}

interface Reader {
  /** Those that need a row when their results differ. */
  readonly subjects: (compared: Compared) => readonly Subject[];
  readonly read: (run: Run, subject: Subject, compared: Compared) => Truth;
  readonly subjectsOfRow?: (about: Row["topic"]["about"]) => Subject[];
}

export const mismatch = (what: string, said: unknown, truth: unknown): string[] =>
  isSame(said, truth) ? [] : [`${what} is ${JSON.stringify(truth)}, not ${JSON.stringify(said)}`];

export const rowsOf = ({ comparison }: Compared, kind: TopicKind): Row[] =>
  comparison.rows.filter(({ topic }) => topic.about.kind === kind);

export const inBothRuns = <Item>({ runs }: Compared, itemsOf: (run: Run) => readonly Item[]): Item[] =>
  sides.flatMap((side) => itemsOf(runs[side]));

export const isUp = ({ eventLog }: Run, node: string): boolean => runningIn(eventLog.all).includes(node);

export const allNodes = ({ runs }: Compared): Subject[] => runs.left.record.nodes.map((node) => ({ node }));

export const nodesUpInBoth = (compared: Compared): Subject[] =>
  allNodes(compared).filter(({ node }) => sides.every((side) => isUp(compared.runs[side], node!)));

export const sorted = (texts: Iterable<string>): string[] => [...new Set(texts)].sort();

const eachNode: NonNullable<Reader["subjectsOfRow"]> = ({ nodes, key, value }) =>
  (nodes ?? [undefined]).map((node) => ({ node, key, value }));

const nameOf = ({ node, key, value }: Subject): string => JSON.stringify({ node, key, value });
const resultOf = ({ value, quorum = [] }: Truth): Truth => ({ value, quorum });

/** Each subject of a row is read in both runs, and has only this row. Only a result that is the same may have none. */
export const checkedBy =
  ({ subjects, read, subjectsOfRow = eachNode }: Reader): RowCheck =>
  (compared, kind) => {
    const told = rowsOf(compared, kind).flatMap((row) =>
      subjectsOfRow(row.topic.about).map((subject) => ({ subject, row })),
    );
    const rows = Map.groupBy(told, ({ subject }) => nameOf(subject));
    const all = [...subjects(compared), ...told.map(({ subject }) => subject)];
    return [...new Map(all.map((subject) => [nameOf(subject), subject]))].flatMap(([name, subject]) => {
      const truth = sides.map((side) => resultOf(read(compared.runs[side], subject, compared)));
      const said = (rows.get(name) ?? []).flatMap(({ row }) => sides.map((side) => resultOf(row[side])));
      if (said.length === 0 && isSame(truth[0], truth[1])) return [];
      return mismatch(`wrong ${kind}: ${name}`, said, truth);
    });
  };
