/** A program's part of the dialog New cluster. The browser remembers the last choice. */
import { useState } from "react";
import { z } from "zod";
import type { LabState } from "../../../shared/contract/contract.ts";
import { calmRate } from "../../../shared/lab/load.ts";
import { commandText } from "../../../shared/text/command-text.ts";
import {
  latencyDistributions,
  programKind,
  programSettingsSchema,
  topologyNames,
} from "../../../shared/kinds/program/settings.ts";
import { readKept, writeKept } from "../../base/host/kept.ts";
import type { Chosen } from "../../base/kind-views.ts";
import { InputField, SelectField } from "../../base/ui/field.tsx";
import { Problem } from "../../base/ui/form.tsx";
import styles from "../../base/ui/dialog-form.module.css";
import { PathField, rateProblem, useStart } from "../../hosting/form-parts.tsx";
import type { KindForm } from "../../base/ui/kind-fields.tsx";

const keptKey = "lightcone.program.1";

/** The fields as they are typed. */
const choiceSchema = z.object({
  command: z.string().default(""),
  workload: z.string().default("broadcast"),
  nodes: z.string().default("5"),
  topology: z.string().default("grid"),
  latency: z.string().default("100"),
  latencyDist: z.string().default("constant"),
  rate: z.string().default(String(calmRate)),
});
type Choice = z.infer<typeof choiceSchema>;

/** That of the running program, or else the last one. */
function firstChoice(lab: LabState | null): Choice {
  const running = lab?.program && programSettingsSchema.safeParse(lab.cluster.settings).data;
  if (lab === null || running === undefined) return readKept(keptKey, choiceSchema, choiceSchema.parse({}));
  const { workload, topology, latencyDist } = running;
  return {
    command: commandText(running.command),
    workload,
    nodes: String(lab.nodes.length),
    topology,
    latency: String(running.latency),
    latencyDist,
    rate: String(lab.load.running ? lab.load.opsPerSecond : 0),
  };
}

function problemOf({ latency, rate }: Choice): string | null {
  if (!(Number(latency) >= 0 && Number(latency) <= 60_000)) return "The latency is a number from 0 to 60000.";
  return rateProblem(rate);
}

export function useProgramForms({ lab, kind }: Chosen): Record<string, KindForm> {
  const [choice, setChoice] = useState(() => firstChoice(lab));
  const [failure, start] = useStart();
  const { command, workload, topology, latency, latencyDist, rate } = choice;
  const workloads = kind?.workloads ?? [{ name: workload, about: "" }];
  const field = (name: keyof Choice) => ({
    value: choice[name],
    onValue: (value: string) => setChoice({ ...choice, [name]: value }),
  });
  const settings = { command: [command], workload, topology, latency: Number(latency), latencyDist };
  const form: KindForm = {
    params: { kind: programKind, settings, load: Number(rate) },
    nodes: choice.nodes,
    problem: problemOf(choice),
    hint: undefined,
    start(params) {
      writeKept(keptKey, { ...choice, nodes: String(params.nodes) }, "the command");
      return start(params);
    },
    aboveNodes: (
      <>
        <PathField
          label="Command"
          hint="A file, or a command such as node echo.js. It runs with all your rights."
          textOf={(path) => commandText([path])}
          {...field("command")}
        />
        <Problem className={styles["failure"]} text={failure} />
        <div className={styles["pair"]}>
          <SelectField
            label="Workload"
            hint={workloads.find(({ name }) => name === workload)?.about}
            options={optionsOf(workloads.map(({ name }) => name))}
            {...field("workload")}
          />
          {workload === "broadcast" && (
            <SelectField label="Topology" options={optionsOf(topologyNames)} {...field("topology")} />
          )}
        </div>
      </>
    ),
    besideNodes: (
      <>
        <InputField label="Requests/s" inputMode="decimal" {...field("rate")} />
        <InputField label="Latency, ms" inputMode="decimal" {...field("latency")} />
        <SelectField
          label="Distribution"
          options={optionsOf(latencyDistributions)}
          {...field("latencyDist")}
        />
      </>
    ),
    fields: null,
  };
  return { [programKind]: form };
}

const optionsOf = (names: readonly string[]) => names.map((name) => [name, name] as const);
