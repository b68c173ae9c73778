/** The label beside a node: its values as chips, and what is unusual about it in words. */
import { nodesLabel } from "../../shared/trace/faults/labels.ts";
import { inItsLog } from "../../shared/trace/keys/versions.ts";
import { shortName } from "../base/nodes.ts";
import { byOwners, type ValueChip } from "../../shared/pictures/cluster/value-chips.ts";
import { type Extent, textWidth } from "./labels.ts";
import { type NodeFacts, notesOn, type NoteTone } from "../../shared/pictures/cluster/node-facts.ts";

/** A word, or a value's chip. `x` and `y` are its centre, from the centre of the label. */
interface Piece extends Extent {
  readonly x: number;
  readonly y: number;
  readonly text: string;
  readonly look: NoteTone | ValueChip;
}

export interface Label extends Extent {
  readonly pieces: readonly Piece[];
  readonly em: number;
  /** True when it leaves out a value or a note. */
  readonly isPartial?: boolean;
}

type Row = readonly Pick<Piece, "text" | "look">[];

/** The size of a label's type, in em. */
export const labelEms = 0.92;
/** In pixels. A large picture takes smaller type before it leaves anything out. */
const emMin = 12;

export interface LabelOptions {
  readonly em: number;
  /** True when several keys are shown, so that each row must name its key. */
  readonly namesKeys: boolean;
  readonly showsDoubt: boolean;
  /** The box of a zone has little room. */
  readonly isInZone?: boolean;
  /** The box of its zone has the status of all its nodes. */
  readonly hidesStatus?: boolean;
  /** A wide label would stand beside several nodes. */
  readonly isCrowded: boolean;
  /** Shortens a key or a value so that it differs from all others of the picture. */
  readonly shorten: (text: string, lengthMax: number) => string;
}

/** The whole label, then ever shorter ones. Empty when there is nothing to say. */
export function labelForms(
  facts: NodeFacts,
  { em, namesKeys, showsDoubt, isCrowded, shorten, isInZone = false, hidesStatus = false }: LabelOptions,
): Label[] {
  const holds = facts.label === undefined ? facts.holds : [{ key: "", values: [facts.label] }];
  const groups = holds.flatMap(({ key, values }) =>
    byOwners(values).map((group) => ({ key, values: group, isRepeated: repeatsOwn(group, values) })),
  );
  const chips = (lengthMax: number): Row[] =>
    groups.map(({ key, values }) => [
      ...(namesKeys ? [{ text: shorten(key, Math.max(4, lengthMax)), look: "plain" as const }] : []),
      ...values.map((look) => ({
        text: lengthMax === 0 ? "" : look.kind === "value" ? shorten(look.text, lengthMax) : look.text,
        look,
      })),
    ]);
  const hint = (lead: string, owners: readonly string[], isNarrow: boolean) =>
    isInZone
      ? hintRows(lead, owners.map(shortName).join(", "), false)
      : hintRows(lead, nodesLabel(owners), isNarrow);
  const withOwners = (lengthMax: number, isStacked: boolean, isNarrow = true): Row[] =>
    chips(lengthMax).flatMap((row, index): Row[] => {
      const { keptFor, isLogged } = groups[index]!.values[0]!;
      if (groups[index]!.isRepeated) return hint("+ hint", keptFor!, isNarrow);
      const rows = isStacked && !namesKeys ? row.map((piece) => [piece]) : [row];
      if (isLogged) return [...rows, [{ text: inItsLog, look: "plain" }]];
      return keptFor ? [...rows, ...hint("hint", keptFor, isNarrow)] : rows;
    });
  const notes = notesOn(facts, showsDoubt, isCrowded)
    .slice(hidesStatus ? 1 : 0)
    .map((note): Row => [note]);
  const broken = notes.flatMap(([note]) =>
    note!.text.split(/ (?=by |for |the lab)/).map((text): Row => [{ text, look: note!.look }]),
  );
  const status = facts.status === "running" || hidesStatus ? [] : notes.slice(0, 1);
  const whole = [
    [...withOwners(14, isCrowded, false), ...notes],
    [...withOwners(10, true), ...broken],
    [...withOwners(6, false, false), ...broken],
    [...withOwners(6, false), ...broken],
    [...withOwners(6, true), ...broken],
    withNoteBeside(withOwners(6, false, false), broken),
  ];
  // Without its words, a value in the log would look like one that is applied.
  const applied = (lengthMax: number) =>
    chips(lengthMax).filter((_, index) => !groups[index]!.values[0]!.isLogged);
  // The leader is what a reader looks for first.
  const leads = notes.filter(([note]) => note!.text === facts.leads);
  const partial = [
    ...(leads.length === 0 ? [] : [[...applied(6), ...status, ...leads]]),
    [...applied(6), ...status],
    [...applied(0), ...status],
    status,
  ];
  const formsOf = (all: readonly (readonly Row[])[], size: number) =>
    all
      .filter((rows) => rows.length > 0)
      .map((rows) => ({ ...labelOf(rows, size), isPartial: all === partial }));
  return [...formsOf(whole, em), ...(em > emMin ? formsOf(whole, emMin) : []), ...formsOf(partial, em)];
}

/** One row less: the first note stands beside the first value. */
const withNoteBeside = (
  [first = [], ...rows]: readonly Row[],
  [note = [], ...notes]: readonly Row[],
): Row[] => [[...first, ...note], ...rows, ...notes].filter((row) => row.length > 0);

const hintRows = (lead: string, owners: string, isNarrow: boolean): Row[] =>
  (isNarrow ? [`${lead} for`, owners] : [`${lead} for ${owners}`]).map((text) => [{ text, look: "plain" }]);

/** Whether the chips are hints with just the values that the node has itself. Those are not drawn twice. */
function repeatsOwn(group: readonly ValueChip[], all: readonly ValueChip[]): boolean {
  const own = all.filter(({ keptFor }) => keptFor === undefined);
  const isSame = (chip: ValueChip, index: number) =>
    chip.keptFor !== undefined && chip.text === own[index]!.text;
  return group.length === own.length && group.every(isSame);
}

export function labelOf(rows: readonly Row[], em: number): Label {
  const gap = em * 0.2;
  const sized = rows.map((row) => {
    const pieces = row.map((piece) => {
      const isChip = typeof piece.look !== "string";
      const padding = isChip ? em * (piece.text === "" ? 0.8 : 1.1) : 0;
      const height = em * (isChip ? (piece.text === "" ? 0.8 : 1.5) : 1.1);
      return { ...piece, width: textWidth(piece.text, em * labelEms) + padding, height };
    });
    const width = pieces.reduce((sum, piece) => sum + piece.width + gap, -gap);
    return { pieces, width, height: Math.max(...pieces.map((piece) => piece.height)) };
  });
  const height = sized.reduce((sum, row) => sum + row.height + gap / 2, -gap / 2);
  const pieces: Piece[] = [];
  let top = -height / 2;
  for (const row of sized) {
    let left = -row.width / 2;
    for (const piece of row.pieces) {
      pieces.push({ ...piece, x: left + piece.width / 2, y: top + row.height / 2 });
      left += piece.width + gap;
    }
    top += row.height + gap / 2;
  }
  return { pieces, em, width: Math.max(...sized.map((row) => row.width)), height };
}
