/** The part of real servers in the dialog New cluster: a shipped system, or a system file. */
import { useEffect, useEffectEvent, useState } from "react";
import { z } from "zod";
import type { KindInfo } from "../../../shared/contract/state.ts";
import { settingFieldsOf } from "../../../shared/kinds/system/lab/settings.ts";
import { usualOperations } from "../../../shared/kinds/system/live-operations.ts";
import { ownNodesOf } from "../../../shared/kinds/system/traits.ts";
import { calmRate } from "../../../shared/lab/load.ts";
import { isSystemFile } from "../../../shared/text/code-file.ts";
import { messageOf } from "../../../shared/text/phrases.ts";
import { readKept, writeKept } from "../../base/host/kept.ts";
import type { Chosen } from "../../base/kind-views.ts";
import { labStore } from "../../base/store.ts";
import { InputField } from "../../base/ui/field.tsx";
import { Problem } from "../../base/ui/form.tsx";
import styles from "../../base/ui/dialog-form.module.css";
import { PathField, rateProblem, useStart } from "../../hosting/form-parts.tsx";
import { KindFields, type KindForm } from "../../base/ui/kind-fields.tsx";

/** It stands among the kinds for any file of the user. */
export const systemFileKind: KindInfo = {
  name: "system file",
  about: "",
  features: ["system"],
  settings: [],
};

export function systemEntryOf({ system, missing }: KindInfo) {
  const name = system?.name ?? "Your system file";
  const label = missing === undefined ? name : `${name} (not installed)`;
  return { group: "Real servers", label, nodes: system?.nodes.length };
}

const keptKey = "lightcone.system-file.1";
/** The file is read when the typing has paused for this long. */
const pauseMs = 300;

type Found = Pick<KindInfo, "system" | "missing"> & { readonly mistake?: string };

/** What the lab finds at the path. Empty until it has answered, and for an empty path. */
function useDescribed(path: string, onNodes: (count: string) => void): Found {
  const [found, setFound] = useState<Found & { readonly path: string }>({ path: "" });
  const take = useEffectEvent((next: Found) => {
    setFound({ ...next, path });
    const { lab } = labStore.getState();
    if (next.system === undefined) return;
    // The number leaves out the nodes of included systems.
    if (lab?.cluster.kind !== path) onNodes(String((next.system.clientNodes ?? next.system.nodes).length));
    else if (next.system.parts !== undefined)
      onNodes(
        String(
          ownNodesOf(
            next.system,
            lab.nodes.map(({ id }) => id),
          ).length,
        ),
      );
  });
  useEffect(() => {
    let isWanted = path !== "";
    const read = async () => {
      const next = await labStore
        .getState()
        .connection!.call("system.describe", { kind: path })
        .catch((error: unknown) => ({ mistake: messageOf(error) }));
      if (isWanted) take(next);
    };
    const timer = setTimeout(() => isWanted && void read(), pauseMs);
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [path]);
  return found.path === path ? found : {};
}

/** The form of the chosen kind, by its name. Empty for the other kinds. */
export function useSystemForms({ lab, kind: chosen, setNodes }: Chosen): Record<string, KindForm> {
  const running = lab?.cluster.kind ?? "";
  const [path, setPath] = useState(() =>
    isSystemFile(running) ? running : readKept(keptKey, z.string(), ""),
  );
  const [typed, setTyped] = useState({ kind: running, values: lab?.cluster.settings ?? {} });
  const [rate, setRate] = useState(String(calmRate));
  const [failure, start, setFailure] = useStart();
  const [tried, setTried] = useState("");
  const isFile = chosen === systemFileKind;
  const described = useDescribed(isFile ? path.trim() : "", setNodes);
  if (chosen?.features.includes("system") !== true) return {};
  const { system, missing, mistake }: Found = isFile ? described : chosen;
  const kind = isFile ? path.trim() : chosen.name;
  const settings = typed.kind === kind ? typed.values : {};
  const hasLoad = usualOperations(system?.operations ?? []).length > 0;
  const form: KindForm = {
    params: { kind, settings, load: hasLoad ? Number(rate) : 0 },
    // A mistake in a file does not lock the button, because the file may have been corrected since.
    problem: kind === "" ? "Type the path of a system file." : rateProblem(rate),
    hint: system?.about,
    async start(params) {
      setTried(kind);
      if (isFile) writeKept(keptKey, kind, "the path");
      // The lab says what is wrong with a path, and finds the file of a folder.
      const whole = await labStore
        .getState()
        .connection!.call("system.describe", { kind })
        .catch((error: unknown) => {
          setFailure(messageOf(error));
          return undefined;
        });
      return whole !== undefined && start({ ...params, kind: whole.kind }, { kind, settings });
    },
    aboveNodes: (
      <>
        {isFile && (
          <PathField
            label="System file"
            hint="“lightcone new system NAME” writes an example."
            value={path}
            onValue={setPath}
          />
        )}
        <Problem
          className={styles["failure"]}
          text={(tried === kind ? failure : null) ?? mistake ?? missing ?? null}
        />
      </>
    ),
    besideNodes: hasLoad && (
      <InputField label="Requests/s" inputMode="decimal" value={rate} onValue={setRate} />
    ),
    fields: system && (
      <KindFields
        key={kind}
        fields={settingFieldsOf(system)}
        values={settings}
        onChange={(values) => setTyped({ kind, values })}
      />
    ),
  };
  return { [chosen.name]: form };
}
