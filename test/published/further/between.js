// The bug: after a restart the sender takes for granted that both replicas got the data.
import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["S", "A", "B"],
  crashes: 1,
  options: { bug: true },
  state: () => ({}),
  disk: () => ({ sent: false, data: false, done: false, lives: 0 }),
  inputs: { put: { nodes: ["S"], times: 1 } },
  start(n) {
    n.disk.lives++;
    if (!n.disk.sent) return;
    if (!n.options.bug) n.send(n.peers, "DATA", {});
    n.send(n.peers, "DONE", {});
  },
  actions: {
    put(n) {
      n.disk.sent = true;
      n.send(n.peers, "DATA", {});
    },
  },
  on: {
    DATA(n) {
      n.disk.data = true;
    },
    DONE(n) {
      n.disk.done = true;
    },
  },
  always: {
    "replicas that never crashed agree": ([, a, b]) =>
      !(a.disk.done && b.disk.done && a.disk.lives + b.disk.lives === 2) || a.disk.data === b.disk.data,
  },
});
