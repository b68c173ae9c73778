// The two generals (Akkoyunlu, Ekanadham and Huber 1975; Gray 1978). Both must attack, or neither.
// They confirm each other's messages. If messages can be lost, no number of them is enough: one is always the last.
import { algorithm } from "lightcone";

export default algorithm<{ ATTACK: { number: number } }>()({
  name: "Two generals",
  about: "Two nodes try to agree on an attack by confirming each other's messages.",
  nodes: ["A", "B"],
  links: "fifo",
  options: { messages: 3 },
  state: () => ({ plan: "idle", heard: 0 }),
  label: (n) => n.state.plan,
  inputs: { propose: { nodes: ["A"], times: 1 } },
  start(n) {
    if (n.all.length !== 2) throw new Error("The two generals need exactly two nodes.");
  },
  actions: {
    propose(n) {
      if (n.state.plan !== "idle") return;
      n.state.plan = n.options.messages > 1 ? "waits" : "attacks";
      n.explain(n.state.plan, n.state.plan === "waits" ? "it expects message 2" : "it expects no answer");
      n.send(n.peers, "ATTACK", { number: 1 });
    },
  },
  on: {
    ATTACK(n, { number }, from) {
      if (number <= n.state.heard) return;
      n.state.heard = number;
      // A general attacks when it has got the last message that it can expect.
      n.state.plan = number + 2 <= n.options.messages ? "waits" : "attacks";
      if (n.state.plan === "waits") n.explain("waits", `it expects message ${number + 2}`);
      else n.explain("attacks", `message ${number} is the last that it can expect`);
      if (number < n.options.messages) n.send(from, "ATTACK", { number: number + 1 });
    },
  },
  atEnd: {
    "both or neither"(all) {
      const attackers = all.filter((n) => n.state.plan === "attacks");
      return attackers.length === 0 || attackers.length === all.length;
    },
  },
});
