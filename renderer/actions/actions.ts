/**
 * The actions on a node, a link, a zone or the network. Each is declared once. The keys, the palette, the lab bar and the
 * context menus of the map and the timeline use these declarations.
 */
import type { CommandName, CommandParams, LabState } from "../../shared/contract/contract.ts";
import { refusalIn } from "../../shared/contract/needs.ts";
import { type LinkSettings, type NodeStatus, restingLink } from "../../shared/contract/state.ts";
import type { MenuCall } from "../../shared/faults/row.ts";
import { type FaultCommand, faultMenus } from "../../shared/faults/table.ts";
import { isImpaired, pairName } from "../base/nodes.ts";
import { kindWith } from "../base/kind-views.ts";

type CallOf<Name extends CommandName> = { readonly command: Name; readonly params: CommandParams<Name> };
type Acts =
  | FaultCommand
  | "faults.end"
  | Exclude<Extract<CommandName, `${"raft" | "hand" | "zone"}.${string}`>, "hand.steps" | "hand.continue">;
export type Call = { [Name in Acts]: CallOf<Name> }[Acts];

export type Target =
  | { readonly kind: "node"; readonly node: string }
  | { readonly kind: "link"; readonly from: string; readonly to: string }
  | { readonly kind: "zone"; readonly zone: string }
  | { readonly kind: "network" };

export interface Action {
  readonly id: string;
  /** The title in the palette and the lab bar. It must name the target. */
  readonly title: string;
  /** The title in a menu of the target. */
  readonly label: string;
  /** One word for a button, where the label is longer. */
  readonly verb?: string;
  /** The group in a context menu. An action with null is only in the lab bar and the palette. */
  readonly group: "run" | "network" | "clock" | "end" | null;
  readonly keys?: string;
  /** More words by which the palette finds the action. */
  readonly keywords?: string;
  readonly isDanger?: boolean;
  /** True when it causes no fault: it ends one, or adds a node. */
  readonly isHarmless?: boolean;
  /** The question before an action that cannot be undone. */
  readonly ask?: { readonly title: string; readonly text: string; readonly confirm: string };
  /**
   * A sentence that says why the action is not possible now. Menus then leave it out, and its key shows the sentence.
   */
  readonly problem: string | null;
  /** Present when the problem is that a joined cluster refuses the action. Menus then show it with that sentence. */
  readonly refusal?: string;
  readonly calls: readonly Call[];
}

export const isResume = ({ calls }: Action): boolean =>
  calls[0]?.command === "node.resume" || calls[0]?.command === "zone.resume";

/** The part of the lab's state that decides which actions are possible. */
export interface Lab extends Pick<LabState, "nodes" | "links" | "isSimulated" | "joined"> {
  readonly cluster?: LabState["cluster"];
  readonly partition?: LabState["partition"];
  /** The nodes whose wall clocks are wrong. */
  readonly wrongClocks?: readonly string[];
  /** Why no action is possible at the step that is shown. */
  readonly choiceProblem?: string | null;
}

const kindOf = ({ cluster }: Lab) => kindWith(cluster?.features ?? []);

/** Why a joined cluster refuses one of the calls, on one of the nodes that it acts on; or why a past step refuses all. */
export function refusalOfCalls(lab: Lab, calls: readonly Call[]): string | null {
  if (lab.joined === undefined) return lab.choiceProblem ?? null;
  const refusals = calls.flatMap((call) =>
    nodesOf(call).flatMap((node) => refusalIn(lab, call.command, node) ?? []),
  );
  return refusals[0] ?? null;
}

/** A link's faults are made by its sender. */
function nodesOf({ params }: Call): readonly (string | undefined)[] {
  if ("links" in params) return params.links.map(({ from }) => from);
  return ["from" in params ? params.from : "node" in params ? params.node : undefined];
}

/** A refusal comes before any other problem, because it does not go away by itself. */
export function withRefusal<Each extends Pick<Action, "problem" | "calls">>(action: Each, lab: Lab): Each {
  const refusal = refusalOfCalls(lab, action.calls);
  return refusal === null ? action : { ...action, problem: refusal, refusal };
}

export const actionsFor = (target: Target, lab: Lab): readonly Action[] =>
  declaredFor(target, lab).map((action) => withRefusal(action, lab));

function declaredFor(target: Target, lab: Lab): readonly Action[] {
  switch (target.kind) {
    case "node":
      return [...nodeActions(target.node, lab), ...clockActions(target.node, lab)];
    case "link":
      return linkActions(target.from, target.to, lab);
    case "zone":
      return zoneActions(target.zone, lab);
    case "network":
      return networkActions(lab);
  }
}

/** States in which the node has a process. A process that hangs while it stops can still be killed. */
const withProcess = new Set<NodeStatus>(["starting", "running", "paused", "stopping"]);

export type Link = Pick<LabState["links"][number], "from" | "to">;

/** Changes several links as one action, so that one undo takes it back. */
export const setAll = (links: readonly Link[], settings: Partial<LinkSettings>): Call => ({
  command: "links.set",
  params: { links: links.map(({ from, to }) => ({ from, to })), settings },
});

/** The actions that the table of faults declares for one target. */
function tableActions(
  lab: Lab,
  prefix: "fault" | "network",
  callOf: (menu: (typeof faultMenus)[number]) => MenuCall | undefined,
): Action[] {
  return faultMenus.flatMap((menu): Action | [] => {
    const call = callOf(menu);
    if (call === undefined) return [];
    const { name, keys, keywords, command, onlyServersHave } = menu;
    const isPossible = onlyServersHave === undefined || kindOf(lab).streams !== undefined;
    return {
      id: `${prefix}.${name}`,
      title: call.title,
      label: call.label,
      group: "network",
      ...(prefix === "fault" && keys !== undefined && { keys }),
      keywords,
      problem: isPossible ? null : `Only real servers have ${onlyServersHave}.`,
      calls: [{ command, params: call.params } as Call],
    };
  });
}

const linksAround = (node: string, { links }: Lab) =>
  links.filter(({ from, to }) => from === node || to === node);

/** Cuts a node off, and changes no other link. It becomes one more side of a partition that consists of sides. */
function isolation(node: string, lab: Lab): Call {
  const { partition } = lab;
  const links = linksAround(node, lab);
  if (partition == null || links.length === 0)
    return { command: "partition.make", params: { kind: "isolate", node } };
  const rest = partition.groups.map((group) => group.filter((other) => other !== node));
  const groups = [...rest.filter((group) => group.length > 0), [node]];
  const wanted = new Set([...partition.cut, ...links.map(({ from, to }) => pairName(from, to))]);
  const isApart = ({ from, to }: Link) => !groups.some((group) => group.includes(from) && group.includes(to));
  const hasSides =
    groups.flat().toSorted().join() ===
      lab.nodes
        .map(({ id }) => id)
        .toSorted()
        .join() && lab.links.every((link) => isApart(link) === wanted.has(pairName(link.from, link.to)));
  return hasSides
    ? { command: "partition.make", params: { kind: "custom", groups } }
    : setAll(links, { blocked: true });
}

function nodeActions(node: string, lab: Lab): readonly Action[] {
  const status = lab.nodes.find(({ id }) => id === node)?.status ?? "running";
  const hasProcess = withProcess.has(status);
  const isAlone = lab.nodes.length < 2 ? `${node} is the only node.` : null;
  const links = linksAround(node, lab);
  const cut = links.filter(({ settings }) => settings.blocked);
  const isPaused = status === "paused";
  const begin = hasProcess ? "Restart" : "Start";
  const notRunning = `${node} is not running. R starts it again.`;
  return [
    {
      id: "node.kill",
      title: `Kill ${node}`,
      label: lab.isSimulated ? "Kill" : "Kill (SIGKILL)",
      verb: "Kill",
      group: "run",
      keys: "K",
      keywords: "sigkill crash",
      isDanger: true,
      problem: hasProcess ? null : notRunning,
      calls: [{ command: "node.kill", params: { node } }],
    },
    {
      id: "node.pause",
      title: `${isPaused ? "Resume" : "Pause"} ${node}`,
      label: isPaused ? "Resume" : "Pause",
      group: "run",
      keys: "P",
      keywords: "sigstop sigcont freeze resume",
      isHarmless: isPaused,
      problem: isPaused || status === "running" ? null : `${node} is ${status}, so it cannot be paused.`,
      calls: [{ command: isPaused ? "node.resume" : "node.pause", params: { node } }],
    },
    {
      id: "node.stop",
      title: `Stop ${node} gracefully`,
      label: "Stop gracefully",
      group: "run",
      keywords: "sigterm leave shut down",
      problem: status === "running" ? null : notRunning,
      calls: [{ command: "node.stop", params: { node } }],
    },
    {
      id: "node.restart",
      title: `${begin} ${node}`,
      label: begin,
      group: "run",
      keys: "R",
      keywords: "start again restart",
      isHarmless: !hasProcess,
      problem: status === "starting" ? `${node} is starting already.` : null,
      calls: [{ command: "node.restart", params: { node, clock: "keep" } }],
    },
    {
      id: "node.restart-without-clock",
      title: `${begin} ${node} without its clock…`,
      label: `${begin} without its clock…`,
      group: "run",
      keywords: "lose vector clock restart",
      ask: {
        title: `${begin} ${node} without its clock?`,
        text: "The node's clock is deleted, and starts again at 1. Its data stays. This cannot be undone.",
        confirm: `${begin} without the clock`,
      },
      problem: status === "starting" ? `${node} is starting already.` : null,
      calls: [{ command: "node.restart", params: { node, clock: "lose" } }],
    },
    {
      id: "fault.cut",
      title: `Isolate ${node}`,
      label: "Isolate from all others",
      verb: "Isolate",
      group: "network",
      keys: "X",
      keywords: "partition cut off block",
      problem: isAlone ?? (cut.length === links.length ? `${node} is already cut off.` : null),
      calls: [isolation(node, lab)],
    },
    {
      id: "node.reconnect",
      title: `Reconnect ${node}`,
      label: "Reconnect to all others",
      verb: "Reconnect",
      group: "network",
      keywords: "heal unblock mend links",
      isHarmless: true,
      problem: cut.length > 0 ? null : `No link of ${node} is blocked.`,
      calls: cut.length === 0 ? [] : [setAll(cut, { blocked: false })],
    },
    ...tableActions(lab, "fault", (menu) => menu.node(node)),
    {
      id: "partition.bridge",
      title: `Leave ${node} as the only bridge`,
      label: "Leave as the only bridge",
      group: null,
      keywords: "partition cut",
      problem: isAlone,
      calls: [{ command: "partition.make", params: { kind: "bridge", node } }],
    },
    {
      id: "partition.one-way",
      title: `Block outgoing traffic of ${node}`,
      label: "Block outgoing traffic",
      group: null,
      keywords: "partition one-way cut let nothing out",
      problem: isAlone,
      calls: [{ command: "partition.make", params: { kind: "one-way", node } }],
    },
    {
      id: "node.wipe",
      title: `Wipe the disk of ${node}…`,
      label: "Wipe its disk…",
      group: "end",
      keywords: "delete data",
      isDanger: true,
      problem: null,
      ask: {
        title: `Wipe the disk of ${node}?`,
        text: `${hasProcess ? `${node} is killed first. ` : ""}${kindOf(lab).wiping ?? "Its data, its log and its clock are deleted"}. This cannot be undone; the other nodes keep their replicas.`,
        confirm: "Wipe the disk",
      },
      calls: [
        ...(hasProcess ? [{ command: "node.kill", params: { node } } as const] : []),
        { command: "node.wipe", params: { node } },
      ],
    },
    {
      id: "node.remove",
      title: `Remove ${node} from the cluster…`,
      label: "Remove from the cluster…",
      group: "end",
      keywords: "leave evict delete",
      isDanger: true,
      problem: isAlone,
      ask: {
        title: `Remove ${node} from the cluster?`,
        text:
          status === "running"
            ? `${node} leaves gracefully and transfers its keys to their new owners. If that fails, it is not removed. To bring it back, add a new node.`
            : `${node} is not running and cannot transfer its keys, so it is evicted. Data that only it has, such as node-local tables, is lost. To replace it, add a new node.`,
        confirm: "Remove the node",
      },
      calls: [{ command: "node.remove", params: { node } }],
    },
  ];
}

const clockOffsets = {
  "1 hour ahead": 3_600_000,
  "1 minute ahead": 60_000,
  "5 seconds ahead": 5_000,
  "5 seconds behind": -5_000,
  "1 minute behind": -60_000,
  "1 hour behind": -3_600_000,
  right: 0,
};

export const clockActions = (node: string, { wrongClocks }: Lab): readonly Action[] =>
  Object.entries(clockOffsets).map(([how, offset]) => ({
    id: `clock.${how.replaceAll(" ", "-")}`,
    title: `Set the wall clock of ${node} ${how}`,
    label: offset === 0 ? "Reset the clock" : how,
    group: "clock",
    keywords: "skew",
    problem:
      offset === 0 && wrongClocks?.includes(node) === false ? `The wall clock of ${node} is correct.` : null,
    calls: [{ command: "node.clock", params: { node, offset } }],
  }));

export const unimpaired = { latency: null, loss: 0, duplicate: 0, reorder: 0, bandwidth: null } as const;

const isOpen = "The link is not blocked.";

function linkActions(a: string, b: string, lab: Lab): readonly Action[] {
  const way = (from: string, to: string): LinkSettings =>
    lab.links.find((link) => link.from === from && link.to === to)?.settings ?? restingLink;
  const [there, back] = [way(a, b), way(b, a)];
  const link = `${a} – ${b}`;
  const bothWays = [
    { from: a, to: b },
    { from: b, to: a },
  ];
  const oneWay = (from: string, to: string, { blocked }: LinkSettings): Action => ({
    id: `link.cut.${from}.${to}`,
    title: `Block only ${from} to ${to}`,
    label: `Block only ${from} to ${to}`,
    group: "network",
    problem: blocked ? `${from} to ${to} is already blocked.` : null,
    calls: [setAll([{ from, to }], { blocked: true })],
  });
  return [
    {
      id: "fault.cut",
      title: `Block ${link}`,
      label: "Block both ways",
      group: "network",
      keys: "X",
      keywords: "partition cut",
      problem: there.blocked && back.blocked ? `${link} is already blocked.` : null,
      calls: [setAll(bothWays, { blocked: true })],
    },
    {
      id: "link.reconnect",
      title: `Reconnect ${link}`,
      label: "Reconnect",
      group: "network",
      keywords: "heal unblock mend",
      isHarmless: true,
      problem: there.blocked || back.blocked ? null : isOpen,
      calls: [setAll(bothWays, { blocked: false })],
    },
    oneWay(a, b, there),
    oneWay(b, a, back),
    ...tableActions(lab, "fault", (menu) => menu.link?.(a, b)),
    {
      id: "link.rest",
      title: `End latency and loss of ${link}`,
      label: kindOf(lab).streams
        ? "End its delay and other faults"
        : "End latency, loss, duplication and reordering",
      group: "network",
      keywords: "mend reset",
      isHarmless: true,
      problem: isImpaired(there) || isImpaired(back) ? null : "The link is neither slow nor lossy.",
      calls: [setAll(bothWays, unimpaired)],
    },
  ];
}

/** The zones that have a node, in the order of their first nodes. */
export const zonesOfLab = (lab: Pick<Lab, "nodes"> | null): string[] => [
  ...new Set(lab?.nodes.flatMap(({ zone }) => zone ?? [])),
];

function zoneActions(zone: string, { nodes, links }: Lab): readonly Action[] {
  const own = nodes.filter((node) => node.zone === zone);
  const has = (...statuses: NodeStatus[]) => own.some(({ status }) => statuses.includes(status));
  const isOwn = (node: string) => own.some(({ id }) => id === node);
  const across = links.filter(({ from, to }) => isOwn(from) !== isOwn(to));
  const hasProcess = has(...withProcess);
  const isPaused = has("paused") && !has("running");
  const notRunning = `No node of ${zone} is running.`;
  const named = (verb: string) => ({ title: `${verb} zone ${zone}`, label: `${verb} all its nodes`, verb });
  return [
    {
      id: "zone.kill",
      ...named("Kill"),
      group: "run",
      keywords: "crash outage datacenter",
      isDanger: true,
      problem: hasProcess ? null : notRunning,
      calls: [{ command: "zone.kill", params: { zone } }],
    },
    {
      id: "zone.pause",
      ...named(isPaused ? "Resume" : "Pause"),
      group: "run",
      keywords: "freeze resume datacenter",
      isHarmless: isPaused,
      problem: has("running", "paused") ? null : notRunning,
      calls: [{ command: isPaused ? "zone.resume" : "zone.pause", params: { zone } }],
    },
    {
      id: "zone.restart",
      ...named(hasProcess ? "Restart" : "Start"),
      group: "run",
      keywords: "start again restart datacenter",
      isHarmless: !hasProcess,
      problem: has("starting") ? `A node of ${zone} is starting already.` : null,
      calls: [{ command: "zone.restart", params: { zone } }],
    },
    {
      id: "zone.isolate",
      title: `Cut off zone ${zone}`,
      label: "Cut off from the other zones",
      group: "network",
      keywords: "partition isolate outage datacenter",
      problem:
        across.length === 0
          ? `${zone} is the only zone.`
          : across.every(({ settings }) => settings.blocked)
            ? `${zone} is already cut off.`
            : null,
      calls: [{ command: "zone.isolate", params: { zone } }],
    },
    {
      id: "zone.add",
      title: `Add a node in zone ${zone}`,
      label: "Add a node to it",
      group: "end",
      keywords: "join grow",
      isHarmless: true,
      problem: null,
      calls: [{ command: "node.add", params: { zone } }],
    },
  ];
}

function networkActions(lab: Lab): readonly Action[] {
  const { nodes } = lab;
  const needs = (count: number) => (nodes.length >= count ? null : `This needs ${count} nodes or more.`);
  return [
    {
      id: "node.add",
      title: "Add a node",
      label: "Add a node",
      group: "run",
      keywords: "join grow",
      isHarmless: true,
      problem: null,
      calls: [{ command: "node.add", params: {} }],
    },
    {
      id: "partition.halves",
      title: "Partition the network into halves",
      label: "Partition into halves",
      group: "network",
      keywords: "cut split brain",
      problem: needs(2),
      calls: [{ command: "partition.make", params: { kind: "halves" } }],
    },
    {
      id: "partition.majorities-ring",
      title: "Partition into overlapping majorities",
      label: "Partition into overlapping majorities",
      group: "network",
      keywords: "cut ring so that each node sees another majority",
      problem: needs(4),
      calls: [{ command: "partition.make", params: { kind: "majorities-ring" } }],
    },
    ...tableActions(lab, "network", (menu) => menu.network),
    ...healActions(lab),
  ];
}

function healActions({ links }: Lab): readonly Action[] {
  const isCut = links.some(({ settings }) => settings.blocked);
  const isSlow = links.some(({ settings }) => isImpaired(settings));
  const heal: Call = { command: "partition.heal", params: isSlow ? { all: true } : {} };
  return [
    {
      id: "fault.heal",
      title: "Heal the network",
      label: "Heal the network",
      group: "network",
      keys: "H",
      keywords: "unblock mend reconnect",
      isHarmless: true,
      problem: isCut || isSlow ? null : "No link is blocked, slow or lossy.",
      calls: [heal],
    },
    {
      id: "partition.heal-cuts",
      title: "Reconnect blocked links, keep latency and loss",
      label: "Reconnect blocked links, keep latency and loss",
      group: null,
      keywords: "unblock mend cut",
      isHarmless: true,
      problem: isCut ? null : "No link is blocked.",
      calls: [{ command: "partition.heal", params: {} }],
    },
    {
      id: "faults.end",
      title: "End all faults",
      label: "End all faults",
      group: "network",
      keywords: "heal everything restore recover start resume nodes disks clocks",
      isHarmless: true,
      problem: null,
      calls: [{ command: "faults.end", params: {} }],
    },
  ];
}
