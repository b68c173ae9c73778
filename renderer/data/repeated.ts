/** Restores the clients in a cluster that has repeated their requests: their answers, contexts, sessions and open requests. */
import type { RepeatedRequest } from "../../shared/contract/hand.ts";
import { labStore } from "../base/store.ts";
import type { Operation } from "./answers.ts";
import {
  answerTime,
  listOperation,
  requestEventOf,
  outcomeOf,
  settle,
  settleLater,
  useData,
} from "./operations.ts";

/** A saved demonstration brings clients that the form does not know yet. */
function addClients(operations: readonly Operation[]): void {
  const { client, clients: known, node, mode } = useData.getState();
  const latest = new Map(operations.map((each) => [each.client, each]));
  const added = [...latest.values()].filter((each) => !known.has(each.client));
  const clients = new Map([
    ...known,
    ...added.map(
      (each) => [each.client, { node: each.node, isCausal: each.answer?.session !== undefined }] as const,
    ),
  ]);
  useData.setState({
    clients,
    node: node ?? latest.get(client)?.node ?? null,
    mode: added.length > 0 && mode === "coordinator" ? "answer" : mode,
  });
}

/** Resolves when the clients know the answers that had come. Those of open requests arrive later, as usual. */
export async function restoreClients(requests: readonly RepeatedRequest[]): Promise<void> {
  const { connection, eventLog, lab } = labStore.getState();
  const finished: Promise<Operation>[] = [];
  const open: Operation[] = [];
  let after = 0;
  for (const { number, client, op, node, key, value = null, isOpen } of requests) {
    if (client === undefined) continue;
    const operation = listOperation({ client, op, node, key, value, after });
    after = requestEventOf(eventLog, operation) ?? after;
    const outcome = outcomeOf(operation, connection!.call("hand.answer", { request: number }));
    if (!isOpen) finished.push(outcome);
    else {
      open.push(operation);
      void settleLater(outcome, lab);
    }
  }
  const answered = await Promise.all(finished);
  const timeOf = (operation: Operation) => answerTime(eventLog, operation) ?? eventLog.last;
  for (const operation of answered.toSorted((a, b) => timeOf(a) - timeOf(b))) settle(operation, lab);
  addClients([...answered, ...open].sort((a, b) => a.number - b.number));
}
