// Paxos for one value (Lamport 1998, "The Part-Time Parliament"). Every node is proposer, acceptor and learner.
// Two majorities always meet in an acceptor, which remembers what it has promised and accepted.
import { algorithm, type ExplainingNode } from "lightcone";

type Vote = { ballot: number; value: string };
type Messages = {
  PREPARE: { ballot: number };
  PROMISE: { ballot: number; accepted: Vote | null };
  ACCEPT: Vote;
  ACCEPTED: { ballot: number };
  REJECT: { ballot: number; promised: number };
  CHOSEN: { value: string };
};

type Node = ExplainingNode<Messages, object, { promised: number }, object>;

function reject({ disk: { promised }, send, explain }: Node, ballot: number, proposer: string) {
  explain(`rejects ballot ${ballot}`, `it has promised ballot ${promised}`);
  send(proposer, "REJECT", { ballot, promised });
}

export default algorithm<Messages>()({
  name: "Paxos",
  about: "Consensus: the nodes choose one of the proposed values, whichever of them crash.",
  nodes: ["A", "B", "C"],
  links: "lossy",
  options: { timeout: 200, backOff: true },
  state: () => ({ phase: "idle", value: "", highest: 0, seen: 0, votes: [] as string[] }),
  disk: () => ({ ballot: 0, promised: 0, accepted: null as Vote | null, chosen: null as string | null }),
  label: ({ disk: { chosen, accepted, promised } }) => {
    if (chosen !== null) return `chose ${chosen}`;
    if (accepted?.ballot === promised) return `accepted ${accepted.value}`;
    return promised > 0 ? `promised ${promised}` : "idle";
  },
  inputs: { propose: { values: ["milk", "eggs", "tea"], times: 4 } },
  actions: {
    propose({ state: s, after }, value: string) {
      if (s.phase !== "idle") return;
      s.phase = "waiting";
      s.value = value;
      after(0, "prepare");
    },
  },
  timers: {
    prepare({ state: s, disk, id, all, options, send, after, random, explain }) {
      if (disk.chosen !== null) return;
      let reason = `its time for ballot ${disk.ballot} is up`;
      if (s.phase === "waiting")
        reason = s.seen > 0 ? `its ballot ${disk.ballot} was rejected` : `it wants to propose ${s.value}`;
      // The next of this node's own ballots: with three nodes, A has 1, 4, 7 and so on.
      disk.ballot = Math.max(disk.ballot, disk.promised, s.seen) + 1;
      while ((disk.ballot - 1) % all.length !== all.indexOf(id)) disk.ballot++;
      explain(`starts ballot ${disk.ballot}`, reason);
      s.phase = "preparing";
      s.highest = 0;
      s.votes = [];
      send(all, "PREPARE", { ballot: disk.ballot });
      after(options.timeout * (1 + random()), "prepare");
    },
  },
  on: {
    PREPARE(n, { ballot }, from) {
      if (ballot < n.disk.promised) return reject(n, ballot, from);
      n.explain(`promises ballot ${ballot}`, "it remembers no higher promise");
      n.disk.promised = ballot;
      n.send(from, "PROMISE", { ballot, accepted: n.disk.accepted });
    },
    PROMISE({ state: s, disk, all, send, explain }, { ballot, accepted }, from) {
      if (s.phase !== "preparing" || ballot !== disk.ballot || s.votes.includes(from)) return;
      // A value that may have been chosen replaces the proposer's own.
      if (accepted !== null && accepted.ballot > s.highest) {
        s.highest = accepted.ballot;
        s.value = accepted.value;
      }
      s.votes.push(from);
      if (s.votes.length <= all.length / 2) return;
      const reported = s.highest > 0 ? `${s.value} from ballot ${s.highest}` : "no accepted value";
      explain(`proposes ${s.value}`, `a majority has promised, and reports ${reported}`);
      s.phase = "accepting";
      s.votes = [];
      send(all, "ACCEPT", { ballot, value: s.value });
    },
    ACCEPT(n, { ballot, value }, from) {
      if (ballot < n.disk.promised) return reject(n, ballot, from);
      n.explain(`accepts ${value}`, `it remembers no promise above ballot ${ballot}`);
      n.disk.promised = ballot;
      n.disk.accepted = { ballot, value };
      n.send(from, "ACCEPTED", { ballot });
    },
    ACCEPTED({ state: s, disk, all, peers, send, output, explain }, { ballot }, from) {
      if (s.phase !== "accepting" || ballot !== disk.ballot || s.votes.includes(from)) return;
      s.votes.push(from);
      if (s.votes.length <= all.length / 2) return;
      explain(`chooses ${s.value}`, `a majority has accepted ballot ${ballot}`);
      s.phase = "done";
      if (disk.chosen !== s.value) output(s.value);
      disk.chosen = s.value;
      send(peers, "CHOSEN", { value: s.value });
    },
    REJECT({ state: s, disk, options, after, random }, { ballot, promised }) {
      if (ballot !== disk.ballot || (s.phase !== "preparing" && s.phase !== "accepting")) return;
      s.phase = "waiting";
      s.seen = promised;
      // Without a pause, two proposers can outbid each other for ever.
      after(options.backOff ? options.timeout * (0.25 + random()) : 0, "prepare");
    },
    CHOSEN({ disk, output, explain }, { value }, from) {
      if (disk.chosen === value) return;
      explain(`learns ${value}`, `${from} has chosen it`);
      output(value);
      disk.chosen = value;
    },
  },
  always: { "one value is chosen": (all) => new Set(all.flatMap((n) => n.outputs)).size < 2 },
  atEnd: {
    "every proposer knows": (all) => all.every((n) => n.state.phase === "idle" || n.disk.chosen !== null),
  },
});
