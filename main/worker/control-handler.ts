/** The handler of control messages: carries out what a lab tells a running node (see control.ts), and reports back. */
import { isNodeId } from "../../shared/ids.ts";
import type { HandOrder } from "../../shared/lab/hand/types.ts";
import { now } from "../time.ts";
import type { RunningNode } from "./adapter.ts";
import type { LabToNode, NodeToLab } from "./control.ts";
import type { ControlLine } from "./control-line.ts";
import { nodeTime } from "./node-time.ts";
import { until } from "./stopping.ts";
import { TraceStream } from "./trace-stream.ts";

/** The messages that make or end a fault. A lab that has joined the node may send these too. */
export type FaultCommand = Exclude<
  LabToNode,
  { readonly kind: "fence" | "dial" | "evict" | "stop" | "hand" | "capacity" }
>;
type Fence = Extract<LabToNode, { readonly kind: "fence" }>;

/** Takes the answers to fences and faults. */
export interface Answers {
  send(message: Extract<NodeToLab, { readonly kind: "fence" | "links" | "frozen" }>): void;
}

const linkCountsIntervalMs = 1_000;
/** A paused peer does not answer. */
const dialMsMax = 500;

export function attach({ host, life, peers, storage, core }: RunningNode, line: ControlLine): void {
  const stream = new TraceStream(life, line, storage.store.eventsAfter);
  host.onEvents((events) => stream.push(events));
  divertIfStopped(peers, line);
  line.send({ kind: "ready", life, pid: process.pid });
  if (storage.warning !== undefined) line.send({ kind: "warning", message: storage.warning });
  const timer = setInterval(() => {
    if (core.phase === "ended") clearInterval(timer);
    else line.send({ kind: "links", counts: peers.linkCounts() });
  }, linkCountsIntervalMs);
  timer.unref();
}

export function reportLinks({ peers }: RunningNode, answers: Answers | undefined): void {
  answers?.send({ kind: "links", counts: peers.linkCounts() });
}

export function handleControl(
  message: LabToNode,
  running: RunningNode,
  line: ControlLine | undefined,
  end: (leave: boolean) => void,
): void {
  switch (message.kind) {
    case "fence":
      return answerFence(message, running, line);
    case "dial":
      running.peers.dialAll();
      return void until(() => !running.peers.isDialling, dialMsMax).then(() =>
        line?.send({ kind: "fence", number: message.number }),
      );
    case "evict":
      if (isNodeId(message.node)) running.host.input({ kind: "evict", node: message.node });
      return;
    case "hand":
      return followHand(message.order, running, line);
    case "capacity":
      return running.host.setCapacity(message.capacity);
    case "stop":
      return end(message.leave);
    default:
      return makeFault(message, running, line);
  }
}

export function answerFence(fence: Fence, { host, core }: RunningNode, answers: Answers | undefined): void {
  const waits = () => ({ deadline: core.deadline, openRequests: host.openRequests });
  void host.flushed().then(() => answers?.send(nodeTime.isStopped ? { ...fence, waits: waits() } : fence));
}

function divertIfStopped(peers: RunningNode["peers"], line: ControlLine | undefined): void {
  peers.divert(nodeTime.isStopped ? (message) => line?.send({ kind: "sent", message }) : null);
}

function followHand(order: HandOrder, { host, peers }: RunningNode, line: ControlLine | undefined): void {
  if (order.kind === "lost") return host.emit({ ...order.event, at: now() });
  if (order.kind === "input") return peers.take(order.input);
  if (order.kind === "wall-stop") return host.input(order);
  nodeTime.set(order.setting);
  divertIfStopped(peers, line);
  host.timeChanged();
}

export function makeFault(message: FaultCommand, running: RunningNode, answers: Answers | undefined): void {
  switch (message.kind) {
    case "links":
      running.peers.setLinks(message.links);
      reportLinks(running, answers);
      break;
    case "rules":
      running.peers.setRules(message.rules);
      break;
    case "travel":
      running.peers.setTravel(message.travel);
      break;
    case "retime":
      running.extension.retime?.(message);
      break;
    case "disk":
      running.storage.disk.arm(message.fault);
      break;
    case "wall":
      running.host.input({ kind: "wall", offset: message.offset, driftPpm: message.driftPpm });
      break;
    case "freeze":
      void running.host.pause().then(() => answers?.send({ kind: "frozen" }));
      break;
    case "thaw":
      running.host.thaw();
      break;
  }
}
