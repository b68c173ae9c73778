// Two-phase commit (Gray 1978). The first node coordinates. A participant that has voted yes is prepared:
// it may no longer decide alone, so it waits for as long as the coordinator is away.
import { algorithm, type ExplainingNode } from "lightcone";

type Outcome = "commit" | "abort";
type Disk = { phase: "idle" | "collecting" | "prepared" | Outcome };
type Messages = { PREPARE: {}; VOTE: { yes: boolean }; ASK: {}; DECISION: { outcome: Outcome } };
type Node = ExplainingNode<Messages, object, Disk, object>;

function decide({ id, all, peers, disk, send, output, explain }: Node, outcome: Outcome, reason: string) {
  disk.phase = outcome; // On the coordinator, this is the point of no return.
  output(outcome);
  explain(`${outcome}s`, reason);
  if (id === all[0]) send(peers, "DECISION", { outcome });
}

export default algorithm<Messages>()({
  name: "Two-phase commit",
  about: "Atomic commitment: all nodes commit a transaction, or none does.",
  nodes: ["Coordinator", "A", "B"],
  links: "lossy",
  options: { timeout: 200 },
  state: () => ({ voters: [] as string[], willing: true }),
  disk: (): Disk => ({ phase: "idle" }),
  label: (n) => n.disk.phase,
  inputs: { begin: { nodes: ["Coordinator"], times: 1 }, refuse: { nodes: ["A", "B"], times: 1 } },
  start(n) {
    if (n.disk.phase === "collecting") decide(n, "abort", "it has restarted without a decision");
    if (n.disk.phase === "prepared") n.after(0, "ask");
  },
  actions: {
    begin(n) {
      if (n.disk.phase !== "idle") return;
      n.disk.phase = "collecting";
      n.send(n.peers, "PREPARE", {});
      n.after(n.options.timeout, "timeout");
    },
    refuse(n) {
      n.state.willing = false;
    },
  },
  on: {
    PREPARE(n, _body, from) {
      if (n.disk.phase === "idle" && !n.state.willing) decide(n, "abort", "it is not willing to commit");
      else if (n.disk.phase === "abort") n.explain("votes no", "it has already aborted");
      else if (n.disk.phase === "idle") {
        n.disk.phase = "prepared";
        n.explain("votes yes", "it is willing to commit");
      }
      n.send(from, "VOTE", { yes: n.disk.phase !== "abort" });
      n.after(1.5 * n.options.timeout, "ask");
    },
    VOTE(n, { yes }, from) {
      if (n.disk.phase !== "collecting" || n.state.voters.includes(from)) return;
      n.state.voters.push(from);
      if (!yes) decide(n, "abort", `${from} has voted no`);
      else if (n.state.voters.length === n.peers.length) decide(n, "commit", "all have voted yes");
    },
    ASK(n, _body, from) {
      // A coordinator that knows of no transaction cannot have committed it: presumed abort.
      if (n.disk.phase === "idle")
        decide(n, "abort", `${from} asks about a transaction that it does not know`);
      else if (n.disk.phase === "commit" || n.disk.phase === "abort")
        n.send(from, "DECISION", { outcome: n.disk.phase });
    },
    DECISION(n, { outcome }, from) {
      if (n.disk.phase === "idle" || n.disk.phase === "prepared")
        decide(n, outcome, `${from} has decided to ${outcome}`);
    },
  },
  timers: {
    timeout(n) {
      if (n.disk.phase !== "collecting") return;
      const missing = n.peers.filter((peer) => !n.state.voters.includes(peer));
      decide(n, "abort", `its time is up, and it has no vote from ${missing.join(" or ")}`);
    },
    ask(n) {
      if (n.disk.phase !== "prepared") return;
      n.explain("asks for the decision", "it is prepared, and may not decide alone");
      n.send(n.all[0]!, "ASK", {});
      n.after(1.5 * n.options.timeout, "ask");
    },
  },
  always: { "one outcome": (all) => new Set(all.flatMap((n) => n.outputs)).size < 2 },
  atEnd: { "nobody is in doubt": (all) => all.every((n) => n.disk.phase !== "prepared") },
});
