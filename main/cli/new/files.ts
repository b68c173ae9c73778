/** Writes the files that a user starts from. None is ever overwritten. */
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { badInput } from "../../../shared/contract/errors.ts";

export function commandLines(next: readonly (readonly [command: string, about: string])[]): string[] {
  const width = Math.max(...next.map(([command]) => command.length));
  return next.map(([command, about]) => `  lightcone ${command.padEnd(width)}  # ${about}`);
}

export const writeNew = (file: string, text: string, mode = 0o666) =>
  making(file, () => writeFileSync(file, text, { flag: "wx", mode }));

/** An empty folder counts as new. */
export function writeNewFolder(folder: string): void {
  making(folder, () => mkdirSync(folder, { recursive: true }));
  if (readdirSync(folder).length > 0) throw badInput(`${folder} exists already: choose another name.`);
}

function making(file: string, make: () => void): void {
  try {
    make();
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const why = code === "EEXIST" ? "exists already" : `cannot be written (${message.split(",")[0]!})`;
    throw badInput(`${file} ${why}: choose another name.`);
  }
}
