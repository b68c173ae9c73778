/** Counts the errors of a history by operation, name and text. */
import { escapeLine } from "../../text/escape.ts";
import { truncated } from "../../text/phrases.ts";
import { errorName } from "../answers/errors.ts";
import type { ErrorCount, History, Operation } from "../types.ts";

/** All that a driver or a workload throws has one of these names, so only the text tells what went wrong. */
const genericNames: ReadonlySet<string | undefined> = new Set(["error", "refused", "driver"]);
const textCharsMax = 300;
/** So many texts that differ only in their numbers stay apart, as status codes should. More are taken to contain ids. */
const variantsMax = 3;

/** Undefined if the name of the error says enough. */
export const errorTextOf = ({ error, reason }: Operation): string | undefined =>
  genericNames.has(error) ? reason : undefined;

const nameOf = ({ error, outcome }: Operation): string =>
  error === undefined ? (outcome === "fail" ? "failed" : "no answer") : errorName(error);

const lineOf = (operation: Operation): string =>
  truncated((errorTextOf(operation) ?? "").replaceAll(/\s+/gu, " ").trim(), textCharsMax);

/** The parts at odd positions are words. */
const partsOf = (text: string): string[] => text.split(/([\w-]+)/u);

const shapeOf = (text: string): string =>
  partsOf(text)
    .map((part) => (/\d/u.test(part) ? "0" : part))
    .join("");

/** The texts have one shape. An ellipsis stands for each word in which they differ. */
function merged(texts: readonly string[]): string {
  const all = texts.map(partsOf);
  return all[0]!.map((part, index) => (all.every((other) => other[index] === part) ? part : "…")).join("");
}

function countOf(alike: History, text: string): ErrorCount {
  const first = alike[0]!;
  return {
    f: first.f,
    error: nameOf(first),
    ...(text !== "" && { text: escapeLine(text) }),
    outcome: first.outcome === "fail" ? "fail" : "unknown",
    count: alike.length,
  };
}

/** The most frequent first. */
export function countErrors(history: History): ErrorCount[] {
  const groups = Map.groupBy(
    history.filter(({ outcome }) => outcome !== "ok"),
    (each) => JSON.stringify([each.f, each.outcome, nameOf(each), shapeOf(lineOf(each))]),
  );
  return [...groups.values()]
    .flatMap((group) => {
      const byText = Map.groupBy(group, lineOf);
      if (byText.size > variantsMax) return countOf(group, merged([...byText.keys()]));
      return [...byText].map(([text, alike]) => countOf(alike, text));
    })
    .sort((a, b) => b.count - a.count);
}

/** "timeout", or "error: the pool is exhausted". */
export const describeError = ({ error, text }: ErrorCount): string =>
  text === undefined ? error : `${error}: ${text}`;
