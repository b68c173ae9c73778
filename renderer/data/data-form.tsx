/** The form of a write or a read: what most requests need is in sight, and the rest is folded. */
import { asKey } from "../../shared/ids.ts";
import { readerFor } from "../../shared/kinds/readers.ts";
import { statusLabel } from "../../shared/trace/faults/labels.ts";
import type { SessionModel } from "../../shared/trace/state/model.ts";
import { useNodeColours } from "../base/colours.ts";
import { choiceMoment } from "../base/demonstration.ts";
import { useFeature } from "../base/features.ts";
import { type ShownNode, shortName, shownNodes } from "../base/nodes.ts";
import { faultsIn, modelIn } from "../base/present.ts";
import { labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { Fold } from "../base/ui/fold.tsx";
import { Form } from "../base/ui/form.tsx";
import { Picker } from "../base/ui/picker.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { useOwners } from "../base/use-owners.ts";
import { useSteadyModel } from "../base/use-steady-model.ts";
import { Answer, AnswerList } from "./answer-list.tsx";
import { consequence, remedy, type WriteMode, type Operation } from "./answers.ts";
import styles from "./data-form.module.css";
import { kindNote, strategyOf } from "./key-kind.ts";
import { useRefusal } from "../base/joined.ts";
import {
  changedSettings,
  type Condition,
  consistencyOf,
  memoryOf,
  ownOperations,
  expectedVersion,
  useData,
} from "./operations.ts";
import { MoreFields } from "./more-fields.tsx";
import { type FormName, formOf, sendRequest } from "./requests.ts";
import { useKeyPast } from "../base/use-key-past.ts";
import { contextFor } from "./memory.ts";
import { addClient } from "./clients.ts";
import { AddClient, ClientPicker, ConsistencyPicker, Replacing } from "./client-fields.tsx";
import { keepTyping } from "./typing.ts";

export function DataForm({ form }: { readonly form: FormName }) {
  useSteadyModel(250);
  // A request goes to the cluster as it is now, wherever the cursor is, unless the user has gone back to a step.
  const step = useLab((state) => state.step);
  const model = modelIn(labStore.getState(), step?.at ?? null);
  const data = useData();
  const { node: chosen, key, value, mode, asked, quorum, clients } = data;
  // A demonstration changes client and consistency often, so there each takes one click.
  const isWide = useLab(({ lab }) => lab?.byHand != null) || clients.size > 1;
  useKeyPast([key]);
  const nodes = shownNodes(model);
  const strong = consistencyOf(key).isStrong;
  const note = kindNote(labStore.getState().eventLog, key, strong);
  const [hasRing, hasDots] = [useFeature("ring"), useFeature("dots")];
  const replication = withReplicas(model.replication, quorum.n);
  const owners = useOwners({ ...model, replication }, key === "" || strong || !hasRing ? null : key);
  const node = nodeFor(chosen, nodes, owners);
  const isWrite = form === "put";
  const strategy = strategyOf(labStore.getState().eventLog, key);
  const context = () =>
    strong || !hasDots ? {} : contextFor(mode, memoryOf(useData.getState()), key, strategy);
  const changed = useData((state) => changedSettings(state, isWrite).join(", "));
  const leader = strong ? readerFor(model.cluster).leaderOf(model, asKey(key))?.node : undefined;
  const isReady = key !== "" && node !== null;
  const refusal = useRefusal(`data.${form}`, node ?? undefined);
  const own = ownOperations(data);
  const add = () => addClient(runningOwnersFirst(nodes, owners), node);
  const deleting = isWrite && (
    <Button
      disabled={!isReady}
      problem={refusal}
      onClick={() => void sendRequest("delete", node!, key, context)}
    >
      Delete the key
    </Button>
  );
  return (
    <Form
      className={styles["form"]}
      ref={keepTyping}
      data-wide={isWide || undefined}
      onSubmit={() => isReady && sendRequest(form, node, key, () => (isWrite ? { value, ...context() } : {}))}
    >
      <KeyAndValue isWrite={isWrite} />
      {hasRing && note !== null && <output className={styles["hint"]}>{note}</output>}
      {isWide && (
        <div className={styles["row"]}>
          <ClientPicker onAdd={add} />
          {hasRing && <ConsistencyPicker />}
        </div>
      )}
      <div className={styles["row"]}>
        <Through nodes={nodes} node={node} owners={owners} leader={leader} />
        {!strong && replication !== null && <QuorumPicker name={isWrite ? "w" : "r"} of={replication} />}
      </div>
      {isWrite && isReady && hasDots && !strong && (
        <Replacing coordinator={owners.find((owner) => owner === node) ?? null} />
      )}
      <LastFailure operations={own} form={form} hasQuorum={hasRing && !strong} />
      {step !== null && refusal === null && (
        <p className={styles["replacing"]}>
          <b>It becomes step {step.number + 1}.</b> The later steps stay in the first run.
        </p>
      )}
      <Button type="submit" variant="primary" disabled={!isReady} problem={refusal}>
        {isWrite ? "Write" : "Read"}
        {node !== null && ` through ${node}`}
      </Button>
      {!isWrite && node !== null && <LastRead operations={own} node={node} />}
      {hasRing ? (
        <Fold key={String(isWide)} title={changed === "" ? "More" : `More (${changed})`}>
          {!isWide && <AddClient onAdd={add} />}
          {isWrite && (strong ? <StrongFields /> : hasDots && <Replaces />)}
          {isWrite && !strong && asked.token !== "" && replication !== null && (
            <QuorumPicker name="r" of={replication} />
          )}
          <MoreFields isStrong={strong} model={model} hasConsistency={!isWide} />
          {deleting}
        </Fold>
      ) : (
        <>
          {deleting}
          {!isWide && (
            <Fold title="More">
              <AddClient onAdd={add} />
            </Fold>
          )}
        </>
      )}
      {own.length > 0 && node !== null && (
        <Fold title={`Responses (${own.length})`}>
          <AnswerList operations={own} node={node} />
        </Fold>
      )}
    </Form>
  );
}

type Replication = NonNullable<SessionModel["replication"]>;

const withReplicas = (replication: Replication | null, n: string): Replication | null =>
  replication === null || n === "" ? replication : { ...replication, n: Number(n) };

const hasProcess = ({ status }: ShownNode): boolean => status === "running" || status === "paused";

function runningOwnersFirst(nodes: readonly ShownNode[], owners: readonly string[]): string[] {
  const running = nodes.filter(({ status }) => status === "running").map(({ node }) => node);
  return running.sort((a, b) => Number(owners.includes(b)) - Number(owners.includes(a)));
}

/** The chosen node while it has a process, else a running owner of the key, else any running node. */
function nodeFor(
  chosen: string | null,
  nodes: readonly ShownNode[],
  owners: readonly string[],
): string | null {
  const kept = nodes.find((each) => each.node === chosen && hasProcess(each));
  return kept?.node ?? runningOwnersFirst(nodes, owners)[0] ?? null;
}

function KeyAndValue({ isWrite }: { readonly isWrite: boolean }) {
  const { key, value } = useData();
  return (
    <div className={styles["pair"]}>
      <InputField
        label="Key"
        error={key === "" ? "Type a key, such as cart." : null}
        data-focus={isWrite ? undefined : true}
        value={key}
        onValue={(next) => useData.setState({ key: next })}
      />
      {isWrite && (
        <InputField
          label="Value"
          data-focus
          value={value}
          placeholder="any text"
          onValue={(next) => useData.setState({ value: next })}
        />
      )}
    </div>
  );
}

function throughHint(node: string | null, owners: readonly string[]): string | undefined {
  if (node === null) return "No node is running. Restart one first.";
  if (owners.length === 0 || owners.includes(node)) return undefined;
  return `${node} does not own this key. It forwards the request to an owner that it believes alive.`;
}

function Through(props: {
  readonly nodes: readonly ShownNode[];
  readonly node: string | null;
  readonly owners: readonly string[];
  readonly leader: string | undefined;
}) {
  const colourOf = useNodeColours();
  return (
    <Picker
      label="Through node"
      type="radio"
      hint={throughHint(props.node, props.owners)}
      options={props.nodes.map((each) => {
        const { node, status } = each;
        const notes = [
          ...(status === "running" ? [] : [statusLabel(status)]),
          ...(node === props.leader ? ["leader"] : []),
          ...(props.owners.includes(node) ? ["owner"] : []),
        ];
        return {
          value: node,
          face: shortName(node),
          label: [node, ...notes].join(", "),
          colour: colourOf(node).strong,
          note: notes[0],
          isChosen: node === props.node,
          isDisabled: !hasProcess(each),
        };
      })}
      onPick={(node) => useData.setState({ node })}
    />
  );
}

const quorumLabels = { r: "R: responses to wait for", w: "W: replicas to wait for" } as const;

function QuorumPicker({ name, of }: { readonly name: "r" | "w"; readonly of: Replication }) {
  const quorum = useData((state) => state.quorum);
  const chosen = quorum[name] === "" ? of[name] : Number(quorum[name]);
  return (
    <Picker
      label={quorumLabels[name]}
      type="radio"
      options={Array.from({ length: Math.max(of.n, chosen) }, (_, index) => ({
        value: String(index + 1),
        face: String(index + 1),
        label: `${name.toUpperCase()} ${index + 1}`,
        isChosen: index + 1 === chosen,
      }))}
      onPick={(count) => useData.setState({ quorum: { ...quorum, [name]: count } })}
    />
  );
}

function LastFailure(props: {
  readonly operations: readonly Operation[];
  readonly form: FormName;
  readonly hasQuorum: boolean;
}) {
  const last = props.operations.find(({ op }) => formOf(op) === props.form);
  const key = useData((state) => state.key);
  const faults = useLab((state) => faultsIn(state, choiceMoment(state)));
  if (last?.failure == null || last.key !== key) return null;
  const { failure } = last;
  const help = remedy(failure, faults, !props.hasQuorum);
  return (
    <div className={styles["failure"]} role="alert">
      {help !== null && <b>{help}</b>}
      <p>{failure.message}</p>
      {help === null && <p>{consequence(last, failure)}</p>}
    </div>
  );
}

/** The answer stays in sight, because its siblings can be resolved there. */
function LastRead({
  operations,
  node,
}: {
  readonly operations: readonly Operation[];
  readonly node: string;
}) {
  const last = useData(({ key }) => operations.find((each) => each.key === key));
  if (last?.op !== "get" || last.answer === null) return null;
  return (
    <ol aria-label="Last response">
      <Answer operation={last} node={node} isNewest />
    </ol>
  );
}

const modes: Readonly<Record<WriteMode, string>> = {
  coordinator: "the latest version on that node",
  answer: "what I last saw: read or written",
  read: "what I last read",
  blind: "nothing (blind)",
};

function Replaces() {
  const { mode } = useData();
  return (
    <SelectField
      label="This write replaces"
      hint="Values that the write does not replace remain as siblings."
      value={mode}
      onValue={(mode) => useData.setState({ mode })}
      options={Object.entries(modes)}
    />
  );
}

const conditions: readonly { readonly name: Condition; readonly label: string }[] = [
  { name: "always", label: "Always" },
  { name: "unchanged", label: "If unchanged" },
  { name: "absent", label: "If absent" },
  { name: "equal", label: "If it is…" },
];

/** The condition of a strong write: compare-and-set. */
function StrongFields() {
  const data = useData();
  const { key, condition, expected } = data;
  const version = expectedVersion(condition, memoryOf(data), key);
  return (
    <div className={styles["seen"]}>
      <span className={styles["label"]}>Write</span>
      <Choice
        label="Condition of the write"
        options={conditions}
        value={condition}
        onChange={(next) => useData.setState({ condition: next })}
      />
      {condition === "equal" && (
        <InputField
          label="Expected"
          value={expected}
          onValue={(next) => useData.setState({ expected: next })}
        />
      )}
      <p className={styles["hint"]}>
        {version === undefined
          ? "A strong write goes through the leader, and needs a majority of the voters."
          : `Compare-and-set: it fails unless the key ${version === 0 ? "has no value" : `still has version ${version}, the last one seen here`}.`}
        {condition === "unchanged" && version === 0 && " No value was read here."}
      </p>
    </div>
  );
}
