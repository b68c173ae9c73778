/**
 * What can be done to a cluster of programs or real servers: send a request, and start all nodes again. Each is
 * declared once here, for the lab's bar, the node's inspector and menu, and the palette.
 */
import type { LabState } from "../../shared/contract/contract.ts";
import { capitalised, messageOf } from "../../shared/text/phrases.ts";
import { showFailure, startAgreed } from "../base/allow-code.ts";
import type { WindowCommand } from "../base/commands.ts";
import { liveKind, type Request } from "../base/kind-views.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import type { MenuEntry, MenuItem } from "../base/ui/menu.tsx";
import { formatRequest } from "../../shared/trace/clients/operation-words.ts";

export interface Answer {
  readonly isOk: boolean;
  readonly text: string;
}

const answerLettersMax = 300;

const titles: Readonly<Record<string, string>> = { cas: "CAS", txn: "Transact" };
export const titleOf = (kind: string): string => titles[kind] ?? capitalised(kind);

export const requestKinds = (lab: LabState | null = labStore.getState().lab): readonly string[] =>
  liveKind({ lab }).hosting?.requestsOf(lab) ?? [];

/** The kinds that have a button. */
export function usualKinds(lab: LabState | null): readonly string[] {
  const all = requestKinds(lab);
  return liveKind({ lab }).hosting?.usualOf?.(all) ?? all;
}

/** Why the node cannot take a request now; null when it can. */
export function problemOf(node: string): string | null {
  const { lab } = labStore.getState();
  const status = lab?.nodes.find(({ id }) => id === node)?.status ?? "not in the cluster";
  if (status === "running") return null;
  if (status === "starting") return `${node} ${liveKind().hosting?.notReady} yet.`;
  return `${node} is ${status === "failed" ? "down" : status}: ${status === "paused" ? "resume" : "restart"} it first.`;
}

function shortJson(value: unknown): string {
  const text = JSON.stringify(value);
  if (text.length <= answerLettersMax) return text;
  const count = Array.isArray(value) ? ` (${value.length} values)` : "";
  return `${text.slice(0, answerLettersMax / 2)} … ${text.slice(-answerLettersMax / 2)}${count}`;
}

/** Values stay JSON, as they were typed. Several fields are shown whole, unless they are a key and its value. */
function requestText({ kind: f, ...fields }: Request): string {
  const { key, value, ...others } = fields;
  const values = Object.values(fields);
  const request =
    typeof key === "string" && Object.keys(others).length === 0
      ? { f, key, input: value }
      : { f, input: values.length > 1 ? fields : values[0] };
  return formatRequest<unknown>(request, { key: String, value: shortJson, isCompact: true });
}

/** Whoever sends a request wants to see what comes of it, so the timeline returns to the present. */
export async function ask(node: string, request: Request): Promise<Answer> {
  const { connection, follow, mark, select, selection } = labStore.getState();
  if (selection?.kind === "event") select(null);
  mark([]);
  follow(true);
  labStore.setState({ subject: null });
  try {
    const { result, sent = request } = await connection!.call("node.call", { node, request });
    const answer = result === null ? (request.kind === "get" ? "nothing" : "ok") : shortJson(result);
    return { isOk: true, text: `${node} responded to ${requestText(sent as Request)}: ${answer}` };
  } catch (error) {
    return { isOk: false, text: `${capitalised(request.kind)} at ${node} failed: ${messageOf(error)}` };
  }
}

/** Sends the next request of this kind, and shows the answer. */
export async function sendNext(node: string, kind: string): Promise<void> {
  const { isOk, text } = await ask(node, { kind });
  showToast({ level: isOk ? "info" : "warning", text });
}

/** The nodes of one cluster may take different requests. */
export function requestProblemOf(node: string, kind: string): string | null {
  const { lab } = labStore.getState();
  const isTaken = liveKind({ lab }).hosting?.requestsOf(lab, node).includes(kind) ?? true;
  return isTaken ? problemOf(node) : `${node} does not accept the request “${kind}”.`;
}

export const requestItem = (node: string, kind: string): Omit<MenuItem, "label"> => ({
  problem: requestProblemOf(node, kind),
  run: () => void sendNext(node, kind),
});

/** For the menu of a node. */
export function requestMenu(node: string, requests: readonly string[]): MenuEntry[] {
  const entries = requests.map((kind) => ({ label: titleOf(kind), ...requestItem(node, kind) }));
  return entries.length === 0 ? [] : ["separator", ...entries, "separator"];
}

/** For the palette: "Broadcast at n1". */
export const requestCommandsOf = (node: string, requests: readonly string[]): WindowCommand[] =>
  requests.map((kind) => ({
    id: `node.request.${kind}.${node}`,
    title: `${titleOf(kind)} at ${node}`,
    group: "Cluster",
    keywords: "request send client workload",
    live: true,
    refusal: () => problemOf(node),
    run: () => sendNext(node, kind),
  }));

/** What the first node that has failed said; null when none has. */
export const failureIn = (lab: LabState | null): string | null =>
  lab?.nodes.find(({ status }) => status === "failed")?.error ?? null;

/** New processes read the program or the system file anew, so this follows an edit. The settings and the load stay. */
async function startAgain(): Promise<void> {
  const { lab, showPresent } = labStore.getState();
  const { cluster, nodes, load } = lab!;
  const params = {
    kind: cluster.kind!,
    settings: cluster.settings,
    nodes: nodes.map(({ id }) => id),
    load: load.running ? load.opsPerSecond : 0,
    loadTo: load.to,
  };
  const started =
    liveKind().hosting?.again?.start(lab!, params) ?? startAgreed("cluster.new", params, undefined);
  if ((await started.catch(showFailure)) === true) showPresent();
}

export const hostingCommands: readonly WindowCommand[] = [
  {
    id: "cluster.again",
    title: (state) => liveKind(state).hosting?.again?.title ?? "Start the program again",
    group: "Cluster",
    keys: ["Shift+R"],
    keywords: "restart reload edit changed all nodes",
    needs: ["foreign"],
    live: true,
    run: startAgain,
  },
];
