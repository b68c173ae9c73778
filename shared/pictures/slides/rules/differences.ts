/** Lists the things in which the scenario of a change differs from its lesson, however its `set` is written. */
import { describeAction } from "../../../scenario/describe.ts";
import type { Action, Scenario } from "../../../scenario/schema.ts";
import { canonicalText, isSameJson } from "../../../text/canonical.ts";
import { isFields } from "../../../text/json.ts";

/** The places of the single values that differ, with their new values. A list is one value. */
function changedFields(before: unknown, after: unknown, place: readonly string[] = []): [string, unknown][] {
  if (isSameJson(before, after)) return [];
  const [old, now] = [before ?? {}, after ?? {}];
  if (!isFields(old) || !isFields(now)) return [[place.join("."), after]];
  return Object.keys({ ...old, ...now }).flatMap((name) =>
    changedFields(old[name], now[name], [...place, name]),
  );
}

const settingsOf = ({ cluster, network, load, storm, planned, rarePaths }: Scenario) => ({
  cluster,
  network,
  load,
  storm,
  planned,
  rarePaths,
});

interface Deed {
  readonly action: Action;
  readonly manner: object;
}

/** A note does nothing. */
const deedsOf = ({ steps }: Scenario): Deed[] =>
  steps.flatMap(({ do: actions, repeat, background }) =>
    actions.flatMap((action) => (action.name === "note" ? [] : { action, manner: { repeat, background } })),
  );

interface Edit {
  readonly removed: Deed[];
  readonly added: Deed[];
}

/** The stretches between the longest run of actions that both have in the same order. */
function editsOf(before: readonly Deed[], after: readonly Deed[]): Edit[] {
  const [old, now] = [before.map(canonicalText), after.map(canonicalText)];
  const common = Array.from({ length: old.length + 1 }, () => new Uint16Array(now.length + 1));
  for (let i = old.length - 1; i >= 0; i--)
    for (let j = now.length - 1; j >= 0; j--)
      common[i]![j] =
        old[i] === now[j] ? common[i + 1]![j + 1]! + 1 : Math.max(common[i + 1]![j]!, common[i]![j + 1]!);
  const edits: Edit[] = [{ removed: [], added: [] }];
  for (let [i, j] = [0, 0]; i < old.length || j < now.length;) {
    if (old[i] === now[j]) {
      edits.push({ removed: [], added: [] });
      [i, j] = [i + 1, j + 1];
    } else if (j === now.length || (i < old.length && common[i + 1]![j]! >= common[i]![j + 1]!))
      edits.at(-1)!.removed.push(before[i++]!);
    else edits.at(-1)!.added.push(after[j++]!);
  }
  return edits;
}

/** More or fewer requests of one sort at one node are one thing: "three writes instead of one". */
function describeDeed({ action }: Deed): string {
  if (action.name === "put" || action.name === "get" || action.name === "delete")
    return `${action.name} at ${action.value.node}`;
  // So is the same fault at several nodes: "all disks tear".
  const { node } = isFields(action.value) ? (action.value as { node?: unknown }) : {};
  const words = describeAction(action).split(/([^\w-])/);
  return words.map((word) => (word === node ? "a node" : word)).join("");
}

/** A rule that drops is another action than one that delays. */
const sortOf = ({ action }: Deed): string =>
  action.name === "rule" ? `rule ${action.value.do}` : action.name;

/** The same new value in the same field of several actions is one thing: "all broadcasts are causal". */
function describeReplacement(old: Deed, now: Deed): string[] {
  if (sortOf(old) !== sortOf(now)) return [`${describeDeed(now)} instead of ${describeDeed(old)}`];
  return [...changedFields(old.action.value, now.action.value), ...changedFields(old.manner, now.manner)].map(
    ([place, value]) => `${place || now.action.name}: ${JSON.stringify(value ?? null)}`,
  );
}

/** An action that has moved is removed in one place and added in another, under the same words. */
function describeEdit({ removed, added }: Edit): string[] {
  const rest = [...added];
  const things = removed.flatMap((old) => {
    const like = rest.findIndex((deed) => sortOf(deed) === sortOf(old));
    const place = like < 0 && removed.length === 1 && added.length === 1 ? 0 : like;
    return place < 0 ? describeDeed(old) : describeReplacement(old, rest.splice(place, 1)[0]!);
  });
  return [...things, ...rest.map(describeDeed)];
}

/** A few words for each setting and each action that differs. Waiting is not among them. */
export function differencesOf(lesson: Scenario, change: Scenario): string[] {
  const edits = editsOf(deedsOf(lesson), deedsOf(change));
  // An algorithm's links must be declared lossy or unordered before a rule may lose or reorder a message.
  const hasRule = edits.some(({ added }) => added.some(({ action }) => action.name === "rule"));
  const settings = changedFields(settingsOf(lesson), settingsOf(change))
    .map(([place]) => place)
    .filter((place) => !(hasRule && place === "cluster.settings.links"));
  return [...new Set([...settings, ...edits.flatMap(describeEdit)])];
}
