/** The limits of keys and values. A host refuses a request beyond them before the node sees it. */
import { keyBytesMax, valueBytesMax } from "../ids.ts";
import { utf8Length } from "../text/utf8.ts";

export interface RequestProblem {
  readonly code: "bad_input" | "bad_quorum" | "too_large";
  /** One sentence that says what to write instead. */
  readonly message: string;
}

export function keyProblem(key: string): RequestProblem | null {
  const bytes = utf8Length(key);
  if (bytes > 0 && bytes <= keyBytesMax) return null;
  return {
    code: "bad_input",
    message: `A key has 1 to ${keyBytesMax} bytes of UTF-8; this one has ${bytes}.`,
  };
}

export function valueProblem(value: string): RequestProblem | null {
  if (value.length <= valueBytesMax / 3 || utf8Length(value) <= valueBytesMax) return null;
  return { code: "too_large", message: `A value has at most ${valueBytesMax} bytes of UTF-8.` };
}

export const clientPattern = /^(?! )[^\p{Cc}\p{Cs}]{1,30}(?<! )$/u;
export const clientRule =
  "The name of a client has 1 to 30 characters on one line, and no space at its ends.";
