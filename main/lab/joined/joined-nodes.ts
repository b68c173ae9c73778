/**
 * Finds the nodes of a cluster that the lab did not start, and keeps a connection to each.
 *
 * Each connected node lists the members that it knows, so no single node is needed. An address does not identify a node:
 * a port forward has another one than the node advertises, and a pod may get the old address of its neighbour. Only the
 * hello says which node has answered.
 *
 * Guarantee: the token goes only to addresses that the user gave, and to those that a connected member advertises. If any
 * given address uses TLS, all advertised ones do.
 */
import { LabError } from "../../../shared/contract/errors.ts";
import { diskRefusal } from "../../../shared/contract/needs.ts";
import type { LiveDiskFault } from "../../../shared/contract/storage.ts";
import { CausalMerge } from "../../../shared/lab/joined/causal-merge.ts";
import {
  differenceOf,
  type Introduction,
  isBelieved,
  type Member,
} from "../../../shared/lab/joined/members.ts";
import { faultFamilies } from "../../../shared/faults/row.ts";
import { joinedObstacles } from "../../../shared/lab/needs.ts";
import type { Need } from "../../../shared/lab/types.ts";
import { listed } from "../../../shared/text/listed.ts";
import { naturalOrder } from "../../../shared/trace/event-log.ts";
import { labLane } from "../../../shared/events/event.ts";
import { CallError, type NodeClient } from "../../http/node-client.ts";
import { now } from "../../time.ts";
import type { FinderListener, NodeFinder } from "../backend.ts";
import type { NodeConnection } from "./connection.ts";
import { Dialer } from "./dialer.ts";
import { JoinedNode, type NodeSurroundings } from "./joined-node.ts";
import type { Meeting } from "./meeting.ts";
import { obstacleOf } from "./obstacles.ts";

const beatMs = 50;
/** How long `follow` waits for nodes that neither answer nor refuse. */
const firstRoundMs = 3_000;
/** The lab's state has a link for each pair of nodes. */
const nodesMax = 64;

export class JoinedNodes implements NodeFinder {
  readonly role = "finder";
  readonly faults = faultFamilies.filter((fault) => joinedObstacles[fault] === undefined);
  readonly addresses: readonly string[];
  readonly members: NodeFinder["members"];
  readonly #meeting: Meeting;
  /** The first node that was met. Later ones must be of its cluster. */
  readonly #first: Introduction;
  /** Lends its scheme and credentials to the advertised addresses. */
  readonly #pattern: NodeClient;
  readonly #given: readonly Dialer[];
  /** By node and address. */
  readonly #advertised = new Map<string, Dialer>();
  readonly #nodes = new Map<string, JoinedNode>();
  /** The warnings that were given, so that attempts do not repeat them. */
  readonly #warned = new Set<string>();
  readonly #firstRound = Promise.withResolvers<void>();
  /** Members that could not be reached, and have not been named in a warning yet. */
  #unreached: string[] = [];
  #around: NodeSurroundings | null = null;
  #beat: NodeJS.Timeout | null = null;
  #isAtBeginning = true;

  constructor(meeting: Meeting) {
    const { answers } = meeting;
    const met = answers.flatMap(({ node }) => node ?? []);
    const clients = answers.map(({ client }) => client);
    this.#meeting = meeting;
    this.#first = met[0]!;
    this.#pattern = clients.find(({ isTls }) => isTls) ?? clients[0]!;
    this.#given = answers.map(({ client, node }) => new Dialer(client, true, node?.node ?? null));
    this.addresses = clients.map((client) => (client.isTls ? client.url : client.address));
    const known = [...met, ...met.flatMap(({ members }) => members.filter(isPresent))];
    const zoneOf = (id: string) => known.find(({ node, zone }) => node === id && zone !== undefined)?.zone;
    this.members = [...new Map(known.map(({ node, address }) => [node, address]))]
      .slice(0, nodesMax)
      .map(([id, address]) => ({ id, address, zone: zoneOf(id) }))
      .sort((a, b) => naturalOrder(a.id, b.id));
  }

  async follow(listener: FinderListener): Promise<void> {
    const merge = new CausalMerge({
      onEvent: (event) => listener.onEvent(event),
      onGap: (gap) => listener.onGap(gap),
    });
    this.#around = { merge, listener, onStanding: () => this.#survey() };
    for (const { id } of this.members) this.#admit(id);
    for (const { node, problem } of this.#meeting.answers) {
      if (node === undefined) this.#warn(problem);
      else this.#advertise(node.members);
    }
    this.#beat = setInterval(() => this.#onBeat(), beatMs);
    this.#onBeat();
    const late = setTimeout(this.#firstRound.resolve, firstRoundMs);
    await this.#firstRound.promise;
    clearTimeout(late);
    this.#isAtBeginning = false;
  }

  clientOf(node: string): NodeClient {
    const found = this.#nodes.get(node);
    // Another node may have taken the address of one that is gone.
    if (found?.connection != null) return found.client!;
    throw new LabError(
      "unreachable",
      this.obstacle("reach", node) ?? `${node} is not a member of the cluster.`,
    );
  }

  obstacle(need: Need, node?: string): string | null {
    const lists = this.#lists();
    const nodes = this.#members().map(({ id, connection, wasTried }) => ({
      id,
      standing: connection?.standing ?? null,
      isAbsent: connection === null && (!wasTried || isBelieved(lists, id, ["dead", "left"])),
    }));
    return obstacleOf(nodes, need, node);
  }

  checkDiskFault(fault: LiveDiskFault): void {
    const refusal = diskRefusal(fault);
    if (refusal !== null) throw new LabError("refused", refusal);
  }

  close(): void {
    if (this.#beat !== null) clearInterval(this.#beat);
    this.#beat = null;
    this.#firstRound.resolve();
    for (const node of this.#nodes.values()) node.close();
    this.#around?.merge.finish(now());
  }

  #members(): JoinedNode[] {
    return [...this.#nodes.values()].filter(({ isMember }) => isMember);
  }

  #connections(): NodeConnection[] {
    return [...this.#nodes.values()].flatMap(({ connection }) => connection ?? []);
  }

  /** The members as each connected node lists them. */
  #lists(): (readonly Member[])[] {
    return this.#connections().map(({ standing }) => standing.members);
  }

  #onBeat(): void {
    const { merge, listener } = this.#around!;
    const awaited = merge.awaited();
    for (const node of this.#nodes.values()) node.tend(awaited.has(node.id));
    merge.release(now());
    for (const node of this.#members()) {
      if (node.connection !== null || merge.holds(node.id) || !isBelieved(this.#lists(), node.id, ["left"]))
        continue;
      node.isMember = false;
      listener.onLeft(node.id);
    }
    for (const dialer of [...this.#given, ...this.#advertised.values()]) {
      if (dialer.isDue && this.#isNeeded(dialer)) void this.#dial(dialer);
    }
    if (this.#members().every(({ wasTried }) => wasTried)) this.#endRound();
  }

  #endRound(): void {
    this.#firstRound.resolve();
    if (this.#unreached.length === 0) return;
    this.#warn(
      `The lab cannot reach ${listed(this.#unreached)} from here: forward a port to each node, and repeat --join for each port.`,
    );
    this.#unreached = [];
  }

  /** A given address is tried first, because it is known to work from here. */
  #isNeeded({ node, isGiven }: Dialer): boolean {
    const found = this.#nodes.get(node ?? "");
    if (found?.connection != null) return false;
    if (isGiven) return true;
    return found?.isMember === true && this.#given.every((given) => given.node !== node || given.hasFailed);
  }

  async #dial(dialer: Dialer): Promise<void> {
    const failure = await dialer.dial((connection) => this.#welcome(dialer, connection));
    const node = this.#nodes.get(dialer.node ?? "");
    if (this.#beat === null || failure === null) return;
    if (failure.code === "refused") this.#warn(failure.message);
    if (node?.isMember !== true || node.connection !== null) return;
    const isOutOfReach = node.client === null && failure.code === "unreachable";
    const isAlive = !isBelieved(this.#lists(), node.id, ["suspect", "dead", "left"]);
    if (isOutOfReach && isAlive && !node.wasTried)
      this.#unreached.push(`${node.id} (${dialer.client.address})`);
    node.wasTried = true;
    if (!dialer.isGiven && this.#given.some((given) => given.node === node.id)) return;
    const outOfReach = `${node.id} cannot be reached from here at ${dialer.client.address}. If it runs, forward a port to it, and repeat --join with that port.`;
    this.#around!.listener.onUnreachable(node.id, isOutOfReach ? outOfReach : failure.message, false);
  }

  /** Keeps the connection, or closes it. Throws LabError when the node is not the right one. */
  #welcome(dialer: Dialer, connection: NodeConnection): void {
    const { node: id, address, zone } = connection.hello;
    const mistake = this.#mistakeIn(dialer, connection.hello);
    if (mistake === null) dialer.node = id;
    const isWanted = mistake === null && this.#beat !== null && this.#nodes.get(id)?.connection == null;
    const node = isWanted ? this.#find(id, address, zone) : null;
    if (node === null) connection.close();
    if (mistake !== null) throw mistake;
    node?.connect(connection, dialer.client, this.#isAtBeginning);
    if (node !== null) this.#survey();
  }

  #mistakeIn({ client, isGiven, node }: Dialer, hello: Introduction): LabError | null {
    const others = this.#connections().map((each) => ({ ...each.hello, members: each.standing.members }));
    // After a restart of all nodes, only the name and the kind of the cluster are as they were.
    const known =
      others.length > 0
        ? others
        : [{ ...hello, cluster: this.#first.cluster, nodeKind: this.#first.nodeKind }];
    const differences = known.map((other) => differenceOf(other, hello));
    if (!differences.includes(null))
      return new LabError(
        "unreachable",
        `The node at ${client.address} belongs to another cluster: ${differences[0]}.`,
      );
    if (isGiven || hello.node === node) return null;
    return new LabError(
      "unreachable",
      `${hello.node} responds at ${client.address}, where ${node} was expected.`,
    );
  }

  /** Follows what the connected nodes say about the members. */
  #survey(): void {
    const members = this.#lists().flat().filter(isPresent);
    for (const { node, address, zone } of members)
      if (!isGone(this.#nodes.get(node), members)) this.#find(node, address, zone);
    this.#advertise(members);
    // A node that nobody lists keeps its last addresses: all its peers may be restarting.
    for (const [key, { node }] of this.#advertised) {
      const listings = members.filter((member) => member.node === node);
      if (listings.length > 0 && !listings.some((member) => keyOf(member) === key))
        this.#advertised.delete(key);
    }
    this.#around!.listener.onChange();
  }

  #advertise(members: readonly Member[]): void {
    for (const member of members) {
      const node = this.#nodes.get(member.node);
      if (node === undefined || this.#advertised.has(keyOf(member))) continue;
      try {
        this.#advertised.set(keyOf(member), new Dialer(this.#pattern.at(member.address), false, node.id));
      } catch (error) {
        if (!(error instanceof CallError)) throw error;
        node.wasTried = true;
        this.#warn(`${node.id} advertises something that is not an address: check its --advertise.`);
      }
    }
  }

  /** The member of this name, which is added if it is new. Null when there are too many. */
  #find(id: string, address: string, zone: string | undefined): JoinedNode | null {
    const known = this.#nodes.get(id);
    if (known?.isMember === true) return known;
    if (this.#members().length >= nodesMax) {
      this.#warn(`A lab follows at most ${nodesMax} nodes, so the others are left out.`);
      return null;
    }
    const node = this.#admit(id);
    this.#around!.listener.onFound(id, address, zone);
    return node;
  }

  #admit(id: string): JoinedNode {
    const node = this.#nodes.get(id) ?? new JoinedNode(id, this.#around!);
    [node.isMember, node.wasTried] = [true, false];
    this.#nodes.set(id, node);
    this.#around!.merge.add(id, now());
    return node;
  }

  #warn(sentence: string): void {
    if (this.#warned.has(sentence)) return;
    this.#warned.add(sentence);
    this.#around!.listener.onWarning(sentence);
  }
}

const isPresent = ({ node, status }: Member) => status !== "left" && node !== labLane;
const keyOf = ({ node, address }: Member) => `${node} ${address}`;

/** A node that has left is not brought back by a peer that has missed its leave and takes it for dead. */
const isGone = (node: JoinedNode | undefined, members: readonly Member[]) =>
  node?.isMember === false && isBelieved([members], node.id, ["suspect", "dead"]);
