// Three philosophers. The bug: each takes its own fork first, so all three can wait for ever.
import { algorithm } from "lightcone";
const forks = (n) => {
  const f = [n.id, n.all[(n.all.indexOf(n.id) + 1) % 3]];
  return n.options.bug ? f : f.sort();
};
export default algorithm()({
  nodes: ["A", "B", "C"],
  options: { bug: true },
  state: () => ({ mode: "hungry", has: 0, queue: [] }),
  label: (n) => n.state.mode,
  start(n) {
    n.send(forks(n)[0], "TAKE", {});
  },
  on: {
    TAKE(n, _, f) {
      if (n.state.queue.push(f) === 1) n.send(f, "FORK", {});
    },
    FORK(n) {
      if (++n.state.has === 1) return n.send(forks(n)[1], "TAKE", {});
      n.state.mode = "eating";
      n.after(10, "full");
    },
    PUT(n) {
      n.state.queue.shift();
      if (n.state.queue.length) n.send(n.state.queue[0], "FORK", {});
    },
  },
  timers: {
    full(n) {
      n.state.mode = "done";
      n.send(forks(n), "PUT", {});
    },
  },
  always: { "one eats": (all) => all.filter((n) => n.state.mode === "eating").length < 2 },
  atEnd: { "all have eaten": (all) => all.every((n) => n.state.mode === "done") },
});
