/**
 * Finds the node that owns a socket. A reading of the system's table takes milliseconds, so one reading serves all
 * questions that wait, and only one is under way at a time.
 *
 * The table and the processes are not read at the same instant. A node's socket that closes in between would seem to be
 * an outsider's, and would escape the cuts. So a socket is an outsider's only if it is still open at a second reading.
 *
 * The owner of the socket names the sender. A port for each pair would need no look-up, but servers pass addresses on,
 * and etcd refuses different ones. Source addresses need a setting that most servers lack. Headers are hidden by TLS.
 * Network namespaces exist only on Linux, and are often forbidden.
 */
import { setTimeout as wait } from "node:timers/promises";
import { messageOf } from "../../../../../../shared/text/phrases.ts";
import type { Party } from "../links.ts";
import { lsofTable, netstatTable } from "./commands.ts";
import { linuxTable } from "./linux.ts";
import type { Holders, Processes, Protocol, SocketRow, SocketTable, TcpSocket } from "./table.ts";

export function tableOf(platform: NodeJS.Platform): SocketTable {
  if (platform === "linux") return linuxTable;
  return platform === "win32" ? netstatTable : lsofTable(platform === "darwin" ? "/usr/sbin/lsof" : "lsof");
}

export interface OwnersSetup {
  readonly table: SocketTable;
  readonly processes: () => Processes;
  /** `node`: the one whose sockets are hidden, or null when the table cannot be read. */
  readonly onBlind: (node: string | null, reason: string) => void;
}

interface Question {
  readonly protocol: Protocol;
  readonly localPort: number;
  readonly remotePort: number;
  readonly answer: (owner: Party) => void;
  /** The holder at the first reading, which was not a node. Null when it had no row. */
  earlier?: number | null;
}

const restMsMax = 50;
const unknown: Party = { kind: "unknown" };

export class Owners {
  readonly #setup: OwnersSetup;
  #questions: Question[] = [];
  #isReading = false;
  /** Finding all descendants is slow, so the last answer is tried first. */
  #known: Processes | null = null;

  constructor(setup: OwnersSetup) {
    this.#setup = setup;
  }

  /** The ports are those of the socket in question. Never rejects. */
  of(protocol: Protocol, localPort: number, remotePort: number): Promise<Party> {
    return new Promise((answer) => {
      this.#questions.push({ protocol, localPort, remotePort, answer });
      if (!this.#isReading) void this.#answerAll();
    });
  }

  /** The nodes that have a TCP connection to one of these ports. Rejects when the table cannot be read. */
  async callersOf(ports: ReadonlySet<number>, isKnown: (row: SocketRow) => boolean) {
    const rows = (await this.#setup.table.read("tcp", ports)).filter(
      (row) => row.holder !== 0 && !isKnown(row),
    );
    const { nodes } = await this.holdersOf(rows);
    return rows.map((row) => ({ row, node: nodes.get(row.holder) ?? null }));
  }

  tcpSockets(): Promise<TcpSocket[]> {
    return this.#setup.table.tcpSockets();
  }

  /** A node has started or ended. */
  forgetProcesses(): void {
    this.#known = null;
  }

  async #answerAll(): Promise<void> {
    this.#isReading = true;
    while (this.#questions.length > 0) {
      const began = performance.now();
      const { protocol } = this.#questions[0]!;
      const asked = this.#questions.filter((question) => question.protocol === protocol);
      this.#questions = this.#questions.filter((question) => question.protocol !== protocol);
      await this.#answer(protocol, asked).catch((error: unknown) => {
        this.#setup.onBlind(null, messageOf(error));
        for (const { answer } of asked) answer(unknown);
      });
      // A reading may block the proxies, so they get their turn, and more questions gather.
      await wait(Math.min(restMsMax, performance.now() - began));
    }
    this.#isReading = false;
  }

  async #answer(protocol: Protocol, asked: readonly Question[]): Promise<void> {
    const ports = new Set(asked.map((each) => (protocol === "tcp" ? each.remotePort : each.localPort)));
    const byPort = Map.groupBy(
      await this.#setup.table.read(protocol, ports, true),
      ({ localPort }) => localPort,
    );
    const found = asked.map(({ localPort, remotePort }) =>
      (byPort.get(localPort) ?? []).filter((row) => row.remotePort === remotePort || row.remotePort === 0),
    );
    const { nodes, hidden } = await this.holdersOf(found.flat());
    for (const [index, question] of asked.entries()) {
      const holders = found[index]!.map(({ holder }) => holder);
      const node = holders.map((holder) => nodes.get(holder)).find((each) => each !== undefined);
      const holder = holders.length === 0 ? null : Math.max(...holders);
      if (node !== undefined) question.answer({ kind: "node", node });
      // A table that changes while it is read may skip a row, so a missing one is also looked for again.
      else if (holder !== 0 && question.earlier === undefined)
        this.#questions.push({ ...question, earlier: holder });
      else if (holder === 0 || holder === null) question.answer(unknown);
      else if (question.earlier === null) this.#questions.push({ ...question, earlier: holder });
      else {
        for (const each of hidden) this.#setup.onBlind(each, "the system does not show its open files");
        question.answer(hidden.length === 0 ? { kind: "outsider" } : unknown);
      }
    }
  }

  async holdersOf(rows: readonly SocketRow[]): Promise<Holders> {
    const { table, processes } = this.#setup;
    const holders = new Set(rows.map(({ holder }) => holder).filter((holder) => holder !== 0));
    if (holders.size === 0) return { nodes: new Map(), hidden: [] };
    const first = this.#known === null ? null : await table.nodesOf(holders, this.#known);
    if (first?.nodes.size === holders.size) return first;
    const { nodes, hidden } = await table.nodesOf(holders, (this.#known = processes()));
    return { nodes: new Map([...(first?.nodes ?? []), ...nodes]), hidden };
  }
}
