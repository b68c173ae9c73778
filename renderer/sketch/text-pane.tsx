/** The left side of the place: files, the editor, and the notation. */
import { ChevronDown, FilePlus, FolderOpen, Lightbulb } from "lucide-react";
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { linesOf } from "../../shared/pictures/sketch/read.ts";
import { parseSketch } from "../../shared/pictures/sketch/parse.ts";
import { commandItem, runCommand } from "../base/commands.ts";
import { usedPointer } from "../base/pointer-focus.ts";
import { labStore, useLab } from "../base/store.ts";
import { Aloud } from "../base/ui/aloud.tsx";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { ScrollPart } from "../base/ui/scroll-part.tsx";
import { editor, useCursor } from "./editor/editor.ts";
import { Notation } from "./notation.tsx";
import { useParsed } from "./parsed.ts";
import styles from "./place.module.css";
import { type KeptSketch, setSketchText, useSketch } from "./store.ts";
import { useSettled } from "./use-settled.ts";

function labelOf({ text, file }: KeptSketch, index: number): string {
  const lines = linesOf(text.trim());
  const name = parseSketch(text).sketch.title ?? file ?? lines[0]!;
  return `${index + 1}. ${name.slice(0, 40).toWellFormed()} (${lines.length === 1 ? "1 line" : `${lines.length} lines`})`;
}

function openEntries(): readonly MenuEntry[] {
  const state = labStore.getState();
  const { earlier, text } = useSketch.getState();
  const others = earlier
    .filter((sketch) => sketch.text !== text)
    .map((sketch, index) => ({
      label: labelOf(sketch, index),
      run: () => setSketchText(sketch.text, sketch.file),
    }));
  return [
    commandItem("sketch.new", state, FilePlus),
    commandItem("sketch.open", state, FolderOpen),
    commandItem("sketch.example", state, Lightbulb),
    commandItem("sketch.lamport", state, Lightbulb),
    ...(others.length === 0 ? [] : (["separator", { heading: "Earlier sketches" }, ...others] as const)),
  ];
}

/** A line that is being typed is wrong until it is complete. So its problems wait for a pause. */
const pauseMs = 900;

/** Shows the problems in the editor. Returns the first of them for screen readers. */
function useProblems(): string {
  const problems = useParsed((state) => state.problems);
  const line = useCursor((state) => state.line);
  const settled = useSettled(problems, pauseMs);
  useEffect(() => {
    // A sentence that stands there already stays while its line is corrected.
    const isKnown = (message: string) => settled.some((old) => old.line === line && old.message === message);
    editor.showProblems(problems.filter((problem) => problem.line !== line || isKnown(problem.message)));
  }, [problems, settled, line]);
  return settled[0] === undefined ? "" : `Line ${settled[0].line}: ${settled[0].message}`;
}

function Editor() {
  const room = useRef<HTMLDivElement>(null);
  const selected = useParsed((state) => state.selected);
  const isCurrent = useParsed(({ shows }) => shows !== "last good");
  const problem = useProblems();
  const isCovered = useLab((state) => state.slides === "shown");
  useLayoutEffect(() => room.current!.append(editor.host), []);
  useEffect(() => {
    // On a touch screen, the focus would bring up a keyboard that covers the picture.
    const hasKeys = !usedPointer() || !matchMedia("(pointer: coarse)").matches;
    if (!isCovered && hasKeys) editor.focus();
  }, [isCovered]);
  useEffect(() => editor.showLines(isCurrent ? selected.map(({ line }) => line) : []), [selected, isCurrent]);
  return (
    <>
      <div ref={room} className={styles["editor"]} />
      <Aloud>
        <output>{problem}</output>
      </Aloud>
    </>
  );
}

export function TextPane() {
  const [hasNotation, setNotation] = useState(false);
  return (
    <section className={styles["pane"]} aria-label="Text">
      <div className={styles["files"]}>
        <Menu entries={openEntries}>
          <Button variant="quiet">
            Open <ChevronDown size="1em" aria-hidden />
          </Button>
        </Menu>
        <Button variant="quiet" onClick={() => runCommand("sketch.save")}>
          Save
        </Button>
        <Button variant="quiet" aria-pressed={hasNotation} onClick={() => setNotation(!hasNotation)}>
          Notation
        </Button>
        <Button variant="quiet" onClick={() => runCommand("sketch.exercise")}>
          Make an exercise
        </Button>
      </div>
      <Editor />
      {hasNotation && (
        <ScrollPart label="Notation" className={styles["sheet"]}>
          <Notation />
        </ScrollPart>
      )}
      <p className={styles["draw"]}>Or draw: click a lane, drag between lanes.</p>
    </section>
  );
}
