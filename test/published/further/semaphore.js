// A semaphore for two. The bug: <= lets a third client in.
import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["S", "A", "B", "C"],
  options: { bug: true },
  state: () => ({ mode: "idle", out: 0 }),
  inputs: { want: { nodes: ["A", "B", "C"], times: 3 } },
  actions: {
    want(n) {
      if (n.state.mode !== "idle") return;
      n.state.mode = "wanting";
      n.send("S", "ASK", {});
    },
  },
  on: {
    ASK(n, _, f) {
      if (n.options.bug ? n.state.out <= 2 : n.state.out < 2) {
        n.state.out++;
        n.send(f, "OK", {});
      }
    },
    OK(n) {
      n.state.mode = "inside";
    },
  },
  always: { "two inside at most": (all) => all.filter((n) => n.state.mode === "inside").length <= 2 },
});
