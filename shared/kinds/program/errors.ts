/** The errors of Maelstrom's protocol: their codes and names, and whether the request may still have had an effect. */
import { errorReplyOpening } from "../../text/phrases.ts";
import { inShort } from "../../checks/value.ts";
import type { Body, Failure } from "./types.ts";

const protocolErrors = {
  timeout: { code: 0, definite: false },
  "node-not-found": { code: 1, definite: true },
  "not-supported": { code: 10, definite: true },
  "temporarily-unavailable": { code: 11, definite: true },
  "malformed-request": { code: 12, definite: true },
  crash: { code: 13, definite: false },
  abort: { code: 14, definite: true },
  "key-does-not-exist": { code: 20, definite: true },
  "key-already-exists": { code: 21, definite: true },
  "precondition-failed": { code: 22, definite: true },
  "txn-conflict": { code: 30, definite: true },
} as const;
type ErrorName = keyof typeof protocolErrors;

const errorNames = Object.keys(protocolErrors) as ErrorName[];

export const definiteErrorNames: ReadonlySet<string> = new Set(
  errorNames.filter((name) => protocolErrors[name].definite),
);

/** The protocol makes `text` optional, but some programs crash without it. */
export const errorBody = (name: ErrorName, text: string): Body => ({
  type: "error",
  code: protocolErrors[name].code,
  text,
});

const textLengthMax = 200;

const nameOf = ({ code }: Body): keyof typeof protocolErrors | undefined =>
  errorNames.find((name) => protocolErrors[name].code === code);

/** "error 14 (abort)", and the text of the reply. */
export function describeErrorReply(body: Body): string {
  const { code, text = null } = body;
  const name = nameOf(body);
  const error = code === undefined ? "an error without a code" : `error ${inShort(code)}`;
  const said = text === null || text === "" ? "" : `: ${inShort(text, textLengthMax)}`;
  return `${error}${name === undefined ? "" : ` (${name})`}${said}`;
}

/** The meaning of a reply of the type "error". A code that is unknown or missing is indefinite. */
export function failureOf(body: Body): Failure {
  const name = nameOf(body);
  return {
    ok: false,
    definite: name !== undefined && protocolErrors[name].definite,
    code: name ?? "unknown-error",
    message: `${errorReplyOpening}${describeErrorReply(body)}.`,
  };
}
