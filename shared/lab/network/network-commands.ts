/** The commands that break and mend the network, and how Ctrl+Z undoes each. */
import type { CommandParams } from "../../contract/contract.ts";
import { LabError } from "../../contract/errors.ts";
import type { Handlers } from "../../contract/handlers.ts";
import { connectionFaults } from "../../faults/connections.ts";
import { withoutAbsent } from "../../fields.ts";
import type { LabCluster } from "../cluster.ts";
import type { ConnectionAction, Network } from "./network.ts";

export function networkHandlers(cluster: () => LabCluster) {
  return {
    "link.set": ({ from, to, settings }) => setLinks(cluster(), [{ from, to }], settings),
    "links.set": ({ links, settings }) => setLinks(cluster(), links, settings),
    ...connectionHandlers(cluster),
    "partition.make": (params) => partitionWithUndo(cluster(), (network) => network.makePartition(params)),
    "partition.heal": ({ all }) => {
      const { network, undo } = cluster();
      const act = network.undoable(() => network.heal(all ?? false));
      if (act !== null)
        undo.push({ label: "Block the links again", now: "the links are blocked again", ...act });
    },
    "rule.end": ({ name }) => {
      const { network } = cluster();
      if (network.rulesNamed(name).length === 0)
        throw new LabError("wrong_state", `No message rule named “${name}” is in force.`);
      network.endRule(name);
    },
  } satisfies Partial<Handlers>;
}

export function partitionWithUndo({ network, undo }: LabCluster, make: (network: Network) => void): void {
  const isFirst = network.partition === null;
  const act = network.undoable(() => make(network));
  const texts = isFirst
    ? { label: "Heal the partition", now: "the partition is healed" }
    : { label: "Restore the previous partition", now: "the previous partition is restored" };
  if (act !== null) undo.push({ ...texts, ...act });
}

type ConnectionCommand = (typeof connectionFaults)[ConnectionAction["name"]]["commands"][0];

/** The parameters of such a command are the value of its action. */
function connectionHandlers(cluster: () => LabCluster): Pick<Handlers, ConnectionCommand> {
  const entries = Object.entries(connectionFaults).map(([name, { commands }]) => [
    commands[0],
    (value: object) => cluster().network.breakConnections({ name, value } as ConnectionAction),
  ]);
  return Object.fromEntries(entries) as Pick<Handlers, ConnectionCommand>;
}

type LinkPair = CommandParams<"links.set">["links"][number];

function setLinks(
  { network, undo }: LabCluster,
  links: readonly LinkPair[],
  settings: CommandParams<"links.set">["settings"],
): void {
  const pairs = links.map(({ from, to }) => [from, to] as const);
  const act = network.undoable(() => network.setLinks(pairs, withoutAbsent(settings)));
  if (act !== null) {
    const which = describeLink(links);
    undo.push({
      label: `Set ${which} back`,
      now: `${which} ${links.length === 1 ? "is as it was" : "are as they were"}`,
      ...act,
    });
  }
}

function describeLink(links: readonly LinkPair[]): string {
  const [{ from, to } = { from: "", to: "" }] = links;
  if (links.length === 1) return `the link ${from} → ${to}`;
  if (links.every((link) => [link.from, link.to].includes(from) && [link.from, link.to].includes(to)))
    return `the links between ${from} and ${to}`;
  const shared = [from, to].find((node) => links.every((link) => link.from === node || link.to === node));
  return shared === undefined ? `${links.length} links` : `the links of ${shared}`;
}
