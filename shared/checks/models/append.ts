/**
 * Objects that grow: strings by key that can be put and appended to, and lists by key that can be appended to.
 *
 * A read shows all appends since the last put, so most orders are ruled out long before they are complete. A state that
 * is not the beginning of any answer can never be read again. All such states are one state (`lost`), and only a put
 * leaves it. If there is no put, the longest answer fixes the order of everything before it.
 */
import { lowerBound } from "../../trace/event-log.ts";
import type { Operation } from "../types.ts";
import { isList, type Value } from "../value.ts";
import {
  type Action,
  amongElements,
  type CompiledObject,
  isUnknown,
  keyMissing,
  lost,
  type Model,
  type Pace,
  shortened,
  showsNothing,
  textOf,
  unknownFunction,
  verifyAcknowledgement,
  workOn,
  wrongInitial,
  wrongShape,
} from "./model.ts";

type Request = NonNullable<Action["text"]>;

/** The answers of one object. They are sorted only when a question needs it, which the fast way never asks. */
class Answers {
  readonly #texts: readonly string[];
  readonly #pace: Pace;
  #sorted: readonly string[] | null = null;
  readonly longest: string;

  constructor(texts: readonly string[], pace: Pace) {
    this.#texts = texts;
    this.#pace = pace;
    this.longest = texts.reduce((best, text) => (text.length > best.length ? text : best), "");
  }

  /** In order, and without those that are only the beginning of another. */
  get #distinct(): readonly string[] {
    const compare = (a: string, b: string) => {
      this.#pace(workOn(a));
      return a < b ? -1 : 1;
    };
    return (this.#sorted ??= this.#texts
      .toSorted(compare)
      .filter((text, index, all) => all[index + 1]?.slice(0, text.length) !== text));
  }

  /** The text as a slice of an answer, which takes no memory of its own. Null when no answer begins with the text. */
  beginning(text: string): string | null {
    const answers = this.#distinct;
    const found = answers[lowerBound(answers, (answer) => answer < text)]?.slice(0, text.length);
    return found === text ? found : null;
  }

  contain(text: string): boolean {
    return this.#distinct.some((answer) => {
      this.#pace(workOn(answer));
      return answer.includes(text);
    });
  }
}

function compile(
  requests: readonly Request[],
  operations: readonly Operation[],
  pace: Pace,
  isExact: boolean,
  initial: string,
): Omit<CompiledObject, "show"> {
  const reads = requests.filter(({ kind }, index) => kind === "read" && !isUnknown(operations[index]!));
  const answers = new Answers(
    reads.map(({ value }) => value),
    pace,
  );
  const isPut = requests.some((request) => request.kind === "put");
  const after = (state: string): string | null => {
    const found = isExact ? state : answers.beginning(state);
    if (found !== null) return found;
    return isPut || state.startsWith(answers.longest) ? lost : null;
  };
  const isUseless = ({ kind, value }: Request) => {
    if (kind === "read") return true;
    if (isExact || value === "") return false;
    return kind === "put" ? answers.beginning(value) === null : !answers.contain(value);
  };
  const actionOf = (text: Request): Action => {
    const { kind, value } = text;
    const effect = `${kind} ${value}`;
    if (kind === "read")
      return { effect, isRead: true, apply: (state) => (state === value ? state : null), needs: value, text };
    if (kind === "put") return { effect, isRead: false, apply: () => after(value), text };
    return { effect, isRead: false, apply: (state) => (state === lost ? lost : after(state + value)), text };
  };
  return {
    initial,
    actions: requests.map((request, index) => {
      pace(1);
      return isUnknown(operations[index]!) && isUseless(request) ? null : actionOf(request);
    }),
    isLostLast: true,
  };
}

function verifyText(operation: Operation): void {
  const { f, key, input, output } = operation;
  const isRead = f === "get" || f === "read";
  if (!isRead && f !== "append" && f !== "put" && f !== "write") {
    throw unknownFunction("kv-append", ["put", "append", "get"], operation);
  }
  if (key === null) throw keyMissing("kv-append", operation);
  if (isRead) {
    if (output !== null && typeof output !== "string") throw wrongShape(operation, "output", "a string");
  } else if (typeof input !== "string") throw wrongShape(operation, "input", "a string");
  else if (output !== "") verifyAcknowledgement(operation);
}

function textRequest({ f, input, output }: Operation): Request {
  if (f === "get" || f === "read") return { kind: "read", value: (output ?? "") as string };
  return { kind: f === "append" ? "append" : "put", value: input as string };
}

export const kvAppend: Model = {
  name: "kv-append",
  isCumulative: true,
  description:
    'Strings by key, "" at first (null means the same): put(key, text), append(key, text), get(key) → text.',
  verify: verifyText,
  compile: (operations, pace, isExact = false, initial = "") => {
    if (typeof initial !== "string") throw wrongInitial("a string", initial);
    return {
      ...compile(operations.map(textRequest), operations, pace, isExact, initial),
      show: (state) => (state === "" ? "is empty" : `holds ${shortened(JSON.stringify(state))}`),
    };
  },
  shownBy: (reader) => {
    const { kind: reading, value: answer } = textRequest(reader);
    if (reading !== "read") return showsNothing;
    return (writer) => {
      const { kind, value } = textRequest(writer);
      if (kind === "read" || value === "") return null;
      return (kind === "put" ? answer.startsWith(value) : answer.includes(value)) ? value : null;
    };
  },
};

/** Each element of a list is ended by a line break, which no canonical text contains. */
const elementEnd = "\n";

function verifyList(operation: Operation): void {
  const { f, output } = operation;
  if (f === "append") return verifyAcknowledgement(operation);
  if (f !== "read") throw unknownFunction("list-append", ["append", "read"], operation);
  if (output !== null && !isList(output)) throw wrongShape(operation, "output", "a list");
}

const listText = (list: readonly Value[]) => list.map((element) => textOf(element) + elementEnd).join("");

export const listAppend: Model = {
  name: "list-append",
  isCumulative: true,
  description:
    "Lists by key, empty at first (null means the same): append(value) and read() → the whole list.",
  verify: verifyList,
  compile: (operations, pace, isExact = false, initial = []) => {
    if (!isList(initial)) throw wrongInitial("a list", initial);
    const requests = operations.map(({ f, input, output }): Request => {
      const list = f === "append" ? [input] : ((output ?? []) as readonly Value[]);
      pace(1 + list.length);
      return { kind: f === "append" ? f : "read", value: listText(list) };
    });
    return {
      ...compile(requests, operations, pace, isExact, listText(initial)),
      show: (state) =>
        state === ""
          ? "is empty"
          : `holds ${shortened(`[${state.slice(0, -1).replaceAll(elementEnd, ", ")}]`)}`,
    };
  },
  shownBy: ({ f, output }) =>
    f === "read" && isList(output) ? amongElements(output, "append") : showsNothing,
};
