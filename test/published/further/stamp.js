// Last writer wins with names inside strings. The bug: stamps are compared as text, so 10 comes before 9.
import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["A", "B", "C"],
  options: { bug: true },
  state: () => ({ stamp: "8:" }),
  actions: {
    write(n) {
      n.state.stamp = `${parseInt(n.state.stamp) + 1}:${n.id}`;
      n.output(n.state.stamp);
      n.send(n.peers, "SET", { stamp: n.state.stamp });
    },
  },
  on: {
    SET(n, { stamp }) {
      const p = (s) => (n.options.bug ? s : s.padStart(6, "0"));
      if (p(stamp) > p(n.state.stamp)) {
        n.state.stamp = stamp;
        n.output(stamp);
      }
    },
  },
  always: {
    "never backwards": (all) =>
      all.every((n) => n.outputs.every((o, i) => !i || parseInt(o) >= parseInt(n.outputs[i - 1]))),
  },
});
