// The bug: the backup takes over after five silent ticks, although the primary may only be slow.
import { algorithm } from "lightcone";
export default algorithm()({
  nodes: ["P", "B"],
  options: { bug: true },
  state: (id) => ({ leads: id === "P", missed: 0 }),
  label: (n) => (n.state.leads ? "leads" : "follows"),
  start(n) {
    n.after(50, "tick");
  },
  timers: {
    tick(n) {
      if (n.id === "P") n.send("B", "BEAT", {});
      else if (++n.state.missed === 5) {
        n.send("P", "FENCE", {});
        if (n.options.bug) n.state.leads = true;
      }
      n.after(50, "tick");
    },
  },
  on: {
    BEAT(n) {
      n.state.missed = 0;
    },
    FENCE(n) {
      n.state.leads = false;
      n.send("B", "FENCED", {});
    },
    FENCED(n) {
      n.state.leads = true;
    },
  },
  always: { "one leads": (all) => all.filter((n) => n.state.leads).length < 2 },
});
