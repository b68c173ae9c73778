// The bully election (Garcia-Molina 1982), in the short form of the textbooks. The highest node that is up wins.
// A node takes silence for a crash, so every answer must arrive in time.
import { algorithm, type ExplainingNode } from "lightcone";

type State = { leader: string | null }; // It is null during an election.
type Messages = { ELECT: {}; ALIVE: {}; LEADER: {} };
type Node = ExplainingNode<Messages, State, object, { timeout: number }>;

function elect(n: Node, reason: string) {
  const higher = n.all.slice(n.all.indexOf(n.id) + 1);
  if (higher.length === 0) return win(n, "no node is higher");
  n.explain("calls an election", reason);
  n.state.leader = null;
  n.send(higher, "ELECT", {});
  n.after(n.options.timeout, "win");
}

function win(n: Node, reason: string) {
  n.explain("wins", reason);
  n.state.leader = n.id;
  n.send(n.peers, "LEADER", {});
}

export default algorithm<Messages>()({
  name: "Bully election",
  about: "Leader election: the highest node that is up wins.",
  nodes: ["N1", "N2", "N3"],
  links: "fifo",
  maxDelay: 40,
  crashes: 2,
  options: { timeout: 200 },
  state: (): State => ({ leader: null }),
  label({ id, state }) {
    if (state.leader === null) return "electing";
    return state.leader === id ? "leader" : `follows ${state.leader}`;
  },
  inputs: { suspect: { times: 3 } },
  start: (n) => elect(n, "it has just started"),
  actions: {
    suspect(n) {
      if (n.state.leader !== null) elect(n, "it suspects the leader");
    },
  },
  on: {
    ELECT(n, _body, from) {
      n.send(from, "ALIVE", {});
      if (n.state.leader !== null) elect(n, `the lower node ${from} has called one`);
    },
    ALIVE(n) {
      if (n.state.leader !== null) return;
      n.cancel("win");
      n.after(3 * n.options.timeout, "retry"); // The higher node may crash before it wins.
    },
    LEADER(n, _body, from) {
      if (n.all.indexOf(from) >= n.all.indexOf(n.state.leader ?? n.id)) {
        n.explain(`follows ${from}`, "it knows of no higher leader");
        n.state.leader = from;
        n.cancel("win");
        n.cancel("retry");
      } else if (n.state.leader !== null) elect(n, `${from} claims to lead, but ${n.state.leader} is higher`);
    },
  },
  timers: {
    win: (n) => win(n, "its time is up, and it has no answer from a higher node"),
    retry: (n) => elect(n, "it got an answer, but then heard of no higher leader in time"),
  },
  atEnd: {
    "all follow one leader"(all) {
      const leaders = new Set(all.filter((n) => n.up).map((n) => n.state.leader));
      return leaders.size < 2 && !leaders.has(null);
    },
  },
});
