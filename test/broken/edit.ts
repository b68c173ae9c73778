/**
 * A broken core or store is the sound one with a few words of its source replaced while it is loaded. So the product has
 * no switch for it. Each text must stand exactly once in its file: when a rule is rewritten, its broken version fails to
 * load instead of testing nothing.
 */
import { join } from "node:path";

export const root = join(import.meta.dirname, "..", "..");

export interface Edit {
  /** From the root of the project. */
  readonly file: string;
  readonly find: string;
  readonly put: string;
}

export function edited(source: string, { file, find, put }: Edit): string {
  const parts = source.split(find);
  if (parts.length === 2) return parts.join(put);
  throw new Error(`${file} has ${JSON.stringify(find)} ${parts.length - 1} times, not once.`);
}
