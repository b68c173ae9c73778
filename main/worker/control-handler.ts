/** The handler of control messages: carries out what a lab tells a running node (see control.ts), and reports back. */
import { isNodeId } from "../../shared/ids.ts";
import type { LabToNode } from "./control.ts";
import type { ControlLine } from "./control-line.ts";
import type { RunningNode } from "./node.ts";
import { TraceStream } from "./trace-stream.ts";

const linkCountsIntervalMs = 1_000;

export function attach({ host, life, peers, storage, core }: RunningNode, line: ControlLine): void {
  const stream = new TraceStream(life, line, storage.store.eventsAfter);
  host.onEvents((events) => stream.push(events));
  line.send({ kind: "ready", life, pid: process.pid });
  const timer = setInterval(() => {
    if (core.phase === "ended") clearInterval(timer);
    else line.send({ kind: "links", counts: peers.linkCounts() });
  }, linkCountsIntervalMs);
  timer.unref();
}

export function reportLinks({ peers }: RunningNode, line: ControlLine | undefined): void {
  line?.send({ kind: "links", counts: peers.linkCounts() });
}

export function handleControl(
  message: LabToNode,
  running: RunningNode,
  line: ControlLine | undefined,
  end: (leave: boolean) => void,
): void {
  switch (message.kind) {
    case "links":
      running.peers.setLinks(message.links);
      reportLinks(running, line);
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
    case "fence":
      void running.host.flushed().then(() => line?.send(message));
      break;
    case "evict":
      if (isNodeId(message.node)) running.host.input({ kind: "evict", node: message.node });
      break;
    case "disk":
      running.storage.disk.arm(message.fault);
      break;
    case "wall":
      running.host.input({ kind: "wall", offset: message.offset, driftPpm: message.driftPpm });
      break;
    case "freeze":
      void running.host.pause().then(() => line?.send({ kind: "frozen" }));
      break;
    case "thaw":
      running.host.thaw();
      break;
    case "stop":
      end(message.leave);
      break;
  }
}
