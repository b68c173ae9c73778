/** The judges of an algorithm's properties, and of mistakes in its file. */
import { mistakeIn } from "../mistake.ts";
import { type Broken, PropertyCheck, type PropertyGroup } from "../properties.ts";
import { isAlgorithm } from "../shipped.ts";
import { type JudgeEntry, perSubject, result, type Subject } from "../../../scenario/expectations/subject.ts";
import type { ExpectationResult, RunRecord } from "../../../scenario/run.types.ts";

interface Checked {
  readonly check: PropertyCheck;
  readonly broken: readonly Broken[];
}

/** A sentence when the properties cannot be judged. */
const checked = perSubject(({ algorithm, record, inTime }): Checked | string => {
  if (algorithm === undefined)
    return "The algorithm's file is not loaded, so its properties cannot be judged.";
  try {
    const check = new PropertyCheck(algorithm, record.nodes);
    return { check, broken: inTime.flatMap((event) => check.see(event)) };
  } catch (error) {
    return mistakeIn(algorithm, error, "state");
  }
});

const judgeOf =
  (group: PropertyGroup) =>
  ({ name, is }: { readonly name: string; readonly is: boolean }, subject: Subject): ExpectationResult => {
    const words = `"${name}" is ${group === "always" ? (is ? "always true" : "false at some time") : `${is} at the end`}`;
    const run = checked(subject);
    if (typeof run === "string") return result(words, "unknown", run);
    if (!Object.hasOwn(subject.algorithm!.definition[group] ?? {}, name))
      return result(words, "unknown", `The algorithm has no property "${name}" under ${group}.`);
    const broken =
      group === "always" ? run.broken.find((one) => one.name === name) : run.check.now(group, name);
    const held = run.check.isIdle
      ? `"${name}" was true, but no step changed a state or gave an output.`
      : `"${name}" was true ${group === "always" ? "after every step" : "at the end"}.`;
    const judged = broken
      ? result(words, is || broken.isMistake ? "violated" : "holds", broken.found, broken.proof)
      : result(words, is ? "holds" : "violated", held);
    return { ...judged, detail: { property: name, isBroken: Boolean(broken) } };
  };

export const algorithmJudges: {
  readonly always: JudgeEntry<"always">;
  readonly "at-end": JudgeEntry<"at-end">;
} = {
  always: { judge: judgeOf("always"), reads: "local", isFinal: ({ is }) => is },
  "at-end": { judge: judgeOf("atEnd"), reads: "local" },
};

/** The first mistake that has crashed a node of an algorithm. It violates every scenario. */
export function handlerMistake({ kind, events }: RunRecord): ExpectationResult | null {
  const event = isAlgorithm(kind) && events.find(({ type, name }) => type === "local" && name === "error");
  return event ? result("no handler fails", "violated", event.detail!["text"] as string, [event]) : null;
}
