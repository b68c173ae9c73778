/** Chooses and adds the clients of the form. Each keeps its node, and whether it has a causal session. */
import { numberedClient } from "../../shared/trace/clients/names.ts";
import { useData } from "./operations.ts";

export function chooseClient(next: string): void {
  const { client, clients, node, asked, chosenFor } = useData.getState();
  const kept = clients.get(next);
  if (next === client || kept === undefined) return;
  // Strong was chosen for the key, and not for the client.
  const isStrong = asked.consistency === "strong";
  useData.setState({
    client: next,
    clients: new Map(clients).set(client, { node, isCausal: asked.consistency === "causal" }),
    node: kept.node,
    asked: isStrong ? asked : { ...asked, consistency: kept.isCausal ? "causal" : "" },
    chosenFor: isStrong ? chosenFor : null,
  });
}

/** The new client takes the first of `nodes` that no other uses. `shown` is the node of the present client. */
export function addClient(nodes: readonly string[], shown: string | null): void {
  const { client, clients, asked, mode } = useData.getState();
  const used = new Set([...clients].map(([name, { node }]) => (name === client ? shown : node)));
  const name = numberedClient(clients.size + 1);
  const node = nodes.find((each) => !used.has(each)) ?? shown;
  useData.setState({
    node: shown,
    clients: new Map(clients).set(name, { node, isCausal: asked.consistency === "causal" }),
    // Without a context, one client would replace another's value unseen.
    mode: clients.size === 1 && mode === "coordinator" ? "answer" : mode,
  });
  chooseClient(name);
}
