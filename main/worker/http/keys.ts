/** The parts of a request to `/api/v1/data/{key}` that all kinds of node with keys read alike. */
import { asKey, type Key, valueBytesMax } from "../../../shared/ids.ts";
import {
  keyProblem,
  type RequestProblem,
  valueProblem,
  clientPattern,
  clientRule,
} from "../../../shared/node/key-problems.ts";
import type { DataOperation } from "../../../shared/node/types.ts";
import type { Right } from "../access/rights.ts";
import { HttpError, notAllowed, type RequestHead } from "./http.ts";

export const dataPath = "/api/v1/data/";
/** A value may be six times as long in JSON (when every character is escaped), and a context comes with it. */
export const bodyBytesMax = 6 * valueBytesMax + 64 * 1024;

const operationOfMethod: Readonly<Record<string, DataOperation>> = {
  PUT: "put",
  GET: "get",
  HEAD: "get",
  DELETE: "delete",
};

export const rightForKey = ({ method }: RequestHead): Right =>
  method === "PUT" || method === "DELETE" ? "write" : "read";

export const dataMethods = ["GET", "PUT", "DELETE"] as const;

/** Throws HttpError. */
export function operationOf({ method }: RequestHead): DataOperation {
  const op = operationOfMethod[method!];
  if (op === undefined) throw notAllowed("A key takes PUT, GET and DELETE.", dataMethods);
  return op;
}

/** The key at the end of a path that begins with `before`. Throws HttpError. */
export function keyIn(path: string, before: string): Key {
  const key = decoded(path.slice(before.length), "The key in the path");
  refuse(keyProblem(key));
  return asKey(key);
}

/** The name that the client gives itself for a lab's recording. Throws HttpError. */
export function clientIn({ headers }: RequestHead): string | undefined {
  const header = headers["x-lightcone-client"];
  if (typeof header !== "string") return undefined;
  const client = decoded(header, "X-Lightcone-Client");
  if (!clientPattern.test(client)) throw new HttpError("bad_input", clientRule);
  return client;
}

function decoded(text: string, subject: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    throw new HttpError("bad_input", `${subject} is not valid percent-encoded UTF-8.`);
  }
}

export function checkValue(value: unknown): string {
  if (typeof value !== "string" || !value.isWellFormed()) {
    throw new HttpError("bad_input", `"value" must be a string of well-formed Unicode.`);
  }
  refuse(valueProblem(value));
  return value;
}

export function refuse(problem: RequestProblem | null): void {
  if (problem !== null) throw new HttpError(problem.code, problem.message);
}
