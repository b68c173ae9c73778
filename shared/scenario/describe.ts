/** Describes steps, actions and conditions, for the player and for messages. */
import type { TimeMs } from "../ids.ts";
import { listed } from "../text/listed.ts";
import { describeMatch } from "./expectations/describe-match.ts";
import type { Action, Condition, Step } from "./schema.ts";
import type { StrongCallName } from "./store/schema/actions.ts";
import { transactionOf } from "./store/transactions.ts";
import { keysOf } from "../store/strong/operations.ts";

/** Most actions in the text of a step. */
const actsMax = 3;
const textMax = 60;

const quoted = (text: string) => `"${text.length > textMax ? `${text.slice(0, textMax - 1)}…` : text}"`;

/** Describes the actions of a step: "A tells B "m1", then kill A". */
export function describeStep({ do: actions, repeat }: Step): string {
  const shown = actions.slice(0, actsMax).map(describeAction);
  const more = actions.length - shown.length;
  const all = `${shown.join(", then ")}${more > 0 ? `, and ${more} more` : ""}`;
  return repeat === undefined || repeat.times === 1 ? all : `${repeat.times} times: ${all}`;
}

/** 250 ms, 5 s, 24 h. */
export function formatDuration(ms: TimeMs): string {
  const [amount, unit] =
    ms >= 3_600_000 ? [ms / 3_600_000, "h"] : ms >= 1_000 ? [ms / 1_000, "s"] : [ms, "ms"];
  return `${Number(amount.toFixed(3))} ${unit}`;
}

/** Describes one action: "put "v" under k at A". */
export function describeAction(action: Action): string {
  const { name } = action;
  switch (name) {
    case "put": {
      const { node, key, value } = action.value;
      return `put ${quoted(value)} under ${key} at ${node}${describeIf(action.value.if)}`;
    }
    case "get":
      return `get ${action.value.key} at ${action.value.node}`;
    case "delete":
      return `delete ${action.value.key} at ${action.value.node}${describeIf(action.value.if)}`;
    case "transaction":
      return `a transaction on ${listed([...new Set(keysOf(transactionOf(action.value)))])} at ${action.value.node}`;
    case "append":
      return `append ${quoted(action.value.value)} to ${listed(action.value.keys)} at ${action.value.node}`;
    case "transfer":
      return `make ${action.value.to} the leader${ofGroup(action.value)}`;
    case "voters": {
      const { nodes } = action.value;
      return `${nodes === null ? "let the cluster choose" : `make ${listed(nodes)}`} the voters${ofGroup(action.value)}`;
    }
    case "campaign":
      return `the election timer${ofGroup(action.value)} runs out at ${action.value.node}`;
    case "cluster-snapshot":
      return `ask ${action.value.node} for a cluster snapshot`;
    case "recover":
      return `recover the Raft groups from ${action.value.node}`;
    case "call":
      return `ask ${action.value.node} for ${action.value.request.kind}`;
    case "fill":
      return `write ${action.value.keys} keys at ${action.value.node}`;
    case "get-all":
      return `read ${action.value.keys} keys at ${action.value.node}`;
    case "mint":
      return `a new number from ${action.value.node}`;
    case "local":
      return `${action.value.node} does ${quoted(action.value.text)}`;
    case "tell":
      return `${action.value.node} tells ${action.value.to} ${quoted(action.value.text)}`;
    case "broadcast": {
      const { node, text, order } = action.value;
      return `${node} broadcasts ${quoted(text)}${order === "unordered" ? "" : ` in ${order} order`}`;
    }
    case "note":
      return action.value;
    case "snapshot":
      return `snapshot ${quoted(action.value)}`;
    default:
      return describeFault(action);
  }
}

export const ofGroup = ({ group }: { readonly group?: number | undefined }): string =>
  group === undefined ? "" : ` of group ${group}`;

function describeIf(expected: Extract<Action, { readonly name: "put" }>["value"]["if"]): string {
  if (expected === undefined) return "";
  if ("read" in expected) return ` if it is unchanged since ${quoted(expected.read)}`;
  if ("version" in expected) return ` if it has version ${expected.version}`;
  return expected.value === null ? " if it has no value" : ` if it is ${quoted(expected.value)}`;
}

type CallName =
  | StrongCallName
  | "put"
  | "get"
  | "delete"
  | "call"
  | "fill"
  | "get-all"
  | "mint"
  | "local"
  | "tell"
  | "broadcast"
  | "note"
  | "snapshot";
type Fault = Exclude<Action, { readonly name: CallName }>;

function describeFault(action: Fault): string {
  const { name } = action;
  switch (name) {
    case "kill":
    case "pause":
    case "resume":
    case "stop":
    case "add":
    case "remove":
    case "isolate":
      return `${name} ${action.value}`;
    case "kill-leader":
    case "pause-leader":
    case "isolate-leader": {
      const lasting = action.value.for === undefined ? "" : ` for ${formatDuration(action.value.for)}`;
      return `${name.replace("-", " the ")}${ofGroup(action.value)}${lasting}`;
    }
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
    case "compare":
      return `${action.value.node} compares its Merkle trees with ${action.value.with}`;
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
    case "rule":
      return describeRule(action.value);
    case "clock": {
      const { node, offset, drift } = action.value;
      const drifting = drift === 0 ? "" : `, drifting by ${drift} ppm`;
      return `set the clock of ${node} ${offset < 0 ? "back" : "forward"} by ${formatDuration(Math.abs(offset))}${drifting}`;
    }
    case "disk":
      return describeDisk(action.value);
    case "settings": {
      const { node, ...settings } = action.value;
      const values = Object.entries(settings).map(([name, value]) => `${name} = ${value}`);
      return `start ${node ?? "all nodes"} with ${listed(values)} from now on`;
    }
  }
}

type ValueOf<Name extends Fault["name"]> = Extract<Fault, { readonly name: Name }>["value"];

function describeLink({ from, to, latency, loss, duplicate, reorder, blocked }: ValueOf<"link">): string {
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
  const where =
    from === undefined && to === undefined ? "every link" : `link ${from ?? "any"} → ${to ?? "any"}`;
  return `${where}: ${listed(changes)}`;
}

const percent = (share: number) => `${Number((100 * share).toFixed(2))} %`;

function describeRule({ do: what, message, from, to, key, nth, times, by }: ValueOf<"rule">): string {
  const which =
    nth === undefined ? (times === undefined ? "every" : `the first ${times}`) : `message ${nth} of`;
  const words = [what, which, message ?? "message"];
  if (nth !== undefined && times !== undefined) words.push(`(${times} of them)`);
  if (key !== undefined) words.push(`for ${key}`);
  if (from !== undefined) words.push(`from ${from}`);
  if (to !== undefined) words.push(`to ${to}`);
  if (what === "delay") words.push(`by ${formatDuration(by ?? 0)}`);
  return words.join(" ");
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
  if ("caught-up" in condition) return "every running node to have the whole Raft log";
  if ("leader" in condition) {
    const who = condition.leader === true ? "a node" : [condition.leader].flat().join(" or ");
    return `${who} to be the leader${ofGroup(condition)}`;
  }
  const { settled } = condition;
  return settled === true
    ? "every running node to see exactly the running nodes alive"
    : `every running node to see exactly ${listed(settled)} alive`;
}
