/** What a kind of node brings to the command line. main/kinds/commands.ts has one for each kind that brings something. */
import type { Command } from "commander";
import { startLoadSchema } from "../../shared/lab/flags.ts";
import { storageNames } from "./lab/storage.ts";
import { parsed } from "./typed-values.ts";

export interface KindCommands {
  /** Its subcommands of `lightcone new`. */
  starter?(): Command | Command[];
  /** For `lightcone validate`: the check of a file of this kind, which returns the exit code. Undefined for any other path. */
  validatorOf?(path: string): ((isJson: boolean) => Promise<number>) | undefined;
  /** Adds the flags of `lightcone lab` that choose this kind. */
  addLabFlags?(lab: Command): void;
  /** Gives the lab's own flags the values that these stand for. `named` are the arguments. */
  takeLabFlags?(lab: Command, named: readonly string[]): void;
  /** True when the arguments of `lightcone lab` belong to the kind, and are not files. */
  takesArguments?(lab: Command): boolean;
  /** Takes its own files from those that `lightcone lab` is to open, and returns the others. */
  takeFiles?(files: readonly string[], lab: Command): string[];
  /** Is called before the lab starts its cluster, with the value of --kind. */
  beforeStart?(kind: string): void;
}

export const loadRate: (text: string) => number = parsed(
  (text) => startLoadSchema.safeParse(text).data ?? null,
  "0 for none, or a number from 0.1 to 1000",
);

/** The flags that neither a program nor a system takes. */
export const ofOtherKinds: readonly string[] = [
  "kind",
  "preset",
  "consistency",
  "resume",
  "join",
  "merge",
  "module",
  "clockStore",
  ...storageNames,
];
