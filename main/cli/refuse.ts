/** Ends a command that cannot do what was asked: prints one sentence, also as JSON if that was requested. */
import type { Command } from "commander";
import { withoutSecrets } from "../files/secrets.ts";
import { printJson, tell } from "../terminal/print.ts";

/** Returns the exit code. Throws again anything that is not an Error. */
export function refuse(error: unknown, isJson = false): number {
  if (!(error instanceof Error)) throw error;
  tell(error.message);
  if (isJson) printJson({ error: withoutSecrets(error.message) });
  return 2;
}

/** Makes the action of a command. `work` may return an exit code; an Error that it throws ends in {@link refuse}. */
export const refusing = <Args extends unknown[]>(work: (...args: Args) => unknown) =>
  async function (this: Command, ...args: Args): Promise<void> {
    try {
      const code = await work(...args);
      if (typeof code === "number") process.exitCode = code;
    } catch (error) {
      process.exitCode = refuse(error, this.optsWithGlobals().json);
    }
  };
