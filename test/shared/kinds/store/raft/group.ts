/**
 * A Raft group in memory. The test decides which message arrives when. The state machine is the list of all commands,
 * and a snapshot has one command in each chunk.
 */
import { noRarePaths } from "../../../../../shared/buggify.ts";
import type { RaftFact } from "../../../../../shared/kinds/store/checks/raft.ts";
import { noMembers } from "../../../../../shared/kinds/store/raft/quorum.ts";
import { Raft } from "../../../../../shared/kinds/store/raft/raft.ts";
import type {
  Entry,
  LogBase,
  RaftMessage,
  RaftSettings,
} from "../../../../../shared/kinds/store/raft/types.ts";
import { createRandom } from "../../../../../shared/random.ts";

export type Message = RaftMessage<string, string[]>;

export interface Letter {
  readonly from: string;
  readonly to: string;
  readonly message: Message;
  readonly sentAt: number;
}

interface Disk {
  term: number;
  vote: string | null;
  base: LogBase;
  entries: Entry<string>[];
  applied: number;
  commands: string[];
}

export const timeout = 250;

export class Group {
  now = 0;
  /** Time that a message takes in `run`. */
  latency = 1;
  mail: Letter[] = [];
  /** Messages for which this is false are lost. */
  passes: (letter: Letter) => boolean = () => true;
  readonly members = new Map<string, Raft<string, string[]>>();
  readonly disks = new Map<string, Disk>();
  /** Called with each message that is sent, and each fact for the checker of invariants. */
  onSend?: (letter: Letter) => void;
  onFact?: (fact: RaftFact) => void;
  readonly #settings: RaftSettings;
  readonly #random: () => number;

  /** Each letter of `voters` and `learners` is a member. */
  constructor(
    voters: string,
    {
      learners = "",
      seed = 1,
      ...settings
    }: Partial<RaftSettings> & { learners?: string; seed?: number } = {},
  ) {
    this.#settings = {
      electionTimeout: timeout,
      preVote: true,
      checkQuorum: true,
      lease: false,
      batch: 64,
      ...settings,
    };
    this.#random = createRandom(seed);
    const configuration = { ...noMembers, voters: voters.split(""), learners: learners.split("") };
    for (const name of voters + learners) this.install(name, configuration);
  }

  at(name: string) {
    return this.members.get(name)!;
  }

  get leaders(): string {
    return [...this.members.keys()].filter((name) => this.at(name).role === "leader").join("");
  }

  applied(name: string): string[] {
    return this.disks.get(name)!.commands;
  }

  /** The terms of the entries in the log, as digits. */
  terms(name: string): string {
    return this.disks
      .get(name)!
      .entries.map(({ term }) => term)
      .join("");
  }

  /** Starts a member on an empty disk. */
  install(name: string, configuration = noMembers): void {
    const base = { index: 0, term: 0, configuration };
    this.disks.set(name, { term: 0, vote: null, base, entries: [], applied: 0, commands: [] });
    this.restart(name);
  }

  /** Restarts a member in this term, with no-ops of these terms as its log. */
  load(name: string, term: number, terms: string): void {
    Object.assign(this.disks.get(name)!, {
      term,
      entries: terms.split("").map((digit) => ({ term: Number(digit) })),
    });
    this.restart(name);
  }

  restart(node: string): void {
    const disk = this.disks.get(node)!;
    const now = () => this.now;
    let chunks: string[][] = [];
    this.onFact?.({ node, kind: "restart", applied: disk.applied });
    const raft: Raft<string, string[]> = new Raft(node, this.#settings, disk, {
      get now() {
        return now();
      },
      rare: noRarePaths,
      random: this.#random,
      sizeOf: (command) => command.length,
      send: (to, message) => {
        const letter = { from: node, to, message, sentAt: this.now };
        this.mail.push(letter);
        this.onSend?.(letter);
      },
      saveVote: (term, vote) => {
        Object.assign(disk, { term, vote });
        this.onFact?.(
          vote === null ? { node, kind: "term", term } : { node, kind: "vote", term, candidate: vote },
        );
      },
      saveEntries: (index, entries) => {
        disk.entries.splice(index - disk.base.index - 1, Infinity, ...entries);
        entries.forEach(({ term, command = null }, i) =>
          this.onFact?.({ node, kind: "append", index: index + i, term, value: command }),
        );
      },
      saveChunk: (number, chunk) => {
        chunks = [...chunks.slice(0, number), chunk];
        return true;
      },
      installSnapshot: (base) => {
        Object.assign(disk, { base, entries: [], applied: base.index, commands: chunks.flat() });
        this.onFact?.({ node, kind: "snapshot", index: base.index, term: base.term });
      },
      takeSnapshot: () => (disk.commands.length === 0 ? [[]] : disk.commands.map((command) => [command])),
      apply: (index, entries) => {
        disk.applied = index + entries.length - 1;
        this.onFact?.({ node, kind: "commit", index: disk.applied });
        for (const [i, { command = null }] of entries.entries()) {
          if (command !== null) disk.commands.push(command);
          this.onFact?.({ node, kind: "apply", index: index + i, value: command });
        }
      },
      valueWrittenBy: (command) => command,
      decided: () => undefined,
      changed: () => {
        if (raft.role === "leader") this.onFact?.({ node, kind: "leader", term: raft.term });
      },
    });
    this.members.set(node, raft);
  }

  compact(name: string, catchUpBytesMax = Infinity): void {
    const [raft, disk] = [this.at(name), this.disks.get(name)!];
    raft.compact(disk.applied, catchUpBytesMax);
    disk.entries.splice(0, raft.log.base.index - disk.base.index);
    disk.base = raft.log.base;
  }

  /** Only members that are together in one of these texts reach each other. Without texts, all do. */
  connect(...sides: string[]): void {
    this.passes = ({ from, to }) =>
      sides.length === 0 || sides.some((side) => side.includes(from) && side.includes(to));
  }

  /** Takes the waiting messages of this kind out of the network. */
  hold(kind: Message["kind"], to?: string): Letter[] {
    const held = this.mail.filter(
      (letter) => letter.message.kind === kind && (to ?? letter.to) === letter.to,
    );
    this.mail = this.mail.filter((letter) => !held.includes(letter));
    return held;
  }

  deliver(letters: readonly Letter[]): void {
    for (const letter of letters)
      if (this.passes(letter)) this.members.get(letter.to)?.receive(letter.from, letter.message);
  }

  /** Delivers messages in order, while no time passes, until there are none or `isDone`. */
  settle(isDone = () => false): void {
    while (this.mail.length > 0 && !isDone()) this.deliver([this.mail.shift()!]);
  }

  /** Lets the member campaign, after so long that nobody hears a leader any more. No other timer fires. */
  elect(name: string, isDone?: () => boolean): this {
    this.now += 2 * timeout;
    if (this.at(name).role === "leader") this.at(name).tick();
    this.at(name).campaign();
    this.settle(isDone);
    return this;
  }

  write(name: string, ...commands: string[]): void {
    const refusal = this.at(name).propose(commands);
    if (refusal !== null) throw new Error(`${name} refused: ${refusal.kind}`);
    this.settle();
  }

  reconfigure(name: string, voters: string, learners = "") {
    return this.at(name).reconfigure({
      voters: voters.split(""),
      learners: learners.split(""),
      isPinned: false,
    });
  }

  /** Begins a read. The list gets its index when it is confirmed. */
  read(name: string): number[] {
    const confirmed: number[] = [];
    this.at(name).read((index) => confirmed.push(index));
    return confirmed;
  }

  /** Lets time pass, with all timers and messages, for `ms` or until `isDone`. */
  run(ms: number, isDone = () => false): void {
    const end = this.now + ms;
    while (this.now < end && !isDone()) {
      const arrival = (this.mail[0]?.sentAt ?? Infinity) + this.latency;
      this.now = Math.max(
        this.now,
        Math.min(end, arrival, ...Array.from(this.members.values(), ({ deadline }) => deadline)),
      );
      if (arrival <= this.now) this.deliver([this.mail.shift()!]);
      for (const raft of this.members.values()) if (raft.deadline <= this.now) raft.tick();
    }
  }
}
