/**
 * Refuses headers that a node must not ignore, on every route. A client that makes a write conditional relies on the
 * condition, so a write whose condition the node cannot check is not carried out.
 *
 * Source: RFC 9110, §13.1 (preconditions) and §14.5 (partial PUT); RFC 9112, §3.2 (Host).
 */
import type { IncomingMessage } from "node:http";
import { HttpError } from "./http.ts";

const safeMethods: readonly string[] = ["GET", "HEAD", "OPTIONS"];

/** Whether a header, named in lower case, limits when or where a write applies. WebDAV has a plain `If`. */
export const isCondition = (name: string): boolean =>
  name.startsWith("if-") || name === "if" || name === "content-range";

/** Throws HttpError. */
export function checkHead({ method = "", rawHeaders }: IncomingMessage): void {
  const names = rawHeaders.filter((_, at) => at % 2 === 0);
  if (names.filter((name) => name.toLowerCase() === "host").length > 1) {
    throw new HttpError("bad_input", "The request has more than one Host header; send one.");
  }
  if (safeMethods.includes(method)) return;
  const condition = names.find((name) => isCondition(name.toLowerCase()));
  if (condition === undefined) return;
  throw new HttpError(
    "bad_input",
    `A node cannot honour the header ${condition}, so the request was not carried out. Leave it out; for a conditional write, use ?consistency=strong with "if" in the body.`,
  );
}
