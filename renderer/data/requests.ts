/** Opens the forms Write and Read, and sends their requests. */
import type { DataOperation } from "../../shared/node/types.ts";
import type { WindowCommand } from "../base/commands.ts";
import { followRequest } from "../base/subject.ts";
import { refusalOf } from "../base/joined.ts";
import { strokeOwner } from "../base/keys.ts";
import { labStore } from "../base/store.ts";
import { showToast } from "../base/toasts.ts";
import { type Operation, summary } from "./answers.ts";
import { ask, useData } from "./operations.ts";

export type FormName = "put" | "get";
export const formOf = (op: DataOperation): FormName => (op === "get" ? "get" : "put");

/** The form has the given key, or else the selected one, or else the one from before. */
export function openRequest(form: FormName, key?: string): void {
  const { selection, openPlace } = labStore.getState();
  openPlace("lab");
  const wanted = key ?? (selection?.kind === "key" ? selection.key : useData.getState().key);
  useData.setState({ open: form, key: wanted });
}

export const closeRequest = (): void => useData.setState({ open: null });

/** The form closes at once, because in slow motion the request is on its way for seconds, and that is what one watches. */
export async function sendRequest(...request: Parameters<typeof ask>): Promise<void> {
  const [, , key] = request;
  closeRequest();
  followRequest(key);
  const operation = await ask(...request);
  if (operation !== null) report(operation);
}

/** Whether the form can come back without interrupting: its button is in sight, and nothing is being typed or chosen. */
function mayReturn(): boolean {
  const { mode, place, lecture } = labStore.getState();
  const isInSight = mode.kind === "live" && place === "lab" && lecture === "off";
  return isInSight && ["window", "button"].includes(strokeOwner(document.activeElement));
}

/** A failure brings the form back, because there W can be lowered. */
function report(operation: Operation): void {
  const { op, key, answer, failure } = operation;
  const open = () => openRequest(formOf(op), key);
  if (failure === null) {
    const hasSiblings = op === "get" && (answer?.shown ?? answer?.values ?? []).length > 1;
    const action = { label: "Choose one…", run: open };
    showToast({ level: "info", text: summary(operation), ...(hasSiblings && { action }) });
  } else if (mayReturn()) open();
  else
    showToast({
      level: "error",
      text: `${key}: ${failure.message}`,
      action: { label: "What to do…", run: open },
    });
}

const command = (form: FormName, id: string, title: string, keywords: string): WindowCommand => ({
  id,
  title,
  group: "Data",
  keywords,
  live: true,
  needs: ["keys"],
  refusal: ({ lab }) => refusalOf(lab, [`data.${form}`]),
  run: () => openRequest(form),
});

/** These work only where the forms are shown, so the lab bar registers them. */
export const requestCommands: readonly WindowCommand[] = [
  command("put", "data.write", "Write a value…", "put delete key set"),
  command("get", "data.read", "Read a key…", "get value"),
];
