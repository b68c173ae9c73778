import { useState } from "react";
import { type Latency, type LinkSettings, restingLink } from "../../shared/contract/state.ts";
import { liveKind } from "../base/kind-views.ts";
import { useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Dialog } from "../base/ui/dialog.tsx";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { Form, Problem } from "../base/ui/form.tsx";
import { Toggle } from "../base/ui/toggle.tsx";
import { act, linkRefusal } from "../actions/act.ts";
import styles from "./link-form.module.css";
import { changedSettings, type LatencyKind, settingsProblem, withLatencyKind } from "./describe-link.ts";

const latencyKinds = {
  none: "None",
  constant: "Constant",
  uniform: "Uniform",
  exponential: "Exponential",
} satisfies Record<LatencyKind, string>;

/** The form for the settings of a link from one node to another, and optionally of the link back. */
export function LinkDialog(props: {
  readonly from: string;
  readonly to: string;
  readonly settings: ReadonlyMap<string, LinkSettings>;
  readonly onClose: () => void;
}) {
  const { from, to, onClose } = props;
  const there = props.settings.get(`${from}>${to}`) ?? restingLink;
  const back = props.settings.get(`${to}>${from}`) ?? restingLink;
  const [draft, setDraft] = useState(there);
  const [both, setBoth] = useState(JSON.stringify(there) === JSON.stringify(back));
  // The number fields keep what is typed, so a reset makes them anew.
  const [resets, setResets] = useState(0);
  // Undefined where links carry whole messages.
  const hasDatagrams = useLab(({ lab }) =>
    lab === null ? undefined : liveKind({ lab }).streams?.hasDatagrams(lab),
  );
  const hasStreams = hasDatagrams !== undefined;
  const problem = linkRefusal(from) ?? (both ? linkRefusal(to) : null) ?? settingsProblem(draft);
  const share = (name: "loss" | "duplicate" | "reorder", label: string) => (
    <ShareField label={label} value={draft[name]} onChange={(next) => setDraft({ ...draft, [name]: next })} />
  );

  function save() {
    const links = [{ from, to }, ...(both ? [{ from: to, to: from }] : [])];
    const settings = { ...(both && changedSettings(back, draft)), ...changedSettings(there, draft) };
    if (Object.keys(settings).length > 0) void act([{ command: "links.set", params: { links, settings } }]);
    onClose();
  }

  return (
    <Dialog
      title={`Link from ${from} to ${to}`}
      onClose={onClose}
      actions={
        <>
          <Button
            variant="quiet"
            onClick={() => {
              setDraft(restingLink);
              setResets(resets + 1);
            }}
          >
            {hasStreams ? "No faults" : "Reset the link"}
          </Button>
          <Button onClick={onClose}>Cancel</Button>
          <Button variant="primary" disabled={problem !== null} onClick={save}>
            Set the link
          </Button>
        </>
      }
    >
      <Form key={resets} className={styles["form"]} onSubmit={() => problem === null && save()}>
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
        <Problem className={styles["problem"]} text={problem} />
        <Toggle label={`The same from ${to} to ${from}`} checked={both} onChange={setBoth} />
        <button type="submit" hidden aria-hidden tabIndex={-1} />
      </Form>
    </Dialog>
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
