/** A system for the tests of a live lab, in files of the test's own. */
import { appendFileSync, copyFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { temporaryDir } from "../../../lab/temporary.ts";
import { driven, puppet, type SystemFile } from "./cluster.ts";

export interface EditableSystem {
  readonly path: string;
  /** Writes the file anew, with these changes. */
  readonly edit: (changes: SystemFile) => void;
  readonly editDriver: () => void;
}

/** Two puppets that do not replicate, and that both say they lead. */
export function editableSystem(changes: SystemFile = {}, folder = temporaryDir()): EditableSystem {
  const [path, driver] = [join(folder, "system.yaml"), join(folder, "driver.mjs")];
  copyFileSync(driven.driver!, driver);
  const usual: SystemFile = {
    ...driven,
    driver,
    name: "Puppets",
    nodes: ["A", "B"],
    leaders: ["boss"],
    settings: { word: { default: "boss", choices: ["boss", "hand"] } },
    ports: { main: { "between-nodes": "tcp" } },
    processes: {
      server: puppet(`globalThis.role = "{settings.word}"; console.log("up ".repeat(80) + "end")`),
    },
  };
  const edit = (next: SystemFile) => writeFileSync(path, JSON.stringify({ ...usual, ...next }));
  edit(changes);
  return { path, edit, editDriver: () => appendFileSync(driver, "// Edited.\n") };
}

export const notInstalled: SystemFile = {
  processes: { server: { run: ["lightcone-absent-server", "{main.listen}"] } },
  programs: { "lightcone-absent-server": { install: { debian: "get it", other: "get it" } } },
};
