/** Models of objects with one value: a register, a register with compare-and-set, and a store of registers by key. */
import type { Operation } from "../types.ts";
import { canonical, isList, type Value } from "../value.ts";
import {
  type Action,
  type CompiledObject,
  isUnknown,
  keyMissing,
  lost,
  type LinearizableModelName,
  type Model,
  reading,
  shortened,
  unknownFunction,
  wrongShape,
} from "./model.ts";

const nothing = "null";

/** The request to the register, independent of the name that the model gives it. */
type Request =
  | { readonly kind: "read"; readonly value: string }
  | { readonly kind: "write"; readonly value: string }
  | { readonly kind: "cas"; readonly from: string; readonly to: string; readonly swapped: boolean };

function casRequest(operation: Operation): Request {
  const { input, output } = operation;
  if (!isList(input) || input.length !== 2) {
    throw wrongShape(operation, "input", "a pair [from, to]");
  }
  const [from, to] = input as readonly [Value, Value];
  return { kind: "cas", from: canonical(from), to: canonical(to), swapped: output !== false };
}

/** The value that a request must find to succeed, if any. Only these values have to be distinguished. */
function neededBy(request: Request): string | null {
  if (request.kind === "read") return request.value;
  return request.kind === "cas" ? request.from : null;
}

function actionOf(request: Request, seen: ReadonlySet<string>): Action {
  const kept = (value: string) => (seen.has(value) ? value : lost);
  if (request.kind === "read") return { ...reading(request.value), register: request };
  if (request.kind === "write") {
    const after = kept(request.value);
    return { effect: `write ${after}`, isRead: false, apply: () => after, register: request };
  }
  const { from, swapped } = request;
  const after = kept(request.to);
  if (!swapped)
    return { effect: `not ${from}`, isRead: true, apply: (state) => (state === from ? null : state) };
  return { effect: `cas ${from} ${after}`, isRead: false, apply: (state) => (state === from ? after : null) };
}

function compile(
  requests: readonly Request[],
  operations: readonly Operation[],
  isExact: boolean,
  initial: string,
): CompiledObject {
  const seen = new Set<string>();
  requests.forEach((request, index) => {
    const value = neededBy(request);
    if (isExact && request.kind !== "read") seen.add(request.kind === "write" ? request.value : request.to);
    const isRead = request.kind === "read" || (request.kind === "cas" && !request.swapped);
    if (value !== null && !(isRead && isUnknown(operations[index]!))) seen.add(value);
  });
  const hasMismatch = requests.some((request) => request.kind === "cas" && !request.swapped);
  return {
    initial: isExact || seen.has(initial) ? initial : lost,
    actions: requests.map((request, index) => {
      if (isUnknown(operations[index]!)) {
        if (request.kind === "read") return null;
        // A write without an answer can be left out when nobody found its value. But if some compare-and-set failed,
        // this write may be the reason.
        const written = request.kind === "write" ? request.value : request.to;
        if (!isExact && !seen.has(written) && !hasMismatch) return null;
      }
      return actionOf(request, seen);
    }),
    show: (state) => `holds ${state === nothing ? "nothing" : shortened(state)}`,
  };
}

/** `names`: the model's names for reading, writing, deleting and compare-and-set. Other names are not understood. */
function registerModel(
  name: LinearizableModelName,
  description: string,
  names: Readonly<Record<string, "read" | "write" | "delete" | "cas">>,
  needsKey: boolean,
): Model {
  const requestOf = (operation: Operation): Request => {
    const kind = Object.hasOwn(names, operation.f) ? names[operation.f] : undefined;
    if (kind === undefined) throw unknownFunction(name, Object.keys(names), operation);
    if (needsKey && operation.key === null) throw keyMissing(name, operation);
    switch (kind) {
      case "read":
        return { kind, value: canonical(operation.output) };
      case "write":
        return { kind, value: canonical(operation.input) };
      case "delete":
        return { kind: "write", value: nothing };
      case "cas":
        return casRequest(operation);
    }
  };
  return {
    name,
    description,
    compile: (operations, isExact = false, initial = null) =>
      compile(operations.map(requestOf), operations, isExact, canonical(initial)),
    shows: (reader, writer) => {
      const written = requestOf(writer);
      if (isUnknown(reader) || written.kind === "read") return false;
      const value = written.kind === "write" ? written.value : written.to;
      return value === neededBy(requestOf(reader));
    },
  };
}

export const register = registerModel(
  "register",
  "One value, null at first: write(value) and read() → value.",
  { read: "read", write: "write" },
  false,
);

export const registerCas = registerModel(
  "register-cas",
  "One value, null at first: write(value), read() → value, cas([from, to]), which answers false when it found another value.",
  { read: "read", write: "write", cas: "cas" },
  false,
);

export const kv = registerModel(
  "kv",
  "Values by key, null where there is none: put(key, value), get(key) → value, delete(key), cas(key, [from, to]); read and write mean the same.",
  { put: "write", get: "read", delete: "delete", cas: "cas", write: "write", read: "read" },
  true,
);
