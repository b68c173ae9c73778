// A snapshot of a running system (Chandy and Lamport 1985). The nodes are banks that pay each other.
// A marker divides each link into the payments before the snapshot and those after it, if the link keeps their order.
import { algorithm, type ExplainingNode } from "lightcone";

type Messages = { PAY: { amount: number }; MARKER: {} };
// `open` has the nodes whose marker has not come yet.
type State = { balance: number; saved: number | null; inTransit: number; open: string[] };
type Node = ExplainingNode<Messages, State, object, object>;

function saveOnce({ state: s, peers, send, output, explain }: Node, reason: string) {
  if (s.saved !== null) return;
  s.saved = s.balance;
  s.open = [...peers];
  explain(`saves $${s.balance}`, reason);
  output(`saves $${s.balance}`);
  send(peers, "MARKER", {});
}

export default algorithm<Messages>()({
  name: "Chandy-Lamport",
  about: "A consistent snapshot of banks that go on paying each other.",
  nodes: ["A", "B", "C"],
  links: "fifo",
  state: (): State => ({ balance: 100, saved: null, inTransit: 0, open: [] }),
  label: (n) => `$${n.state.balance}`,
  inputs: { pay: { values: [10, 20, 30], times: 40 }, snapshot: { times: 1 } },
  actions: {
    pay({ state: s, send, id, all }, amount: number) {
      if (s.balance < amount) return;
      s.balance -= amount;
      const next = all[(all.indexOf(id) + 1) % all.length]!;
      send(next, "PAY", { amount });
    },
    snapshot: (n) => saveOnce(n, "it is asked for a snapshot"),
  },
  on: {
    PAY({ state: s, output, explain }, { amount }, from) {
      s.balance += amount;
      if (s.saved === null) return;
      if (!s.open.includes(from))
        return explain(`leaves $${amount} out of the snapshot`, `the marker from ${from} came first`);
      // It comes after this node's snapshot and before the sender's marker, so it was on its way.
      s.inTransit += amount;
      explain(`counts $${amount} as in transit`, `it has saved, and has no marker from ${from} yet`);
      output(`$${amount} in transit`);
    },
    MARKER(n, _body, from) {
      saveOnce(n, `a marker has come from ${from}`);
      n.state.open = n.state.open.filter((peer) => peer !== from);
    },
  },
  always: {
    "the snapshot adds up": (all) => {
      const isComplete = all.every((n) => n.state.saved !== null && n.state.open.length === 0);
      if (!isComplete) return true;
      return all.reduce((sum, n) => sum + n.state.saved! + n.state.inTransit, 0) === 100 * all.length;
    },
  },
  atEnd: { "the snapshot ends": (all) => all.every((n) => n.state.open.length === 0) },
});
