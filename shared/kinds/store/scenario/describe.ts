/** Describes the store's actions and conditions, for the player and for messages. */
import { keysOf } from "../strong/operations.ts";
import { listed } from "../../../text/listed.ts";
import { formatDuration, quoted } from "../../../scenario/phrases.ts";
import type { Action, KindAction, KindCondition } from "../../../scenario/schema.ts";
import { transactionOf } from "./requests.ts";
import type { storeLabActions } from "./schema/actions.ts";

export function describeStoreAction(action: KindAction | Action<keyof typeof storeLabActions>): string {
  const { name } = action;
  switch (name) {
    case "transaction":
      return `a transaction on ${listed([...new Set(keysOf(transactionOf(action.value)))])} at ${action.value.node}`;
    case "append": {
      const { value, keys, node } = action.value;
      return `${value === undefined ? "read" : `append ${quoted(value)} to`} ${listed(keys)} at ${node}`;
    }
    case "reduce":
    case "query":
      return `${name === "reduce" ? "call" : "query"} ${action.value.name} at ${action.value.node}`;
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
    case "kill-leader":
    case "pause-leader":
    case "isolate-leader": {
      const lasting = action.value.for === undefined ? "" : ` for ${formatDuration(action.value.for)}`;
      return `${name.replace("-", " the ")}${ofGroup(action.value)}${lasting}`;
    }
    case "compare":
      return `${action.value.node} compares its Merkle trees with ${action.value.with}`;
    case "settings": {
      const { node, ...settings } = action.value;
      const values = Object.entries(settings).map(([name, value]) => `${name} = ${value}`);
      return `start ${node ?? "all nodes"} with ${listed(values)} from now on`;
    }
  }
}

export const ofGroup = ({ group }: { readonly group?: number | undefined }): string =>
  group === undefined ? "" : ` of group ${group}`;

/** The end of the description of a put or a delete. */
export function describeStoreOptions({ if: expected }: Action<"delete">["value"]): string {
  if (expected === undefined) return "";
  if ("read" in expected) return ` if it is unchanged since ${quoted(expected.read)}`;
  if ("version" in expected) return ` if it has version ${expected.version}`;
  return expected.value === null ? " if it has no value" : ` if it is ${quoted(expected.value)}`;
}

export function describeStoreCondition(condition: KindCondition): string {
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
