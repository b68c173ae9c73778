/** Access tokens for tests, and a file with them. */
import { renameSync, writeFileSync } from "node:fs";

/** A token that the name makes easy to find in any output. */
export const tokenOf = (name: string): string => `token-of-${name}-`.padEnd(40, "7");

export const bearer = (name: string) => ({ Authorization: `Bearer ${tokenOf(name)}` });

/** Replaces the file at one moment. `rights` has the rights of each name. Returns the flag for a node. */
export function writeTokens(path: string, rights: Readonly<Record<string, string>>): string {
  const lines = Object.entries(rights).map(([name, given]) => `${name} ${given} ${tokenOf(name)}\n`);
  writeFileSync(`${path}.new`, lines.join(""));
  renameSync(`${path}.new`, path);
  return `--tokens-file=${path}`;
}
