// The Byzantine generals with oral messages, OM(1) (Lamport, Shostak and Pease 1982). The first node gives an order.
// Each lieutenant tells the others what it heard, and follows the majority. One traitor needs three loyal nodes.
// This traitor lies, but is never silent. Against silence, a timer would count a missing message as "retreat".
import { algorithm, type ExplainingNode } from "lightcone";

type Order = "attack" | "retreat";
type State = { heard: Record<string, Order>; plan: Order | null };
type Messages = { ORDER: { order: Order }; HEARD: { order: Order } };
type Node = ExplainingNode<Messages, State, object, object>;

const opposite = (order: Order): Order => (order === "attack" ? "retreat" : "attack");
const otherLieutenants = (n: Node) => n.peers.slice(1);

function count(n: Node, order: Order, from: string) {
  n.state.heard[from] = order;
  const orders = Object.values(n.state.heard);
  if (orders.length < n.peers.length) return;
  const attacks = orders.filter((each) => each === "attack").length;
  n.state.plan = attacks > orders.length / 2 ? "attack" : "retreat"; // A tie means retreat.
  const tally = `it has heard ${attacks} for attack and ${orders.length - attacks} for retreat`;
  n.explain(`${n.state.plan}s`, attacks === orders.length / 2 ? `${tally}, and a tie means retreat` : tally);
}

export default algorithm<Messages>()({
  name: "Byzantine generals",
  about: "Loyal nodes agree on an order, although one node lies.",
  nodes: ["General", "A", "B", "C"],
  state: (): State => ({ heard: {}, plan: null }),
  label: (n) => (n.traitor ? "lies" : (n.state.plan ?? "waits")),
  inputs: { order: { nodes: ["General"], values: ["attack", "retreat"], times: 1 } },
  actions: {
    order(n, order: Order) {
      if (n.state.plan !== null) return;
      n.state.plan = order;
      n.send(n.peers, "ORDER", { order });
    },
  },
  on: {
    ORDER(n, { order }, from) {
      n.send(otherLieutenants(n), "HEARD", { order });
      count(n, order, from);
    },
    HEARD: (n, { order }, from) => count(n, order, from),
  },
  traitor: {
    actions: {
      // Every second lieutenant gets the opposite order.
      order(n, order: Order) {
        if (n.state.plan !== null) return;
        n.state.plan = order;
        n.explain("reverses every second order", "it is a traitor");
        for (const [index, peer] of n.peers.entries())
          n.send(peer, "ORDER", { order: index % 2 === 0 ? order : opposite(order) });
      },
    },
    on: {
      ORDER(n, { order }) {
        n.explain(`reports ${opposite(order)}`, `it is a traitor, and has heard ${order}`);
        n.send(otherLieutenants(n), "HEARD", { order: opposite(order) });
      },
    },
  },
  always: {
    // A loyal general counts too, so the lieutenants must obey it.
    "loyal nodes agree"(all) {
      const plans = all.filter((n) => !n.traitor).map((n) => n.state.plan);
      return !(plans.includes("attack") && plans.includes("retreat"));
    },
  },
  atEnd: {
    "loyal nodes decide": ([general, ...lieutenants]) =>
      general!.state.plan === null || lieutenants.every((n) => n.traitor || n.state.plan !== null),
  },
});
