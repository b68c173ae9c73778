/** Opens the forms Write and Read, and sends their requests. */
import type { DataOperation } from "../../shared/node/types.ts";
import type { WindowCommand } from "../base/commands.ts";
import { followRequest, subjectOf } from "../base/subject.ts";
import { refusalOf } from "../base/joined.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import type { Operation } from "./answers.ts";
import { ask, requestEventOf, useData } from "./operations.ts";
import { chooseClient } from "./clients.ts";
import { restoreClientsWith } from "../actions/continuing.ts";
import { choiceProblem } from "../base/demonstration.ts";
import { restoreClients } from "./repeated.ts";

restoreClientsWith(restoreClients);

/** The events of a request may reach the window a little later than its answer. */
const eventsLagMs = 600;

export type FormName = "put" | "get";
export const formOf = (op: DataOperation): FormName => (op === "get" ? "get" : "put");

/** The selected key, or else the one that the views show, or else the one from before. */
function offeredKey(): string {
  const [state, { key, operations }] = [labStore.getState(), useData.getState()];
  const { selection, subject, eventLog } = state;
  if (selection?.kind === "key") return selection.key;
  // The views follow the user's last request only when a node has taken it. One to a paused node is often sent again.
  const [last] = operations;
  const isAhead =
    last !== undefined && (last.answer === null || requestEventOf(eventLog, last) === undefined);
  return isAhead && selection === null && subject === null ? key : (subjectOf(state).key ?? key);
}

export function openRequest(form: FormName, key?: string): void {
  labStore.getState().openPlace("lab");
  useData.setState({ open: form, key: key ?? offeredKey() });
}

export const closeRequest = (): void => useData.setState({ open: null });

/** The form closes at once, because in slow motion the request is on its way for seconds, and that is what one watches. */
export async function sendRequest(...[op, node, key, writeOf]: Parameters<typeof ask>): Promise<void> {
  closeRequest();
  const operation = await ask(op, node, key, () => {
    followRequest(key);
    return writeOf?.() ?? {};
  });
  if (operation !== null) setTimeout(() => reportRefusal(operation), eventsLagMs);
}

/** What can be done about an answer: a failed request can be changed and sent again, and siblings can be resolved. */
export function followUpOf({
  op,
  client,
  node,
  key,
  value,
  answer,
  failure,
}: Operation): { label: string; run: () => void } | null {
  const run = () => {
    openRequest(formOf(op), key);
    chooseClient(client);
    useData.setState({ node, ...(value !== null && { value }) });
  };
  if (failure !== null) return { label: "Try again…", run };
  return op === "get" && (answer?.shown ?? answer?.values ?? []).length > 1
    ? { label: "Choose one…", run }
    : null;
}

/** The outline tells of each request that a node has taken. Others, such as one with a bad quorum, need a message. */
function reportRefusal(operation: Operation): void {
  const { key, failure } = operation;
  if (failure === null || requestEventOf(labStore.getState().eventLog, operation) !== undefined) return;
  showToast({ level: "error", text: `${key}: ${failure.message}`, action: followUpOf(operation)! });
}

const command = (form: FormName, id: string, title: string, keywords: string): WindowCommand => ({
  id,
  title,
  group: "Data",
  keywords,
  live: true,
  needs: ["keys"],
  refusal: (state) => refusalOf(state.lab, [`data.${form}`]) ?? choiceProblem(state),
  run: () => openRequest(form),
});

/** These work only where the forms are shown, so the lab bar registers them. */
export const requestCommands: readonly WindowCommand[] = [
  command("put", "data.write", "Write a value…", "put delete key set"),
  command("get", "data.read", "Read a key…", "get value"),
];
