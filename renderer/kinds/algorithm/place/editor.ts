/** The editor of the algorithm's code. */
import { closeBrackets } from "@codemirror/autocomplete";
import { typescriptLanguage } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput, syntaxHighlighting } from "@codemirror/language";
import { Decoration, EditorView, MatchDecorator, ViewPlugin, type ViewUpdate } from "@codemirror/view";
import { tagHighlighter, tags } from "@lezer/highlight";
import { slots } from "../door.ts";
import { labStore, selectedEvent } from "../../../base/store.ts";
import { Editor } from "../../../editor/editor.ts";
import { handlersOf, linesOf } from "./handler-lines.ts";
import { editText } from "./opening.ts";
import { type AlgorithmStore, useAlgorithm } from "./store.ts";

const classes = tagHighlighter([
  { tag: tags.comment, class: "comment" },
  { tag: tags.keyword, class: "keyword" },
  { tag: [tags.string, tags.regexp], class: "string" },
  { tag: [tags.number, tags.bool, tags.null], class: "number" },
  { tag: tags.typeName, class: "type" },
  { tag: tags.definition(tags.propertyName), class: "defined" },
]);

const hangMax = 24;

/** The rest of a wrapped line stands further right than its beginning, so the indentation stays readable. */
const indents = new MatchDecorator({
  regexp: /^ *\S/g,
  decorate(add, from, _to, [start]) {
    add(from, from, Decoration.line({ class: `hang-${Math.min(start.length - 1, hangMax)}` }));
  },
});

const hanging = ViewPlugin.define(
  (view) => ({
    marks: indents.createDeco(view),
    update({ view: now, docChanged, viewportChanged }: ViewUpdate) {
      if (docChanged || viewportChanged) this.marks = indents.createDeco(now);
    },
  }),
  { decorations: ({ marks }) => marks },
);

const look = EditorView.theme({
  ".cm-scroller": { lineHeight: "1.6" },
  ".cm-lineNumbers .cm-gutterElement": { lineHeight: "2.15" },
  ".keyword": { color: "var(--lc-value-4)" },
  ".string": { color: "var(--lc-value-1)" },
  ".number": { color: "var(--lc-value-2)" },
  ".type": { color: "var(--lc-value-3)" },
  ".defined": { color: "var(--lc-accent)" },
  ".error": { fontSize: "1.05em" },
  "&.cm-focused .cm-matchingBracket": { backgroundColor: "var(--lc-accent-soft)" },
  "&.cm-focused .cm-nonmatchingBracket": { backgroundColor: "var(--lc-danger-soft)" },
  ...Object.fromEntries(
    Array.from({ length: hangMax + 1 }, (_, spaces) => [
      `.cm-line.hang-${spaces}`,
      { paddingLeft: `calc(0.7em + ${spaces + 4}ch)`, textIndent: `-${spaces + 4}ch` },
    ]),
  ),
});

export const editor = new Editor({
  label: "Code of the algorithm",
  text: "",
  extensions: [
    look,
    typescriptLanguage,
    syntaxHighlighting(classes),
    hanging,
    indentOnInput(),
    bracketMatching(),
    closeBrackets(),
  ],
  onChange: editText,
});

/** Somebody who types must not lose the place. Where the code stands below the run, the whole page would move. */
const mayScroll = () =>
  editor.host.getBoundingClientRect().bottom <= innerHeight &&
  (useAlgorithm.getState().opened?.slot === slots.watched || document.activeElement !== editor.host);

function follow({ opened, mistake }: AlgorithmStore, before?: AlgorithmStore): void {
  if (opened === null) return;
  const isOther = opened.count !== before?.opened?.count;
  if (isOther) editor.begin(opened.text, opened.slot === slots.watched);
  else if (opened.text !== before?.opened?.text) editor.setText(opened.text);
  if (mistake === before?.mistake && !isOther) return;
  const line = mistake?.line ?? null;
  editor.showProblems(line === null ? [] : [{ line, level: "error", message: mistake!.text }]);
  if (line !== null && mayScroll()) editor.scrollToLines(line);
}

/** Marks the handler that has made the selected event, or else the one that has broken a property. */
function followSelection(): void {
  const state = labStore.getState();
  const { opened, session, mistake } = useAlgorithm.getState();
  const [marked = 0] = state.marked;
  const event =
    state.session === session?.id ? (selectedEvent(state) ?? state.eventLog.event(marked)) : undefined;
  const lines = event && opened ? linesOf(opened.text, handlersOf(state.eventLog, event)) : [];
  editor.showLines(lines, mayScroll() && mistake === null ? lines : []);
}

follow(useAlgorithm.getState());
useAlgorithm.subscribe(follow);
labStore.subscribe(({ selection, marked }, before) => {
  if (selection !== before.selection || marked !== before.marked) followSelection();
});
