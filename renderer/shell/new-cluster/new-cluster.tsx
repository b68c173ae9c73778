import { useState } from "react";
import { membershipPresets } from "../../../shared/store/membership/presets.ts";
import { type Preset, presets } from "../../../shared/store/membership/types.ts";
import type { LabState } from "../../../shared/contract/state.ts";
import { labStore, lacksCluster, useLab } from "../../base/store.ts";
import { Button } from "../../base/ui/button.tsx";
import { Dialog } from "../../base/ui/dialog.tsx";
import { Field, Input, Select } from "../../base/ui/field.tsx";
import { storageDefaults } from "../../../shared/contract/storage.ts";
import { type StorageForm, StorageFields } from "../../storage/storage-fields.tsx";
import { offerBack } from "../../session/clusters.ts";
import { plural } from "../../base/format.ts";
import styles from "../dialogs.module.css";
import { clusterProblem, quorumHint } from "./store/quorum.ts";
import { ReplicationFields } from "./store/replication-fields.tsx";
import { firstReplication, replicationProblem, settingsFrom } from "./store/replication.ts";
import type { ClusterConsistency } from "../../../shared/store/replication/strong-settings.ts";

const close = () => labStore.getState().openOverlay(null);

const presetWords: Record<Preset, string> = {
  lab: "lab: fast, a killed node is dead for all in under 2 s",
  lan: "lan: the timing of real clusters",
  classroom: "classroom: slow enough to watch",
};

/** The storage settings of the present nodes, as a start for the form. */
function storageOf(lab: LabState | null): StorageForm {
  const [node] = lab?.nodes ?? [];
  return { ...(node?.storage ?? storageDefaults), clockStore: node?.clockStore ?? "sqlite" };
}

const storageParams = ({ clockStore, ...storage }: StorageForm) => ({ clockStore, storage });

/** The state of the lab is that of the old cluster until that has ended. */
function progressText(lab: LabState | null, before: string | undefined, count: number): string {
  if (lab === null || lab.cluster.name === before) return "Starting…";
  const running = lab.nodes.filter(({ status }) => status === "running").length;
  return `${running} of ${plural(count, "node")} started`;
}

/** The dialog that ends the present cluster and starts a new one. */
export function NewCluster() {
  // The site has no cluster until its lab is opened.
  const lab = useLab(({ lab }) => (lab?.nodes.length === 0 ? null : lab));
  const isSite = useLab((state) => state.isSite);
  const [nodes, setNodes] = useState(String(lab?.nodes.length ?? 5));
  const [preset, setPreset] = useState<Preset>(lab?.cluster.preset ?? "lab");
  const [quorum, setQuorum] = useState({
    n: String(lab?.cluster.n ?? 3),
    r: String(lab?.cluster.r ?? 2),
    w: String(lab?.cluster.w ?? 2),
  });
  const [replication, setReplication] = useState(firstReplication);
  const [storage, setStorage] = useState<StorageForm>(() => storageOf(lab));
  const [busy, setBusy] = useState(false);
  const [before] = useState(lab?.cluster.name);
  const [isFirst] = useState(() => lacksCluster(labStore.getState()));
  const count = Number(nodes);
  const numbers = { n: Number(quorum.n), r: Number(quorum.r), w: Number(quorum.w) };
  const problem = clusterProblem(count, numbers) ?? replicationProblem(replication);
  const submit = async () => {
    setBusy(true);
    const answer = await labStore.getState().run("cluster.new", {
      nodes: count,
      ...numbers,
      preset,
      replication: settingsFrom(replication),
      ...(!isSite && storageParams(storage)),
    });
    if (answer === undefined) return setBusy(false);
    close();
    if (isFirst) labStore.getState().backToLive();
    if (isSite || isFirst) labStore.getState().openPlace("lab");
    else if (lab !== null) offerBack("A new cluster runs.", lab.cluster.name);
  };
  return (
    <Dialog title="New cluster" onClose={close}>
      <form
        className={styles["form"]}
        onSubmit={(event) => {
          event.preventDefault();
          if (problem === null) void submit();
        }}
      >
        <p>
          {isSite
            ? "A fresh simulated cluster replaces this one. The newest recordings stay under Recordings, unless they are very long."
            : isFirst
              ? "Each node is a process on this machine. What you have opened stays under Recordings."
              : "This cluster ends and a fresh one starts. Its data and its recording are kept: it can be resumed under Sessions."}
        </p>
        <div className={styles["row"]}>
          <Field label="Nodes">
            {(control) => (
              <Input
                {...control}
                data-focus
                inputMode="numeric"
                value={nodes}
                onChange={(e) => setNodes(e.target.value)}
              />
            )}
          </Field>
          {(["n", "r", "w"] as const).map((name) => (
            <Field key={name} label={{ n: "N, copies", r: "R, to read", w: "W, to write" }[name]}>
              {(control) => (
                <Input
                  {...control}
                  inputMode="numeric"
                  value={quorum[name]}
                  onChange={(e) => setQuorum({ ...quorum, [name]: e.target.value })}
                />
              )}
            </Field>
          ))}
        </div>
        <output className={problem === null ? styles["hint"] : styles["problem"]}>
          {problem ??
            (replication.consistency === "strong"
              ? "Strong requests need a majority of up to 5 voters. N, R and W apply only to eventual requests."
              : quorumHint(count, numbers))}
        </output>
        <Field label="Consistency">
          {(control) => (
            <Select
              {...control}
              value={replication.consistency}
              onChange={(e) =>
                setReplication({ ...replication, consistency: e.target.value as ClusterConsistency })
              }
            >
              <option value="eventual">eventual: quorums; concurrent writes become siblings</option>
              <option value="strong">strong: Raft; one order, and a minority refuses</option>
            </Select>
          )}
        </Field>
        <Field label="Failure detection" hint={`Probes every ${membershipPresets[preset].probeInterval} ms.`}>
          {(control) => (
            <Select {...control} value={preset} onChange={(e) => setPreset(e.target.value as Preset)}>
              {presets.map((each) => (
                <option key={each} value={each}>
                  {presetWords[each]}
                </option>
              ))}
            </Select>
          )}
        </Field>
        <ReplicationFields fields={replication} onChange={setReplication} />
        {!isSite && <StorageFields form={storage} onChange={setStorage} />}
        <div className={styles["actions"]}>
          <Button onClick={close}>Cancel</Button>
          <Button variant="primary" type="submit" disabled={busy || problem !== null}>
            {busy ? progressText(lab, before, count) : "Start the cluster"}
          </Button>
        </div>
      </form>
    </Dialog>
  );
}
