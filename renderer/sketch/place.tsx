/** The place Sketch: a text beside its diagram, or an exercise. */
import { type DragEvent, useState } from "react";
import { registerCommands } from "../base/commands.ts";
import { sketchCommands } from "./commands.ts";
import { Exercise } from "./exercise/exercise.tsx";
import { useExercise } from "./exercise/store.ts";
import { openDropped } from "./files.ts";
import { Picture } from "./picture/picture.tsx";
import styles from "./place.module.css";
import { TextPane } from "./text-pane.tsx";

registerCommands(sketchCommands);

export function SketchPlace() {
  const isExercise = useExercise((state) => state.isOpen);
  const [isOver, setOver] = useState(false);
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
      onDragOver={onDrag}
      onDragLeave={onDrag}
      onDrop={onDrag}
    >
      {isExercise ? (
        <Exercise />
      ) : (
        <>
          <TextPane />
          <Picture />
        </>
      )}
    </div>
  );
}
