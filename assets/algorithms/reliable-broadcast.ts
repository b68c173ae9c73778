// Reliable broadcast (Hadzilacos and Toueg 1993), the eager way. A sender may crash between two sends.
// So each node relays a message when it first gets it: if one surviving node delivers it, all do.
import { algorithm } from "lightcone";

export default algorithm<{ NEWS: { text: string } }>()({
  name: "Reliable broadcast",
  about: "All surviving nodes deliver the same messages, even if a sender crashes halfway.",
  nodes: ["A", "B", "C"],
  links: "unordered",
  crashes: 2,
  restarts: false,
  options: { relay: true },
  state: () => ({ delivered: [] as string[] }),
  label: (n) => `has ${n.state.delivered.join(", ") || "nothing"}`,
  inputs: { broadcast: { times: 4 } },
  actions: {
    broadcast(n, text: string) {
      if (n.state.delivered.includes(text)) return;
      n.state.delivered.push(text);
      n.output(text);
      n.send(n.peers, "NEWS", { text });
    },
  },
  on: {
    NEWS(n, { text }, from) {
      if (n.state.delivered.includes(text))
        return n.explain(`ignores ${text}`, "it has delivered it already");
      n.explain(`delivers ${text}`, `its first copy has come, from ${from}`);
      n.state.delivered.push(text);
      n.output(text);
      const others = n.peers.filter((peer) => peer !== from);
      if (n.options.relay) n.send(others, "NEWS", { text });
    },
  },
  always: {
    "nothing is delivered twice": (all) => all.every((n) => new Set(n.outputs).size === n.outputs.length),
  },
  atEnd: {
    "all or none"(all) {
      const survivors = all.filter((n) => n.up);
      const delivered = survivors.flatMap((n) => n.state.delivered);
      return survivors.every((n) => delivered.every((text) => n.state.delivered.includes(text)));
    },
  },
});
