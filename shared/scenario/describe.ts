/** Describes steps, actions and conditions, for the player and for messages. */
import { describeFault, isFault } from "../faults/table.ts";
import { kindFormat } from "../kinds/formats.ts";
import { describeMatch } from "./expectations/describe-match.ts";
import { quoted } from "../text/settings/phrases.ts";
import type { Action, Condition, Step } from "./schema.ts";
import { describeHandAction, isHandAction } from "./schema/by-hand.ts";

/** Most actions in the text of a step. */
const actsMax = 3;

/** Describes the actions of a step: "A tells B "m1", then kill A". */
export function describeStep({ do: actions, repeat }: Step): string {
  const shown = actions.slice(0, actsMax).map(describeAction);
  const more = actions.length - shown.length;
  const all = `${shown.join(", then ")}${more > 0 ? `, and ${more} more` : ""}`;
  if (repeat?.until === "ok") return `${all}, until it succeeds`;
  return repeat === undefined || repeat.times === 1 ? all : `${repeat.times} times: ${all}`;
}

/** The requests that the description of a step names, each as its node and its key, function or kind: "A cart". */
export const requestsOfStep = ({ do: actions }: Step): string[] =>
  actions.slice(0, actsMax).flatMap((action) => {
    if (isFault(action) || isHandAction(action)) return [];
    const { node, key, name } = action.value as { node?: unknown; key?: unknown; name?: unknown };
    const subject = action.name === "call" ? action.value.request.kind : (key ?? name ?? action.name);
    return typeof node === "string" && typeof subject === "string" ? `${node} ${subject}` : [];
  });

/** Describes one action: "put "v" under k at A". */
export function describeAction(action: Action): string {
  if (isFault(action)) return describeFault(action);
  if (isHandAction(action)) return describeHandAction(action);
  switch (action.name) {
    case "put": {
      const { node, key, value } = action.value;
      return `put ${quoted(value)} under ${key} at ${node}${kindFormat.describeOptions(action.value)}`;
    }
    case "get":
      return `get ${action.value.key} at ${action.value.node}`;
    case "delete":
      return `delete ${action.value.key} at ${action.value.node}${kindFormat.describeOptions(action.value)}`;
    case "call":
      return `ask ${action.value.node} for ${action.value.request.kind}`;
    case "fill":
      return `write ${action.value.keys} keys at ${action.value.node}`;
    case "get-all":
      return `read ${action.value.keys} keys at ${action.value.node}`;
    case "note":
      return action.value;
    case "pace":
      return action.value === "real" ? "real speed" : "slow motion";
    case "snapshot":
      return `snapshot ${quoted(action.value)}`;
    default:
      return kindFormat.describeAction(action);
  }
}

/** Describes the condition for which a `when` waits. */
export function describeCondition(condition: Condition): string {
  if ("event" in condition) {
    const { nth = 1, ...match } = condition.event;
    return `${nth === 1 ? "" : `number ${nth} of `}${describeMatch(match)}`;
  }
  if ("idle" in condition) return "no client operation to be under way";
  if ("calm" in condition) return "the end of the storm";
  return kindFormat.describeCondition(condition);
}
