/**
 * The rule that what a class reads before the question does not give the answer away. Code can tell only so much: the
 * words of the right choice, the beginning of the answer, and a name that is a verdict.
 */
import type { Scenario } from "../../../scenario/schema.ts";
import type { Rule } from "./rule.ts";

const fillers = new Set(
  "a an the and or of to in on at for with by from is are it its that this as be has have what when who how does do".split(
    " ",
  ),
);
/** A name with one of these judges its run, unless it asks. */
const verdicts = /\b(why|not|no|never|cannot|only|enough|always|needs|loses|lies?)\b/i;
/** These are premises if the scene tells them, and otherwise outcomes. */
const outcomes = /\b(stale|wins|lost|blocks?|fails?|survives?|returns|forgets?|amnesia|wrong)\b/gi;

/** "blocks", "blocked" and "blocking" are one word. */
const stemOf = (word: string): string => word.toLowerCase().replace(/(?<=...)(ing|ed|es|e|s)$/, "");
const wordsOf = (text = ""): string[] =>
  (text.match(/[\p{L}\d]+/gu) ?? []).filter((word) => word === "A" || !fillers.has(word.toLowerCase()));
const stemsOf = (text?: string): string[] => wordsOf(text).map(stemOf);

/** A single word, such as the name of a node, is bound to occur. */
const contains = (text: string, phrase: string): boolean =>
  stemsOf(phrase).length > 1 && ` ${stemsOf(text).join(" ")} `.includes(` ${stemsOf(phrase).join(" ")} `);

export const nameKeepsAnswer: Rule = ({ scenario }) => {
  if (scenario.predict === undefined) return [];
  return (["name", "summary", "setting"] as const).flatMap((field) => {
    const words =
      quoteIn(scenario[field] ?? "", scenario) ?? (field === "name" ? hintIn(scenario) : undefined);
    if (words === undefined) return [];
    const advice =
      field === "name"
        ? 'name the topic, and keep the old name under "aliases"'
        : "describe only the actions, and not their result";
    return {
      slide: 0,
      path: [field],
      message: `the ${field} gives the answer away with "${words}": ${advice}`,
    };
  });
};

/** The right choice, unless another one is named too, or the answer up to its reason. */
function quoteIn(text: string, { choices = [], right = "", answer = "" }: Scenario): string | undefined {
  const isSingledOut = !choices.some((choice) => choice !== right && contains(text, choice));
  const verdict = answer.trim().split(/[,.:] |\.$/)[0]!;
  return [...(isSingledOut ? [right] : []), ...(wordsOf(verdict).length > 2 ? [verdict] : [])].find(
    (phrase) => contains(text, phrase),
  );
}

/** A word of the name that the class cannot have from the scene or the question. */
function hintIn({ name, summary, setting, predict, choices = [], right }: Scenario): string | undefined {
  if (name.endsWith("?")) return undefined;
  const wrong = choices.filter((choice) => choice !== right);
  const known = new Set([summary, setting, predict, ...wrong].flatMap(stemsOf));
  const telling = new Set([right, ...(name.match(outcomes) ?? [])].flatMap(stemsOf));
  return (
    verdicts.exec(name)?.[0] ??
    wordsOf(name).find((word) => word !== "A" && telling.has(stemOf(word)) && !known.has(stemOf(word)))
  );
}
