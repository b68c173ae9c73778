/** The store's host, and requests to the strong store through it. */
import type { RequestId } from "../../../../shared/ids.ts";
import type {
  OfRestore,
  StoreCommand,
  StoreRequest,
  StrongAsk,
} from "../../../../shared/kinds/store/replica/types.ts";
import type { CallOutcome } from "../../../../shared/kinds/store/tables/runtime.ts";
import type { Host } from "../../../worker/host.ts";
import { callError } from "./call-errors.ts";

export type StoreHost = Host<StoreRequest, StoreCommand>;

/** Rejects with HttpError. */
export function askStrong(
  host: StoreHost,
  asked: StrongAsk,
  token?: string,
  origin: OfRestore = {},
): Promise<Extract<CallOutcome, { ok: true }> & { readonly id: RequestId }> {
  return new Promise((resolve, reject) =>
    host.call<CallOutcome>({ kind: "strong", asked, token, ...origin }, (outcome, id) =>
      outcome.ok ? resolve({ ...outcome, id }) : reject(callError(outcome.error)),
    ),
  );
}
