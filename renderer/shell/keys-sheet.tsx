import { useState } from "react";
import { allCommands, inGroups, isPresent, titleOf } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import { Dialog } from "../base/ui/dialog.tsx";
import { Kbd } from "../base/ui/kbd.tsx";
import styles from "./keys-sheet.module.css";

const pointer = [
  ["Wheel", "Move through time"],
  ["Ctrl + wheel", "Zoom at the pointer"],
  ["Drag", "Move the timeline"],
  ["Shift + drag", "Select a span of time"],
  ["Shift + click", "Measure from the selected event"],
  ["Drag a name", "Move a lane"],
  ["Wheel over names", "Scroll the lanes"],
  ["Double-click", "Go to the cause of an event"],
  ["Drag across links", "Block links, on the cluster map"],
  ["Right click", "Show all actions"],
] as const;

/** A list of all keys, made from the list of commands. */
export function KeysSheet() {
  const [state] = useState(() => labStore.getState());
  const commands = allCommands().filter((command) => command.keys !== undefined && isPresent(command, state));
  return (
    <Dialog title="Keyboard shortcuts" size="large" onClose={() => state.openOverlay(null)}>
      <div className={styles["columns"]}>
        {inGroups(commands, ({ group }) => group).map(([group, inGroup]) => (
          <section key={group} className={styles["group"]}>
            <h3>{group}</h3>
            <dl>
              {inGroup.map((command) => (
                <div key={command.id} className={styles["row"]}>
                  <dt>{titleOf(command, state)}</dt>
                  <dd>
                    {command.keys!.map((keys) => (
                      <Kbd key={keys} keys={keys} />
                    ))}
                  </dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
        <section className={styles["group"]} hidden={state.slides === "shown"}>
          <h3>Pointer</h3>
          <dl>
            {pointer.map(([gesture, effect]) => (
              <div key={gesture} className={styles["row"]}>
                <dt>{effect}</dt>
                <dd>{gesture}</dd>
              </div>
            ))}
          </dl>
        </section>
        <section className={styles["group"]}>
          <h3>Other keyboards</h3>
          <p>
            W, A, S, D and the digits also work at their positions on a US keyboard (Z, Q, S, D on AZERTY),
            unless that key has a command of its own. In Cyrillic and other scripts, all letters work by
            position.
          </p>
        </section>
      </div>
    </Dialog>
  );
}
