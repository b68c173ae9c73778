import { useState } from "react";
import { useShallow } from "zustand/react/shallow";
import { type Latency, type LinkSettings, restingLink } from "../../shared/contract/state.ts";
import { useNodeColours } from "../base/colours.ts";
import { labAtChoice } from "../base/demonstration.ts";
import { liveKind } from "../base/kind-views.ts";
import { pairName, shortName } from "../base/nodes.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Dialog } from "../base/ui/dialog.tsx";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { Form, Problem } from "../base/ui/form.tsx";
import { Picker } from "../base/ui/picker.tsx";
import { Choice, Toggle } from "../base/ui/toggle.tsx";
import { act, linkRefusal } from "../actions/act.ts";
import styles from "./link-form.module.css";
import { changedSettings, type LatencyKind, settingsProblem, withLatencyKind } from "./describe-link.ts";
import { commonSettings, type LinkScope, linksIn, neededChanges } from "./link-scope.ts";

const latencyKinds = {
  none: "None",
  constant: "Constant",
  uniform: "Uniform",
  exponential: "Exponential",
} satisfies Record<LatencyKind, string>;

const scopes = [
  { name: "pair", label: "Two nodes" },
  { name: "groups", label: "Between two groups" },
  { name: "all", label: "All links" },
] as const;

/** The form for the settings of links: of two nodes, between two groups, or all. It opens on `from` and `to`, if given. */
export function LinkDialog(props: {
  readonly from?: string;
  readonly to?: string;
  readonly settings: ReadonlyMap<string, LinkSettings>;
  readonly onClose: () => void;
}) {
  const { onClose } = props;
  const nodes = useLab(useShallow((state) => labAtChoice(state)?.nodes.map(({ id }) => id) ?? []));
  const settingsAt = (from: string, to: string) => props.settings.get(pairName(from, to)) ?? restingLink;
  const [scope, setScope] = useState((): LinkScope => {
    const { from = nodes[0] ?? "", to = nodes[1] ?? "" } = props;
    const isBothWays = JSON.stringify(settingsAt(from, to)) === JSON.stringify(settingsAt(to, from));
    const half = Math.ceil(nodes.length / 2);
    return { kind: "pair", from, to, isBothWays, groups: [nodes.slice(0, half), nodes.slice(half)] };
  });
  const { from, to } = scope;
  const isPair = scope.kind === "pair";
  const links = linksIn(scope, nodes);
  const present = links.map((link) => settingsAt(link.from, link.to));
  const [edits, setEdits] = useState<Partial<LinkSettings>>({});
  const shown = isPair ? settingsAt(from, to) : commonSettings(present);
  const draft = { ...shown, ...edits };
  const setDraft = (next: LinkSettings) => setEdits({ ...edits, ...changedSettings(draft, next) });
  // The number fields keep what is typed, so a reset or a choice of other links makes them anew.
  const [resets, setResets] = useState(0);
  // Undefined where links carry whole messages.
  const hasDatagrams = useLab(({ lab }) =>
    lab === null ? undefined : liveKind({ lab }).streams?.hasDatagrams(lab),
  );
  const hasStreams = hasDatagrams !== undefined;
  const problem =
    links.length === 0
      ? `Choose ${isPair ? "two different nodes" : "at least one node for each group"}.`
      : (links.flatMap((link) => linkRefusal(link.from) ?? [])[0] ?? settingsProblem(draft));
  const share = (name: "loss" | "duplicate" | "reorder", label: string) => (
    <ShareField label={label} value={draft[name]} onChange={(next) => setDraft({ ...draft, [name]: next })} />
  );

  function save() {
    // Many links keep what was not edited, so that a latency on all of them does not heal a partition.
    const settings = neededChanges(present, isPair ? { bandwidth: null, ...draft } : edits);
    if (Object.keys(settings).length > 0) void act([{ command: "links.set", params: { links, settings } }]);
    onClose();
  }

  return (
    <Dialog
      title={
        isPair
          ? `Link from ${from} to ${to}`
          : scope.kind === "all"
            ? "All links"
            : "Links between two groups"
      }
      onClose={onClose}
      actions={
        <>
          <Button
            variant="quiet"
            onClick={() => {
              setEdits({ ...restingLink, bandwidth: null });
              setResets(resets + 1);
            }}
          >
            {hasStreams ? "No faults" : `Reset the ${isPair ? "link" : "links"}`}
          </Button>
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="primary" disabled={problem !== null} onClick={save}>
            {isPair ? "Set the link" : `Set ${links.length} links`}
          </Button>
        </>
      }
    >
      <Form className={styles["form"]} onSubmit={() => problem === null && save()}>
        <ScopeFields
          nodes={nodes}
          scope={scope}
          onChange={(next) => {
            setScope(next);
            setResets(resets + 1);
          }}
        />
        <div key={resets} className={styles["form"]}>
          <Toggle
            label={hasStreams ? "Blocked: bytes wait until it opens" : "Blocked: every message is dropped"}
            checked={draft.blocked}
            onChange={(blocked) => setDraft({ ...draft, blocked })}
          />
          <LatencyFields draft={draft} onChange={setDraft} />
          {hasStreams && <BandwidthField draft={draft} onChange={setDraft} />}
          {hasDatagrams === true && <p>These three act only on UDP:</p>}
          {hasDatagrams !== false && (
            <div className={styles["row"]}>
              {share("loss", "Lost")}
              {share("duplicate", "Delivered twice")}
              {share("reorder", "Reordered")}
            </div>
          )}
        </div>
        <Problem className={styles["problem"]} text={problem} />
        {isPair && (
          <Toggle
            label={`The same from ${to} to ${from}`}
            checked={scope.isBothWays}
            onChange={(isBothWays) => setScope({ ...scope, isBothWays })}
          />
        )}
        <button type="submit" hidden aria-hidden tabIndex={-1} />
      </Form>
    </Dialog>
  );
}

function ScopeFields(props: {
  readonly nodes: readonly string[];
  readonly scope: LinkScope;
  readonly onChange: (scope: LinkScope) => void;
}) {
  const { nodes, scope, onChange } = props;
  const colourOf = useNodeColours();
  const options = [...new Set([...nodes, scope.from, scope.to])].map((node) => [node, node] as const);
  // A node is in at most one group.
  const pick = (index: number, node: string) => {
    const next = (place: 0 | 1) =>
      place === index && !scope.groups[place].includes(node)
        ? [...scope.groups[place], node]
        : scope.groups[place].filter((other) => other !== node);
    onChange({ ...scope, groups: [next(0), next(1)] });
  };
  return (
    <>
      {nodes.length > 2 && (
        <div>
          <Choice
            label="Apply to"
            options={scopes}
            value={scope.kind}
            onChange={(kind) => onChange({ ...scope, kind })}
          />
        </div>
      )}
      {scope.kind === "pair" && (
        <div className={styles["row"]}>
          <SelectField
            label="From"
            value={scope.from}
            options={options}
            onValue={(from) => onChange({ ...scope, from })}
          />
          <SelectField
            label="To"
            value={scope.to}
            options={options}
            onValue={(to) => onChange({ ...scope, to })}
          />
        </div>
      )}
      {scope.kind === "groups" &&
        scope.groups.map((group, index) => (
          <Picker
            key={index}
            label={index === 0 ? "First group" : "Second group"}
            type="checkbox"
            options={nodes.map((node) => ({
              value: node,
              face: shortName(node),
              label: node,
              colour: colourOf(node).strong,
              isChosen: group.includes(node),
            }))}
            onPick={(node) => pick(index, node)}
          />
        ))}
    </>
  );
}

interface Part {
  readonly draft: LinkSettings;
  readonly onChange: (draft: LinkSettings) => void;
}

function LatencyFields({ draft, onChange }: Part) {
  const { latency } = draft;
  const set = (next: Latency) => onChange({ ...draft, latency: next });
  return (
    <div className={styles["row"]}>
      <SelectField
        label="Latency"
        value={latency?.kind ?? "none"}
        onValue={(next) => onChange({ ...draft, latency: withLatencyKind(latency, next) })}
        options={Object.entries(latencyKinds)}
      />
      {latency?.kind === "constant" && (
        <MsField label="Delay" value={latency.ms} onChange={(ms) => set({ ...latency, ms })} />
      )}
      {latency?.kind === "uniform" && (
        <>
          <MsField label="Shortest" value={latency.minMs} onChange={(minMs) => set({ ...latency, minMs })} />
          <MsField label="Longest" value={latency.maxMs} onChange={(maxMs) => set({ ...latency, maxMs })} />
        </>
      )}
      {latency?.kind === "exponential" && (
        <MsField label="Mean" value={latency.meanMs} onChange={(meanMs) => set({ ...latency, meanMs })} />
      )}
    </div>
  );
}

function BandwidthField({ draft, onChange }: Part) {
  return (
    <div className={styles["row"]}>
      <InputField
        label="Limit, kB/s"
        type="number"
        min={0}
        step="any"
        placeholder="none"
        defaultValue={draft.bandwidth ? draft.bandwidth / 1_000 : ""}
        onValue={(text) =>
          onChange({ ...draft, bandwidth: text.trim() === "" ? null : Number(text) * 1_000 })
        }
      />
    </div>
  );
}

interface NumberPart {
  readonly label: string;
  readonly value: number;
  readonly onChange: (value: number) => void;
}

const numberOf = (text: string) => (text.trim() === "" ? Number.NaN : Number(text));

function MsField({ label, value, onChange }: NumberPart) {
  return (
    <InputField
      label={`${label}, ms`}
      type="number"
      min={0}
      max={60_000}
      defaultValue={value}
      onValue={(next) => onChange(numberOf(next))}
    />
  );
}

function ShareField({ label, value, onChange }: NumberPart) {
  return (
    <InputField
      label={`${label}, %`}
      type="number"
      min={0}
      max={100}
      step="any"
      defaultValue={Math.round(value * 10_000) / 100}
      onValue={(next) => onChange(numberOf(next) / 100)}
    />
  );
}
