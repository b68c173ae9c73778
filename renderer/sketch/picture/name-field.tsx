/** The field that names the selected event. Enter writes the name into the text. */
import { ownName } from "../../../shared/pictures/sketch/names.ts";
import { withName } from "../../../shared/pictures/sketch/rename.ts";
import type { Item } from "../../../shared/pictures/sketch/types.ts";
import { Input } from "../../base/ui/field.tsx";
import { useParsed } from "../parsed.ts";
import { sketchText } from "../store.ts";
import styles from "./picture.module.css";
import { applyEdit } from "./strokes.ts";

/** The event stays selected, so the field keeps the focus. */
function rename(index: number, name: string): void {
  applyEdit(withName(sketchText(), index, name));
  useParsed.setState(({ run }) => ({ selected: [run.sketch.items[index]!] }));
}

export function NameField({ item, index }: { readonly item: Item; readonly index: number }) {
  return (
    <div className={styles["name"]}>
      <Input
        aria-label="Name of the event"
        placeholder="Name, then Enter"
        defaultValue={ownName(item)}
        onKeyDown={({ key, currentTarget, nativeEvent }) => {
          if (key === "Enter" && !nativeEvent.isComposing) rename(index, currentTarget.value);
        }}
      />
    </div>
  );
}
