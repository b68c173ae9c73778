/** The rule that the class sees the deciding event happen before it reads why. That is the last one of the proof's `look`. */
import { labLane } from "../../../events/event.ts";
import { stepOf } from "../../../trace/steps.ts";
import type { Rule } from "./rule.ts";

export const decidingEventHasStep: Rule = ({ scenario, run }, slides) => {
  const name = scenario.proof?.look.at(-1);
  const event = name === undefined ? undefined : run.labelled(name);
  if (event === undefined) return [];
  // All events of a node's step are one mark.
  const same = (event.node === labLane ? [event] : [event, ...stepOf(run.eventLog, event)]).map(
    ({ id }) => id,
  );
  const isShown = slides.some(
    ({ kind, events, panels }) =>
      kind === "step" &&
      events.some((id) => same.includes(id)) &&
      panels().some(({ origin }) => origin?.shot.eventLog.event(event.id) !== undefined),
  );
  if (isShown) return [];
  return [
    {
      slide: slides.findIndex(({ kind }) => kind === "answer"),
      path: ["proof", "look"],
      message: `the deciding event "${name}" comes with its explanation: show it first on a step's slide, with a "caption" and "look: [${name}]"`,
    },
  ];
};
