/** Gives each process of a trace a lane, with a short name. */
import type { Problems } from "../problems.ts";
import { nodesMax } from "../settle.ts";
import { type ProcessAttribute, marks, mayBeSame, type Process } from "./processes.ts";
import { isReceiving, isSending, type SpanNode } from "./tree.ts";

/** Whether a span runs in the process of its parent, as far as the file tells. A call may go to any replica. */
export const staysInProcess = (node: SpanNode): node is SpanNode & { parent: SpanNode } =>
  node.parent !== null &&
  mayBeSame(node.identity, node.parent.identity) &&
  !(isReceiving(node) && (isSending(node.parent) || node.identity !== node.parent.identity));

/** Sets the lane of each span. Returns the lanes that several processes have to share. */
export function assignLanes(nodes: readonly SpanNode[], problems: Problems): Set<string> {
  const groups = Map.groupBy(nodes, processFinder(nodes));
  const busiestFirst = [...groups.keys()].sort((a, b) => groups.get(b)!.length - groups.get(a)!.length);
  const services = [...Map.groupBy(busiestFirst, ({ service }) => service)];
  const taken = new Set<string>();
  const crowded = new Set<string>();
  const addLane = (wanted: string, processes: readonly Process[]) => {
    let name = wanted;
    for (let count = 2; taken.has(name); count++) name = `${wanted}-${count}`;
    taken.add(name);
    for (const process of processes) for (const node of groups.get(process)!) node.lane = name;
    if (processes.length === 1) return;
    crowded.add(name);
    problems.add(
      groups.get(processes[0]!)![0]!.span.place,
      `a recording can have at most ${nodesMax} lanes, so the least busy of the ${groups.size} processes share lanes whose names end in "others"`,
    );
  };
  const surplus = services.length > nodesMax ? services.splice(nodesMax - 1) : [];
  const lanesMax = lanesPerService(
    services.map(([, { length }]) => length),
    nodesMax - Math.sign(surplus.length),
  );
  // A service with one process has the first claim to its name.
  for (const [service, processes] of services.sort(([, a], [, b]) => a.length - b.length)) {
    const rest = processes.length > lanesMax ? processes.splice(lanesMax - 1) : [];
    for (const [process, name] of namesOf(service, processes)) addLane(name, [process]);
    if (rest.length > 0) addLane(`${service}-others`, rest);
  }
  if (surplus.length > 0)
    addLane(
      "others",
      surplus.flatMap(([, processes]) => processes),
    );
  return crowded;
}

/** A span whose resource fits several processes is in that of a child or of its parent. Failing that, it stays apart. */
function processFinder(nodes: readonly SpanNode[]): (node: SpanNode) => Process {
  const found = new Map<SpanNode, Process>();
  const processOf = (node: SpanNode) => node.identity.process ?? found.get(node);
  const pass = (from: SpanNode, to: SpanNode) => {
    const process = processOf(from);
    if (process !== undefined && processOf(to) === undefined && mayBeSame(process, to.identity))
      found.set(to, process);
  };
  for (const node of nodes) if (staysInProcess(node)) pass(node.parent, node);
  for (const node of nodes.toReversed()) if (staysInProcess(node)) pass(node, node.parent);
  for (const node of nodes) if (staysInProcess(node)) pass(node.parent, node);
  return (node) => processOf(node) ?? node.identity;
}

/** The most lanes that any one service can have, so that all fit. */
function lanesPerService(counts: readonly number[], room: number): number {
  let most = room;
  while (counts.reduce((sum, count) => sum + Math.min(count, most), 0) > room) most -= 1;
  return most;
}

const isOpaque = (value: string) => /^[\da-f-]{12,}$|^arn:/i.test(value);

/** The start of a random id, or a host without its domain. */
const shortened = (value: string) =>
  isOpaque(value) ? value.replace(/.*\//, "").slice(0, 8) : value.replace(/^([a-z][^.]*)\..*/i, "$1");

/** Adds to the name what tells the processes apart, and no more. */
function* namesOf(name: string, processes: readonly Process[], unused = marks): Generator<[Process, string]> {
  const valuesOf = (mark: ProcessAttribute) => [
    ...new Set(processes.map((process) => process.marks[mark] ?? "")),
  ];
  const distinguishing = unused.filter((mark) => valuesOf(mark).length > 1);
  const mark = distinguishing.find((each) => !valuesOf(each).some(isOpaque)) ?? distinguishing[0];
  if (mark === undefined) {
    for (const process of processes) yield [process, name];
    return;
  }
  const valueOf = ({ marks: own }: Process) =>
    own[mark] ?? distinguishing.map((each) => own[each]).find(Boolean) ?? "";
  const groups = Map.groupBy(processes, valueOf);
  const canShorten = new Set(groups.keys().map(shortened)).size === groups.size;
  for (const [value, alike] of groups) {
    const word = canShorten ? shortened(value) : value;
    // Pods and hosts are often named after their service.
    const longer = word === "" ? name : word.startsWith(name) ? word : `${name}-${word}`;
    yield* namesOf(
      longer,
      alike,
      distinguishing.filter((each) => each !== mark),
    );
  }
}
