/** The editor of the sketch's text. */
import {
  acceptCompletion,
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
  moveCompletionSelection,
  selectedCompletion,
} from "@codemirror/autocomplete";
import { EditorState } from "@codemirror/state";
import {
  Decoration,
  type EditorView,
  keymap,
  MatchDecorator,
  placeholder,
  ViewPlugin,
  type ViewUpdate,
} from "@codemirror/view";
import { create } from "zustand";
import { messageName, nameOf } from "../../../shared/pictures/sketch/names.ts";
import { settings, spelled } from "../../../shared/pictures/sketch/notation.ts";
import { parseSketch } from "../../../shared/pictures/sketch/parse.ts";
import { clockKinds } from "../../../shared/pictures/sketch/types.ts";
import { Editor } from "../../editor/editor.ts";
import { editSketchText, sketchText, useSketch } from "../store.ts";

const beforeColon = "(?<=^[^:]*)";

/** By the classes of theme.ts. */
const patterns = {
  comment: String.raw`^\s*(?:#|%%|//).*`,
  setting: String.raw`^\s*(?:(?:${settings.join("|")})\s*:.*|sequenceDiagram\b|participant\b)`,
  sign: String.raw`${beforeColon}(?:--?>>?|<-|→|(?<= )(?:sends|receives|to|as)(?= [^:>]*$))|^\s*(?:\.{3}|…)|(?:\.{3}|…)\s*$`,
  fault: String.raw`${beforeColon}(?<!\S)--?x(?!\S)|\b(?:crash(?:es)?|restarts?)\s*$`,
};

const matcher = new MatchDecorator({
  regexp: new RegExp(
    Object.entries(patterns)
      .map(([name, pattern]) => `(?<${name}>${pattern})`)
      .join("|"),
    "gi",
  ),
  decoration: ({ groups }) =>
    Decoration.mark({ class: Object.keys(patterns).find((name) => groups![name] !== undefined)! }),
});

/** Colours the settings, comments, arrows and faults of a sketch. Names stay plain. */
const colours = ViewPlugin.define(
  (view) => ({
    marks: matcher.createDeco(view),
    update(update: ViewUpdate) {
      this.marks = matcher.updateDeco(update, this.marks);
    },
  }),
  { decorations: ({ marks }) => marks },
);

/** The line of the cursor, from 1; null while the editor does not have the focus. */
export const useCursor = create<{ readonly line: number | null }>()(() => ({ line: null }));

/** Tab takes the first name of the list. Without a list, it leaves the editor. */
function takeName(view: EditorView): boolean {
  if (selectedCompletion(view.state) === null) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
}

/** The text above the cursor's line, and below it. */
interface Around {
  readonly above: string;
  readonly below: string;
}

const whole = ({ above, below }: Around) => parseSketch(above + below).sketch;

const lanes = (around: Around): Completion[] =>
  whole(around).lanes.map(({ word }) => ({ label: spelled(word), detail: "lane", boost: 1 }));

const underWay = ({ above }: Around): Completion[] =>
  parseSketch(above).sketch.items.flatMap((item) =>
    item.kind === "send" && messageName(item) !== "" && item.copies.some(({ fate }) => fate === "under way")
      ? [{ label: messageName(item), detail: `from ${item.lane.name}` }]
      : [],
  );

const events = (around: Around): Completion[] =>
  whole(around)
    .items.filter(({ text, name }) => text !== "" || name !== undefined)
    .map((item) => ({ label: nameOf(item), detail: `at ${item.lane.name}` }));

const beginnings = (around: Around): Completion[] => [
  ...lanes(around),
  ...settings.map((name) => ({ label: `${name}:`, apply: `${name}: ` })),
];

/** Each pattern matches the line up to the cursor. Its group is the part of a name that has been typed. */
const spots: readonly (readonly [RegExp, (around: Around) => Completion[]])[] = [
  [/^\s*(?:\.{3}|…|-x)\s+(.*)$/, underWay],
  [/^[^:]+ receives (\S*)$/, underWay],
  [/^[^:]+ sends (?:.* )?to (\S*)$/, lanes],
  [/^\s*clocks:\s*(\w*)$/i, () => clockKinds.map((label) => ({ label }))],
  [/^\s*cut:(?:.*,)?\s*(.*)$/i, events],
  [/^\s*ask:.*\s(\S*)$/i, events],
  [/^\s*lanes:(?:.*,)?\s*(.*)$/i, lanes],
  [/^[^:]*(?:>|→|-x\s|,)\s*([^:]*)$/, lanes],
  [/^\s*([^:]*)$/, beginnings],
];

/** Offers the names that fit at the cursor: lanes, messages that are under way, events and settings. */
function complete({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const line = state.doc.lineAt(pos);
  const before = state.sliceDoc(line.from, pos);
  const [pattern, offered] = spots.find(([each]) => each.test(before)) ?? [];
  if (pattern === undefined || offered === undefined) return null;
  const typed = pattern.exec(before)![1]!;
  if (typed === "" && !explicit && offered !== underWay) return null;
  const options = offered({ above: state.sliceDoc(0, line.from), below: state.sliceDoc(line.to) });
  // A name that is complete needs no list over the lines below it.
  if (!explicit && options.some(({ label }) => label === typed)) return null;
  const fitting = options.filter(({ label }) => label.toLowerCase().startsWith(typed.toLowerCase()));
  return { from: pos - typed.length, options: fitting };
}

export const editor = new Editor({
  label: "Text of the sketch",
  text: sketchText(),
  extensions: [
    colours,
    placeholder("P -> Q: hello"),
    // Nothing is chosen at first, so that Enter always ends the line as it was typed.
    autocompletion({ override: [complete], selectOnOpen: false, icons: false, interactionDelay: 0 }),
    keymap.of([{ key: "Tab", run: takeName }]),
    EditorState.languageData.of(() => [{ commentTokens: { line: "#" } }]),
  ],
  onChange: editSketchText,
  onCursor: (line) => useCursor.setState({ line }),
});

useSketch.subscribe(({ text }) => editor.setText(text));
