/** Reads from the status of a call whether the answer of a server reached the caller. Times play no part in this. */
import type { Json } from "../../../events/event.ts";
import type { Span } from "./span.ts";

/** "unlikely" is a "no" that the file does not prove. */
export type Verdict = "yes" | "maybe" | "unlikely" | "no";

const httpNames = ["http.response.status_code", "http.status_code"];
const grpcNames = [
  "rpc.grpc.status_code",
  "rpc.response.status_code",
  "grpc.status_code",
  "rpc.connect_rpc.error_code",
];
const otherNames = ["db.response.status_code", "rpc.jsonrpc.error_code"];

/** The codes of gRPC that matter here. Some instrumentations write their numbers, and others their names. */
const grpcCodes: Readonly<Record<string, string>> = {
  0: "ok",
  1: "cancelled",
  canceled: "cancelled",
  4: "deadlineexceeded",
  14: "unavailable",
};
/** Codes that a caller writes itself when it gives up. Envoy writes 0, and nginx 499. */
const givenUp = new Set(["cancelled", "deadlineexceeded", "0", "499"]);
/** Codes that a proxy or the caller's library makes when it cannot reach the server. A server may send them too. */
const unreached = new Set(["unavailable", "408", "502", "503", "504"]);

const silence =
  /time[d ]*[-_ ]?out|deadline|cancel|abort|hang up|broken pipe|unreachable|\bEOF\b|\bE(CONN|PIPE|HOST|NET|NOTFOUND)|connect(ion)?[-_ ]?(was )?(refused|reset|closed|lost|error|exception|failed)|socket/i;

function codeOf({ attributes }: Span): string | undefined {
  const first = (names: readonly string[]) =>
    names.map((name) => scalarText(attributes[name])).find((value) => value !== "");
  // gRPC runs over HTTP, whose status is 200 even when the call fails.
  const grpc = first(grpcNames)?.toLowerCase().replaceAll("_", "");
  if (grpc !== undefined) return Object.hasOwn(grpcCodes, grpc) ? grpcCodes[grpc] : grpc;
  return (
    first(httpNames) ?? first(otherNames) ?? /^[1-5]\d\d$/.exec(scalarText(attributes["error.type"]))?.[0]
  );
}

const scalarText = (value: Json | undefined) =>
  typeof value === "string" || typeof value === "number" ? String(value) : "";

/** An exception without an error status was handled, for example by a retry. */
export const hasFailed = ({ error, attributes }: Span): boolean =>
  error !== null || "error.type" in attributes;

/** Whether the span says that it stopped waiting, or lost its connection. */
export function gaveUp(span: Span): boolean {
  const code = codeOf(span);
  if (code !== undefined || !hasFailed(span)) return givenUp.has(code ?? "");
  const complaints = [span, ...span.events].flatMap(({ attributes }) =>
    ["error.type", "error.kind", "error.message", "error.object", "exception.type", "exception.message"].map(
      (name) => scalarText(attributes[name]),
    ),
  );
  return silence.test([span.error, ...complaints].join(" "));
}

export function verdictOn(call: Span, server: Span): Verdict {
  if (Number.isNaN(call.end)) return "no";
  if (gaveUp(call)) return hasFailed(server) ? "unlikely" : "no";
  const [received, said] = [codeOf(call), codeOf(server)];
  if (received === undefined) return hasFailed(call) ? "maybe" : "yes";
  if (received === said) return "yes";
  if (unreached.has(received)) return said === undefined ? "maybe" : "unlikely";
  return said === undefined ? "yes" : "maybe";
}
