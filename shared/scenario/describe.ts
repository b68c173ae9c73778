/** Describes steps, actions and conditions, for the player and for messages. */
import { bytesText } from "../text/size.ts";
import { listed } from "../text/listed.ts";
import { plural } from "../text/phrases.ts";
import { describeAct } from "../kinds/algorithm/scenario/describe.ts";
import { describeHandAction, isHandAction } from "../kinds/algorithm/scenario/by-hand.ts";
import { describeMatch } from "./expectations/describe-match.ts";
import { describeKindAction, describeKindCondition, describeKindOptions } from "../kinds/dialects.ts";
import { formatDuration, quoted } from "./phrases.ts";
import type { Action, ActionName, Condition, Step } from "./schema.ts";
import { describeRole } from "../kinds/system/scenario/describe.ts";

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

/** Describes one action: "put "v" under k at A". */
export function describeAction(action: Action): string {
  const { name } = action;
  switch (name) {
    case "put": {
      const { node, key, value } = action.value;
      return `put ${quoted(value)} under ${key} at ${node}${describeKindOptions(action.value)}`;
    }
    case "get":
      return `get ${action.value.key} at ${action.value.node}`;
    case "delete":
      return `delete ${action.value.key} at ${action.value.node}${describeKindOptions(action.value)}`;
    case "call":
      return `ask ${action.value.node} for ${action.value.request.kind}`;
    case "act":
      return describeAct(action.value);
    case "crash":
      return `crash ${action.value.node} after ${plural(action.value.sends, "more message")}`;
    case "betray":
      return `make ${action.value} a traitor`;
    case "fill":
      return `write ${action.value.keys} keys at ${action.value.node}`;
    case "get-all":
      return `read ${action.value.keys} keys at ${action.value.node}`;
    case "note":
      return action.value;
    case "snapshot":
      return `snapshot ${quoted(action.value)}`;
    case "kill":
    case "pause":
    case "resume":
    case "stop":
    case "add":
    case "remove":
    case "isolate":
      return `${name} ${action.value}`;
    case "wipe":
      return `wipe the disk of ${action.value}`;
    case "restart":
      return `restart ${action.value.node}${action.value.clock === "lose" ? " without its clock" : ""}`;
    case "old-disk":
      return `give ${action.value.node} its disk of ${quoted(action.value.of)} back`;
    case "partition":
      if (action.value.partial === true)
        return `keep only the links ${listed(action.value.groups.map((side) => side.join("–")))}`;
      return `partition ${action.value.groups.map((side) => side.join(" ")).join(" | ")}`;
    case "cut":
    case "clog":
      return `${name} ${action.value.from} → ${action.value.to}`;
    case "flap": {
      const { from, to, up, down } = action.value;
      return `flap ${from} ↔ ${to}, ${formatDuration(down)} down and ${formatDuration(up)} up`;
    }
    case "heal":
      return action.value === "all" ? "heal everything" : "heal the cuts";
    case "end-rule":
      return `end the rule ${quoted(action.value)}`;
    case "link":
      return describeLink(action.value);
    case "reset":
      return `reset the connections of ${linksText(action.value)}`;
    case "rule":
      return describeRule(action.value);
    case "clock": {
      const { node, offset, drift } = action.value;
      const drifting = drift === 0 ? "" : `, drifting by ${drift} ppm`;
      return `set the clock of ${node} ${offset < 0 ? "back" : "forward"} by ${formatDuration(Math.abs(offset))}${drifting}`;
    }
    case "disk":
      return describeDisk(action.value);
    default:
      return isHandAction(action) ? describeHandAction(action) : describeKindAction(action);
  }
}

type ValueOf<Name extends ActionName> = Action<Name>["value"];

const linksText = ({ from, to }: ValueOf<"reset">) =>
  from === undefined && to === undefined ? "every link" : `link ${from ?? "any"} → ${to ?? "any"}`;

function describeLink(link: ValueOf<"link">): string {
  const { latency, loss, duplicate, reorder, blocked, bandwidth } = link;
  const changes: string[] = [];
  if (latency === null) changes.push("no delay");
  else if (latency?.kind === "constant") changes.push(`delay ${formatDuration(latency.ms)}`);
  else if (latency?.kind === "uniform")
    changes.push(`delay ${formatDuration(latency.minMs)} to ${formatDuration(latency.maxMs)}`);
  else if (latency !== undefined) changes.push(`delay ${formatDuration(latency.meanMs)} on average`);
  if (loss !== undefined) changes.push(`loss ${percent(loss)}`);
  if (duplicate !== undefined) changes.push(`duplicates ${percent(duplicate)}`);
  if (reorder !== undefined) changes.push(`reordering ${percent(reorder)}`);
  if (blocked !== undefined) changes.push(blocked ? "blocked" : "open");
  if (bandwidth !== undefined) changes.push(bandwidth === null ? "full speed" : `${bytesText(bandwidth)}/s`);
  return `${linksText(link)}: ${listed(changes)}`;
}

const percent = (share: number) => `${Number((100 * share).toFixed(2))} %`;

function describeRule({ do: what, message, from, to, key, nth, times, by }: ValueOf<"rule">): string {
  const which =
    nth === undefined ? (times === undefined ? "every" : `the first ${times}`) : `message ${nth} of`;
  const text = [what, which, message ?? "message"];
  if (nth !== undefined && times !== undefined) text.push(`(${times} of them)`);
  if (key !== undefined) text.push(`for ${key}`);
  if (from !== undefined) text.push(`from ${from}`);
  if (to !== undefined) text.push(`to ${to}`);
  if (what === "delay") text.push(`by ${formatDuration(by ?? 0)}`);
  return text.join(" ");
}

function describeDisk({ node, slow, full, fail, tear, rot }: ValueOf<"disk">): string {
  const changes: string[] = [];
  if (slow !== undefined) changes.push(slow === 0 ? "as fast as ever" : `${formatDuration(slow)} a flush`);
  if (full !== undefined) changes.push(full ? "full" : "no longer full");
  if (fail !== undefined) changes.push(describeFailure(fail));
  if (tear !== undefined) changes.push(tear ? "tears at the next crash" : "no longer tears");
  if (rot !== undefined) changes.push(`${rot} values rot`);
  return `disk of ${node}: ${listed(changes)}`;
}

const operationLabels = {
  write: ["write", "writes"],
  sync: ["flush", "flushes"],
  rename: ["rename", "renames"],
} as const;

function describeFailure({ operation, nth, lasts }: NonNullable<ValueOf<"disk">["fail"]>): string {
  const [one, several] = operationLabels[operation];
  const which = nth === 1 ? `the next ${one}` : `number ${nth} of the next ${several}`;
  return `${which} fails${lasts === "always" ? ", and all after it" : ""}`;
}

/** Describes the condition for which a `when` waits. */
export function describeCondition(condition: Condition): string {
  if ("event" in condition) {
    const { nth = 1, ...match } = condition.event;
    return `${nth === 1 ? "" : `number ${nth} of `}${describeMatch(match)}`;
  }
  if ("idle" in condition) return "no client operation to be under way";
  if ("calm" in condition) return "the end of the storm";
  return "role" in condition ? describeRole(condition) : describeKindCondition(condition);
}
