/** The store's part of the dialog New cluster: quorum, zones, consistency, failure detection and replication. */
import { useState } from "react";
import { presets } from "../../../../shared/contract/state.ts";
import { membershipPresets } from "../../../../shared/kinds/store/membership/presets.ts";
import type { Chosen } from "../../../base/kind-views.ts";
import { InputField, SelectField } from "../../../base/ui/field.tsx";
import type { KindForm } from "../../../base/ui/kind-fields.tsx";
import {
  quorumHint,
  quorumProblem,
  formOf,
  replicationProblem,
  settingsFrom,
  votersHint,
} from "./replication.ts";
import { ReplicationFields } from "./replication-fields.tsx";
import { useZoneForm } from "./zone-fields.tsx";

type Preset = (typeof presets)[number];

const presetLabels: Record<Preset, string> = {
  lab: "lab: fast, a killed node is declared dead in under 2 s",
  lan: "lan: the timing of real clusters",
  classroom: "classroom: slow enough to watch",
};

export function useStoreForms({ lab: running, nodes }: Chosen): { store: KindForm } {
  // Only a running store has settings to begin with.
  const lab = (running?.cluster.kind ?? "store") === "store" ? running : null;
  const [preset, setPreset] = useState<Preset>(lab?.cluster.preset ?? "lab");
  const [quorum, setQuorum] = useState({
    n: String(lab?.cluster.n ?? 3),
    r: String(lab?.cluster.r ?? 2),
    w: String(lab?.cluster.w ?? 2),
  });
  const [replication, setReplication] = useState(() => {
    // The other settings are in a closed section, so they begin with their defaults.
    const { consistency, voters } = formOf(lab?.cluster.replication ?? {});
    return { ...formOf({}), consistency, voters };
  });
  const numbers = { n: Number(quorum.n), r: Number(quorum.r), w: Number(quorum.w) };
  const zones = useZoneForm(lab?.cluster, nodes);
  const store: KindForm = {
    params: { ...numbers, preset, replication: settingsFrom(replication), ...zones.params },
    problem: quorumProblem(numbers) ?? replicationProblem(replication) ?? zones.problem ?? null,
    hint:
      replication.consistency !== "eventual" ? votersHint(nodes, replication) : quorumHint(nodes, numbers),
    besideNodes: (["n", "r", "w"] as const).map((name) => (
      <InputField
        key={name}
        label={{ n: "N, replicas", r: "R, to read", w: "W, to write" }[name]}
        inputMode="numeric"
        value={quorum[name]}
        onValue={(next) => setQuorum({ ...quorum, [name]: next })}
      />
    )),
    fields: (
      <>
        {zones.fields}
        <SelectField
          label="Consistency"
          {...(replication.consistency === "paper" && {
            hint: "Strong, without pre-vote, and with one entry in a message. The cluster begins with a leader.",
          })}
          value={replication.consistency}
          onValue={(consistency) => setReplication({ ...replication, consistency })}
        >
          <option value="eventual">eventual: quorums; concurrent writes become siblings</option>
          <option value="strong">strong: Raft; one order, and a minority refuses</option>
          <option value="paper">Raft as in the paper: you start each election</option>
        </SelectField>
        {replication.consistency !== "eventual" && (
          <InputField
            label="Voters, at most"
            inputMode="numeric"
            value={replication.voters}
            onValue={(voters) => setReplication({ ...replication, voters })}
          />
        )}
        <SelectField
          label="Failure detection"
          hint={`Probes every ${membershipPresets[preset].probeInterval} ms.`}
          value={preset}
          onValue={setPreset}
          options={presets.map((each) => [each, presetLabels[each]])}
        />
        <ReplicationFields fields={replication} onChange={setReplication} />
      </>
    ),
  };
  return { store };
}
