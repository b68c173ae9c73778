/**
 * Keeps the lab's state and recording in step with what a finder reports about the nodes of a joined cluster.
 *
 * A node ends its faults by itself when it loses the lab. So they end in the lab's tables at the same time, and do not
 * come back with the next connection. A partition or slow motion without one of its nodes is neither of these any more,
 * so it ends for all nodes.
 */
import { restingLink } from "../../../shared/contract/state.ts";
import { refusalOf } from "../../../shared/lab/needs.ts";
import type { LinkTable } from "../../../shared/lab/network/link-table.ts";
import type { RuleTable } from "../../../shared/lab/network/rule-table.ts";
import type { TraceEvent } from "../../../shared/events/event.ts";
import type { LabEventDetails } from "../../../shared/events/names.ts";
import type { NodeToLab } from "../../worker/control.ts";
import type { FinderListener, NodeBackend, NodeContact } from "../backend.ts";
import type { Supervisor } from "../processes/supervisor.ts";
import type { Recorder } from "../../sessions/recorder.ts";
import type { LabCluster } from "../../../shared/lab/cluster.ts";
import { upgradeLive } from "../../../shared/trace/upgrade.ts";

/** The parts of a cluster that follow its nodes. */
interface Cluster extends Pick<LabCluster, "network" | "tempo" | "notify"> {
  readonly backend: NodeBackend;
  readonly supervisor: Supervisor;
  readonly recorder: Recorder;
}

export class Follower implements FinderListener {
  readonly #cluster: Cluster;
  readonly #links: LinkTable;
  readonly #rules: RuleTable;
  readonly #onChange: () => void;
  /** Nodes for which the recording says "disconnected". */
  readonly #disconnected = new Set<string>();

  constructor(cluster: Cluster, links: LinkTable, rules: RuleTable, onChange: () => void) {
    this.#cluster = cluster;
    this.#links = links;
    this.#rules = rules;
    this.#onChange = onChange;
  }

  onFound(node: string, address: string, zone?: string): void {
    const { supervisor, recorder, network, notify } = this.#cluster;
    supervisor.addFound(node, address, zone);
    recorder.lab("node-added", { node, address, ...supervisor.zones.fieldOf(node) });
    if (network.partition !== null)
      notify(
        "info",
        `${node} is not on any side of the partition: its links are open, so it connects the sides.`,
      );
  }

  onConnected(node: string, contact: NodeContact): void {
    const { address, life, zone, clockOffsetMs } = contact;
    this.#disconnected.delete(node);
    this.#cluster.recorder.lab("connected", {
      node,
      address,
      life,
      offsetMs: Math.round(clockOffsetMs()),
      ...(zone !== undefined && { zone }),
    });
    this.#cluster.supervisor.connect(node, contact);
  }

  onUnreachable(id: string, reason: string, hasEnded: boolean): void {
    const { supervisor, recorder, notify } = this.#cluster;
    const node = supervisor.get(id);
    if (node.status === "stopped") return;
    const wasConnected = node.status !== "unreachable";
    const hadFaults = wasConnected && this.#endFaults(id);
    if (!this.#disconnected.has(id))
      recorder.lab("disconnected", { node: id, reason, ...(hasEnded && { ended: true }) });
    this.#disconnected.add(id);
    if (hasEnded) node.disconnect("stopped", null);
    else node.disconnect("unreachable", reason);
    if (wasConnected)
      notify(hasEnded ? "info" : "warning", hadFaults ? `${reason} Its faults have ended.` : reason);
    this.onChange();
  }

  onLeft(node: string): void {
    this.#disconnected.delete(node);
    this.#cluster.recorder.lab("node-removed", { node });
    this.#cluster.supervisor.forget(node);
  }

  onMessage(node: string, message: NodeToLab): void {
    this.#cluster.supervisor.get(node).receive(message);
  }

  onEvent(event: TraceEvent): void {
    this.#cluster.recorder.accept([upgradeLive(event)]);
  }

  onGap(gap: LabEventDetails["gap"]): void {
    this.#cluster.recorder.lab("gap", gap);
  }

  onFaultsEnded(node: string, reason: string): void {
    if (this.#endFaults(node)) this.#cluster.notify("warning", reason);
  }

  /** Slow motion and the load end when their commands are refused, because nobody could end them then. */
  onChange(): void {
    const { backend, tempo } = this.#cluster;
    if (tempo.pace === "slow" && refusalOf(backend, "pace.set") !== null) void tempo.setPace("real");
    if (tempo.load.running && refusalOf(backend, "load.set") !== null)
      tempo.setLoad({ ...tempo.load, running: false });
    this.#onChange();
  }

  onWarning(sentence: string): void {
    this.#cluster.notify("warning", sentence);
  }

  /** Returns whether the node had any. */
  #endFaults(id: string): boolean {
    const { supervisor, recorder, network, tempo } = this.#cluster;
    const node = supervisor.get(id);
    const receivers = () => Object.keys(this.#links.outgoing(id));
    const [isPaused, hasBrokenDisk] = [node.status === "paused", node.diskFaults.length > 0];
    const [hasRules, isSlow] = [this.#rules.all.length > 0, tempo.pace === "slow"];
    if (!isPaused && !hasBrokenDisk && !hasRules && !isSlow && receivers().length === 0) return false;
    recorder.lab("lease-ended", { node: id });
    if (isPaused) recorder.lab("resume", { node: id, expected: false });
    if (hasBrokenDisk) recorder.lab("disk", { node: id, heal: true });
    node.endFaults();
    if (hasRules || network.partition?.cut.some((link) => link.startsWith(`${id}>`))) network.heal(hasRules);
    network.setLinks(
      receivers().map((to) => [id, to]),
      restingLink,
    );
    if (isSlow) void tempo.setPace("real");
    return true;
  }
}
