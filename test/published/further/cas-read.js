// Paxos with serial reads. The bug: a read that finds no vote answers at once, so a half-done write appears later (CASSANDRA-12126).
import { algorithm } from "lightcone";
// One client K: it writes once, may give up, and then reads. After a read of nothing, the write must never appear.
export default algorithm()({
  nodes: ["K", "A", "B", "C"],
  links: "lossy",
  options: { bug: true },
  state: () => ({ ballot: 0, op: null, phase: 0, got: [], best: 0, value: null, promised: 0, voted: 0 }),
  label: (n) =>
    n.id === "K" ? (n.state.op ?? "idle") : `promised ${n.state.promised}, has ${n.state.value}`,
  inputs: { request: { nodes: ["K"] } },
  actions: {
    request(n) {
      const s = n.state;
      if (s.op) return;
      Object.assign(s, { op: s.ballot++ ? "read" : "write", phase: 1, got: [], best: 0, value: null });
      n.send(n.peers, "PREPARE", { b: s.ballot });
      n.after(100, "giveUp");
    },
  },
  timers: {
    giveUp(n) {
      n.state.op = null;
      n.state.phase = 0;
    },
  },
  on: {
    PREPARE({ state: s, send }, { b }) {
      if (b <= s.promised) return;
      s.promised = b;
      send("K", "PROMISE", { b, voted: s.voted, value: s.value });
    },
    PROMISE(n, { b, voted, value }, f) {
      const s = n.state;
      if (s.phase !== 1 || b !== s.ballot || s.got.includes(f)) return;
      if (voted > s.best) {
        s.best = voted;
        s.value = value;
      }
      if (s.got.push(f) < 2) return;
      if (s.op === "write") s.value = "x";
      else if (n.options.bug && s.best === 0) return done(n);
      s.phase = 2;
      s.got = [];
      n.send(n.peers, "PROPOSE", { b, value: s.value });
    },
    PROPOSE({ state: s, send }, { b, value }) {
      if (b < s.promised) return;
      Object.assign(s, { promised: b, voted: b, value });
      send("K", "ACCEPTED", { b });
    },
    ACCEPTED(n, { b }, f) {
      const s = n.state;
      if (s.phase === 2 && b === s.ballot && !s.got.includes(f) && s.got.push(f) === 2) done(n);
    },
  },
  always: { "reads agree": ([k]) => new Set(k.outputs).size < 2 },
});
function done(n) {
  n.output(n.state.value ?? "nothing");
  n.state.op = null;
  n.state.phase = 0;
  n.cancel("giveUp");
}
