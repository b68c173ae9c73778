import { useEffect, useState } from "react";
import { isAlgorithmFile } from "../../../shared/kinds/algorithm/settings.ts";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import type { KindInfo, LabState } from "../../../shared/contract/state.ts";
import { isSystemFile } from "../../../shared/kinds/system/kind.ts";
import { defaultCluster } from "../../../shared/trace/cluster.ts";
import { closeOverlay, labStore, lacksCluster, useLab } from "../../base/store.ts";
import { InputField, SelectField } from "../../base/ui/field.tsx";
import { storageDefaults } from "../../../shared/contract/storage.ts";
import { FormDialog } from "../../base/ui/form.tsx";
import { type StorageForm, StorageFields } from "../../storage/storage-fields.tsx";
import { offerBack } from "../../session/clusters.ts";
import { plural } from "../../base/format.ts";
import styles from "../../base/ui/dialog-form.module.css";
import { useKindForms } from "../../kinds/index.ts";
import { countProblem } from "./count.ts";
import { KindFields, type KindForm } from "../../base/ui/kind-fields.tsx";
import { AlgorithmFields } from "../../kinds/algorithm/cluster-form.tsx";
import { systemFileKind } from "../../kinds/system/cluster-form.tsx";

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

/** Empty until the lab has answered. */
function useKinds(): readonly KindInfo[] {
  const [kinds, setKinds] = useState<readonly KindInfo[]>([]);
  useEffect(() => {
    void labStore
      .getState()
      .run("kind.list", {})
      .then(({ kinds: listed } = { kinds: [] }) =>
        setKinds(listed.some(({ system }) => system) ? [...listed, systemFileKind] : listed),
      );
  }, []);
  return kinds;
}

function groupOf({ algorithm, workloads, features }: KindInfo): string {
  if (features.includes("system")) return "Real servers";
  return algorithm !== undefined
    ? "Algorithms"
    : workloads === undefined
      ? "Keys and values"
      : "Any language";
}

function labelOf(kind: KindInfo): string {
  const { name, algorithm, workloads, system, missing } = kind;
  if (kind === systemFileKind) return "Your system file";
  if (system !== undefined) return missing === undefined ? system.name : `${system.name} (not installed)`;
  return algorithm?.name ?? (workloads === undefined ? name : "Your program");
}

/** Until the lab has listed the kinds, the chosen one stands alone. */
function KindOptions({ kinds, chosen }: { readonly kinds: readonly KindInfo[]; readonly chosen: string }) {
  if (kinds.length === 0) return <option>{chosen}</option>;
  return [...Map.groupBy(kinds, groupOf)].map(([label, group]) => (
    <optgroup key={label} label={label}>
      {group.map((kind) => (
        <option key={kind.name} value={kind.name}>
          {labelOf(kind)}
        </option>
      ))}
    </optgroup>
  ));
}

const start = async (params: CommandParams<"cluster.new">) =>
  (await labStore.getState().run("cluster.new", params)) !== undefined;

/** The dialog that ends the present cluster and starts a new one. */
export function NewCluster() {
  // The site has no cluster until its lab is opened.
  const lab = useLab(({ lab }) => (lab?.nodes.length === 0 ? null : lab));
  const isSite = useLab((state) => state.isSite);
  const [nodes, setNodes] = useState(String(lab?.nodes.length ?? 5));
  const kinds = useKinds();
  // A user's algorithm is not among the kinds: the place Algorithm starts it.
  const present = isAlgorithmFile(lab?.cluster.kind) ? undefined : lab?.cluster;
  const [chosen, setChosen] = useState(
    isSystemFile(present?.kind ?? "") ? systemFileKind.name : (present?.kind ?? defaultCluster.kind),
  );
  const [settings, setSettings] = useState(present?.settings ?? {});
  const kind = kinds.find(({ name }) => name === chosen);
  const hasStorage =
    !isSite && (kind?.features ?? present?.features ?? defaultCluster.features).includes("storage");
  const [storage, setStorage] = useState<StorageForm>(() => storageOf(lab));
  const [busy, setBusy] = useState(false);
  const [before] = useState(lab?.cluster.name);
  const [isFirst] = useState(() => lacksCluster(labStore.getState()));
  const count = Number(nodes);
  const forms = useKindForms(lab, count, kind, setNodes);
  const form: KindForm = forms[chosen] ?? {
    params: { kind: chosen, settings },
    hint: kind?.about,
    fields:
      kind?.algorithm === undefined ? (
        kind && <KindFields fields={kind.settings} values={settings} onChange={setSettings} />
      ) : (
        <AlgorithmFields key={chosen} info={kind.algorithm} values={settings} onChange={setSettings} />
      ),
  };
  const problem = countProblem(count) ?? form.problem ?? null;
  const submit = async () => {
    setBusy(true);
    const params = { nodes: count, ...form.params, ...(hasStorage && storageParams(storage)) };
    if (!(await (form.start ?? start)(params))) return setBusy(false);
    closeOverlay();
    if (isFirst) labStore.getState().backToLive();
    if (isSite || isFirst) labStore.getState().openPlace("lab");
    else if (lab !== null && lab.joined === undefined) offerBack("A new cluster runs.", lab.cluster.name);
  };
  return (
    <FormDialog
      title="New cluster"
      className={styles["form"]}
      onClose={closeOverlay}
      submitLabel={busy ? progressText(lab, before, count) : "Start the cluster"}
      onSubmit={busy || problem !== null ? null : submit}
    >
      <p>
        {isSite
          ? "A fresh simulated cluster replaces this one. The newest recordings stay under Recordings, unless they are very long."
          : lab?.joined !== undefined
            ? "The lab stops watching the joined cluster, and starts one of its own. The joined nodes go on running, and the lab’s faults on them end. The recording is kept."
            : isFirst
              ? "Each node is a process on this machine. What you have opened stays under Recordings."
              : lab?.system !== undefined
                ? "These servers end, and their data is deleted. Their recording stays under Recordings."
                : "This cluster ends and a fresh one starts. Its data and its recording are kept: it can be resumed under Recordings."}
      </p>
      <SelectField
        label="Kind of node"
        value={chosen}
        onValue={(next) => {
          setChosen(next);
          setSettings({});
          const own = kinds.find(({ name }) => name === next);
          setNodes(forms[next]?.nodes ?? String((own?.algorithm ?? own?.system)?.nodes.length ?? nodes));
        }}
      >
        <KindOptions kinds={kinds} chosen={chosen} />
      </SelectField>
      {form.aboveNodes}
      <div className={styles["row"]}>
        <InputField label="Nodes" data-focus inputMode="numeric" value={nodes} onValue={setNodes} />
        {form.besideNodes}
      </div>
      <output className={problem === null ? styles["hint"] : styles["problem"]}>
        {problem ?? form.hint}
      </output>
      {form.fields}
      {hasStorage && <StorageFields form={storage} onChange={setStorage} />}
    </FormDialog>
  );
}
