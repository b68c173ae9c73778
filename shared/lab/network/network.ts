/**
 * The faults that a lab or a scenario makes in the network, in both worlds. Keeps the tables of links and rules, the
 * recording and the senders in step.
 */
import { LabError } from "../../contract/errors.ts";
import { type LinkState, type PartitionState, restingLink } from "../../contract/state.ts";
import { connectionFaults } from "../../faults/connections.ts";
import type { MessageRule, networkFaults } from "../../faults/network.ts";
import type { ActionOf } from "../../faults/table.ts";
import { withoutAbsent } from "../../fields.ts";
import { isSameJson } from "../../text/canonical.ts";
import type { LabRecorder } from "../types.ts";
import type { Undoable } from "../undo.ts";
import type { Zones } from "../zones.ts";
import type { LinkSnapshot, LinkTable } from "./link-table.ts";
import { faultsOf, type LinkFaults } from "./link.ts";
import { orderedPairs, pairName, type PartitionRequest, planPartition } from "./partition.ts";
import type { RuleTable } from "./rule-table.ts";

export type ConnectionAction = ActionOf<keyof typeof connectionFaults>;
export type NetworkAction =
  | ActionOf<Exclude<keyof typeof networkFaults, "flap"> | "isolate-zone">
  | ConnectionAction;

/** The nodes, which follow the tables from the moment at which they are sent to them. */
interface Senders {
  /** Throws when there is no such node. */
  get(node: string): unknown;
  sendLinks(): void;
  sendRules(): void;
}

/** The proxies between real servers. They hold what a cut stops, also when its sender has ended. */
export interface Proxies {
  /** Takes the links of the nodes that are down, which nobody else is sent. */
  follow(links: Pick<LinkTable, "outgoing">): void;
  /** Applies and records the fault. Returns the result of its command. */
  apply(action: ConnectionAction, recorder: LabRecorder, links: Pick<LinkTable, "settings">): object;
  /** Whether one of these faults was begun and not ended. */
  hasFaults(): boolean;
  /** Ends all these faults. */
  heal(recorder: LabRecorder): void;
}

export interface NetworkParts {
  readonly proxies?: Proxies | undefined;
  readonly links: LinkTable;
  readonly rules: RuleTable;
  readonly zones: Zones;
  readonly recorder: LabRecorder;
  readonly supervisor: Senders;
  readonly onChange?: () => void;
}

export class Network {
  readonly #links: LinkTable;
  readonly #rules: RuleTable;
  readonly #zones: Zones;
  readonly #recorder: LabRecorder;
  readonly #supervisor: Senders;
  readonly #onChange: (() => void) | undefined;
  readonly #proxies: Proxies | undefined;
  #partitions = 0;

  constructor({ links, rules, zones, recorder, supervisor, onChange, proxies }: NetworkParts) {
    this.#proxies = proxies;
    this.#links = links;
    this.#rules = rules;
    this.#zones = zones;
    this.#recorder = recorder;
    this.#supervisor = supervisor;
    this.#onChange = onChange;
  }

  get partition(): PartitionState | null {
    return this.#links.partition;
  }

  /** Whether `heal(true)` has anything to end. */
  get hasFaults(): boolean {
    return (
      this.partition !== null ||
      this.#rules.all.length > 0 ||
      this.#proxies?.hasFaults() === true ||
      this.#links.list().some(({ settings }) => Object.keys(faultsOf(settings)).length > 0)
    );
  }

  settings(from: string, to: string): LinkFaults {
    return this.#links.settings(from, to);
  }

  /** Carries out an action of a scenario. Throws when it is not possible. */
  act({ name, value, isFlapping }: NetworkAction & { readonly isFlapping?: true }): void {
    switch (name) {
      case "partition":
        return this.makePartition({ kind: "custom", groups: value.groups });
      case "isolate":
        return this.makePartition({ kind: "isolate", node: value });
      case "isolate-zone":
        return this.isolateZone(value);
      case "heal":
        return this.heal(value === "all");
      case "cut":
        return this.#setMatching({ ...value, blocked: true });
      case "clog":
        return this.#setMatching({ ...value, clogged: true });
      case "link":
        return this.#setMatching(withoutAbsent(value), isFlapping);
      case "rule":
        return this.addRule(value);
      case "end-rule":
        return this.endRule(value);
      default:
        return void this.breakConnections({ name, value });
    }
  }

  /** Changes one link, all links from or to a node, or all links. */
  #setMatching(
    { from, to, ...change }: Partial<LinkFaults & { from: string; to: string }>,
    flapping?: true,
  ): void {
    for (const node of [from, to]) if (node !== undefined) this.#supervisor.get(node);
    if (from !== undefined && to !== undefined) return this.setLinks([[from, to]], change, flapping);
    const pairs = orderedPairs(this.#links.nodes).filter(([a, b]) => a === (from ?? a) && b === (to ?? b));
    this.setLinks(pairs, change);
  }

  /** Changes several links in the same way, and sends the table to the nodes once. */
  setLinks(
    pairs: readonly (readonly [from: string, to: string])[],
    change: Partial<LinkFaults>,
    flapping?: true,
  ): void {
    // Checks all names first, so that either all links change or none.
    for (const [from, to] of pairs) this.#links.settings(from, to);
    for (const [from, to] of pairs) {
      this.#links.set(from, to, change);
      this.#record(from, to, flapping);
    }
    this.#apply();
  }

  /** Hands a fault to the proxies of real servers. Returns the result of its command. */
  breakConnections(action: ConnectionAction): object {
    for (const node of [action.value.from, action.value.to])
      if (node !== undefined) this.#supervisor.get(node);
    if (this.#proxies === undefined)
      throw new LabError(
        "refused",
        `Only real servers have ${connectionFaults[action.name].onlyServersHave}.`,
      );
    return this.#proxies.apply(action, this.#recorder, this.#links);
  }

  /**
   * Makes any change to the network, and returns how to undo it: every changed link, and the partition, become what
   * they were. Undo is possible until something else changes them. Returns null when nothing was changed.
   */
  undoable(change: () => void): Pick<Undoable, "stands" | "undo"> | null {
    const before = this.#links.snapshot();
    change();
    const after = this.#links.snapshot();
    const changed = [...after.settings].filter(([name, made]) => before.settings.get(name) !== made);
    const isOther = before.partition !== after.partition;
    if (changed.length === 0 && !isOther) return null;
    return {
      stands: () => {
        const { settings, partition } = this.#links.snapshot();
        const left = changed.filter(([name]) => settings.has(name));
        if (left.length === 0 || (isOther && partition?.id !== after.partition?.id)) return false;
        return left.every(([name, made]) => settings.get(name) === made);
      },
      undo: () => {
        const settings = new Map(changed.map(([name]) => [name, before.settings.get(name) ?? restingLink]));
        this.#restore({ settings, partition: isOther ? before.partition : this.#links.partition });
      },
    };
  }

  /** Records every link with a fault, or only those of one node. */
  recordLinks(node?: string): void {
    for (const { from, to, settings } of this.#links.list()) {
      if (node !== undefined && from !== node && to !== node) continue;
      if (!isSameJson(settings, restingLink)) this.#record(from, to);
    }
  }

  addRule(rule: MessageRule): void {
    this.#recorder.lab("rule", withoutAbsent(rule));
    this.#rules.add(rule);
    this.#supervisor.sendRules();
  }

  /** The rules in force that have this name. */
  rulesNamed(name: string): readonly MessageRule[] {
    return this.#rules.named(name);
  }

  /** Ends the rules with this name. Messages that they held leave now. */
  endRule(name: string): void {
    this.#recorder.lab("end-rule", { name });
    this.#rules.end(name);
    this.#supervisor.sendRules();
  }

  isolateZone(zone: string): void {
    const nodes = this.#zones.nodesIn(zone);
    if (nodes.length === this.#links.nodes.length)
      throw new LabError(
        "wrong_state",
        `All nodes are in zone ${zone}, so there is nothing to cut it off from.`,
      );
    this.makePartition({ kind: "custom", groups: [nodes] }, zone);
  }

  /** There is one partition at a time, and a new one replaces it. */
  makePartition(request: PartitionRequest, zone?: string): void {
    const plan = planPartition(this.#links.nodes, request);
    const before = this.#links.partition;
    if (before !== null) this.#recorder.lab("heal", { id: before.id });
    const partition: PartitionState = {
      id: (this.#partitions += 1),
      kind: request.kind,
      groups: plan.groups.map((group) => [...group]),
      cut: [...plan.cut],
      ...(zone !== undefined && { zone }),
    };
    this.#recorder.lab("partition", partition);
    this.#links.makePartition(partition);
    this.#apply();
  }

  /** Unblocks every link. With `all`, removes every fault of links and ends every message rule, clog and fault of connections. */
  heal(all: boolean): void {
    const hadRules = all && this.#rules.wasUsed;
    const ended = this.#links.partition;
    const before = this.#links.list();
    this.#recorder.lab("heal", { id: ended?.id ?? null, ...(hadRules && { rules: true }) });
    this.#links.heal(all);
    this.#recordChanged(before, ended, null);
    this.#apply();
    if (all) this.#proxies?.heal(this.#recorder);
    if (!hadRules) return;
    this.#rules.clear();
    this.#supervisor.sendRules();
  }

  /** A partition that comes back is recorded as a new one. */
  #restore(snapshot: LinkSnapshot): void {
    const isOther = !isSameJson(this.#links.partition, snapshot.partition);
    const ended = isOther ? this.#links.partition : null;
    const before = this.#links.list();
    if (ended !== null) this.#recorder.lab("heal", { id: ended.id });
    this.#links.restore(snapshot);
    const begun = isOther ? this.#links.partition : null;
    if (begun !== null) this.#recorder.lab("partition", begun);
    this.#recordChanged(before, ended, begun);
    this.#apply();
  }

  /** Records the proof of effect; called once a second. */
  recordEffect(): void {
    const effect = this.#links.takeEffect();
    if (effect !== null) this.#recorder.lab("effect", effect);
  }

  /** Records each link whose settings do not follow from the recorded heal and the new partition alone. */
  #recordChanged(
    before: readonly LinkState[],
    ended: PartitionState | null,
    begun: PartitionState | null,
  ): void {
    for (const [index, { from, to, settings }] of this.#links.list().entries()) {
      const old = before[index]!.settings;
      const name = pairName(from, to);
      const isCut = begun?.cut.includes(name) ?? false;
      const isOpened = ended?.cut.includes(name) ?? false;
      if (isSameJson({ ...old, blocked: isCut || (old.blocked && !isOpened) }, settings)) continue;
      this.#record(from, to);
    }
  }

  #record(from: string, to: string, flapping?: true): void {
    const settings = faultsOf(this.#links.settings(from, to));
    this.#recorder.lab("link", { from, to, settings, ...(flapping && { flapping }) });
  }

  #apply(): void {
    this.#supervisor.sendLinks();
    this.#proxies?.follow(this.#links);
    this.#onChange?.();
  }
}
