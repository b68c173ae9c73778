/** The place Sketch: a text beside its diagram, or an exercise. */
import { type DragEvent, type MouseEvent, useEffect, useState } from "react";
import { registerCommands, runCommand } from "../base/commands.ts";
import { reopenAfterReload } from "../slides/reload.ts";
import { sketchCommands } from "./commands.ts";
import { useCursor } from "./editor/editor.ts";
import { Exercise } from "./exercise/exercise.tsx";
import { useExercise } from "./exercise/store.ts";
import { openDropped } from "./files.ts";
import { Guard } from "../base/ui/guard.tsx";
import { Picture } from "./picture/picture.tsx";
import styles from "./place.module.css";
import { useSketch } from "./store.ts";
import { TextPane } from "./text-pane.tsx";

registerCommands(sketchCommands);

/** A click on a button or in the diagram leaves the focus in the editor. So the next keys are text, and not the lab's commands. */
function keepTyping(event: MouseEvent): void {
  const isTyping = useCursor.getState().line !== null;
  if (isTyping && (event.target as Element).closest("button, [data-scrolled] > *") !== null)
    event.preventDefault();
}

export function SketchPlace() {
  const isExercise = useExercise((state) => state.isOpen);
  const text = useSketch((state) => state.text);
  const [isOver, setOver] = useState(false);
  useEffect(() => reopenAfterReload(() => runCommand("sketch.present")), []);
  const onDrag = (event: DragEvent) => {
    if (!event.dataTransfer.types.includes("Files")) return;
    event.preventDefault();
    setOver(event.type === "dragover");
    if (event.type === "drop") void openDropped([...event.dataTransfer.files]);
  };
  return (
    <div
      className={styles["place"]}
      data-part="sketch"
      data-over={isOver}
      onMouseDownCapture={keepTyping}
      onDragOver={onDrag}
      onDragLeave={onDrag}
      onDrop={onDrag}
    >
      {isExercise ? (
        <Exercise />
      ) : (
        <>
          <TextPane />
          <Guard subject="sketch" source={text}>
            <Picture />
          </Guard>
        </>
      )}
    </div>
  );
}
