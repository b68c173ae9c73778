/** What a person needs for a client of their own: addresses and folders to copy, and the client's location. */
import type { SystemState } from "../../../shared/contract/state.ts";
import { labStore, useLab } from "../../base/store.ts";
import { CopiedList } from "../../base/ui/copied-list.tsx";
import { Section } from "../../base/ui/event-parts.tsx";
import { SelectField } from "../../base/ui/field.tsx";
import { Fold } from "../../base/ui/fold.tsx";
import styles from "./system.module.css";

/** Only an advertised address leads through the lab's links. */
export function OwnClient(props: { readonly system: SystemState; readonly isFolded: boolean }) {
  const { nodes, logins, clientsAt } = props.system;
  const Part = props.isFolded ? Fold : Section;
  const names = Object.keys(nodes);
  const all = Object.values(nodes).flatMap(({ addresses }) => Object.entries(addresses));
  const direct = [...new Set(all.flatMap(([port, { advertise }]) => (advertise === undefined ? port : [])))];
  // A port that no node dials is most likely the one for clients.
  const ports = [...new Set([...direct, ...all.map(([port]) => port)])];
  const rows = ports.flatMap((port) =>
    // The nodes of an included system have other ports.
    names
      .filter((node) => port in nodes[node]!.addresses)
      .map((node) => {
        const { listen, advertise = listen } = nodes[node]!.addresses[port]!;
        return { name: `${node} ${port}`, what: `the ${port} address of ${node}`, text: advertise };
      }),
  );
  if (rows.length === 0) return null;
  const loginRows = logins.map(({ node, command }) => ({
    name: `${node} login`,
    what: `the command that logs in to ${node}`,
    text: command,
    cut: "end" as const,
  }));
  const hint =
    clientsAt === null
      ? "Partitions do not affect it."
      : `Partitions affect it as they do ${clientsAt}${direct.length === 0 ? "" : `, except on ${direct.join(", ")}`}.`;
  return (
    <Part title="Your own client">
      <div className={styles["stack"]}>
        <CopiedList rows={[...rows, ...loginRows]} />
        <SelectField
          label="Its location"
          hint={hint}
          value={clientsAt ?? ""}
          onValue={(node) =>
            void labStore.getState().run("clients.locate", { node: node === "" ? null : node })
          }
          options={[["", "Nowhere"], ...names.map((node) => [node, `At ${node}`] as const)]}
        />
      </div>
    </Part>
  );
}

/** For the inspector of a live node. */
export function NodeAddresses({ node }: { readonly node: string }) {
  const known = useLab(({ mode, lab }) => (mode.kind === "live" ? lab?.system?.nodes[node] : undefined));
  if (known === undefined) return null;
  const rows = Object.entries(known.addresses).flatMap(([port, { listen, advertise }]) => [
    { name: port, what: `the ${port} address of ${node}`, text: advertise ?? listen },
    ...(advertise === undefined
      ? []
      : [{ name: `${port}, direct`, what: `the direct ${port} address of ${node}`, text: listen }]),
  ]);
  return (
    <Section title="Addresses">
      <CopiedList
        rows={[...rows, { name: "folder", what: `the data directory of ${node}`, text: known.folder }]}
      />
    </Section>
  );
}
