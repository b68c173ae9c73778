/** The flags `--join`, `--token-file` and `--tls-ca`, which `lightcone lab` and the desktop application read alike. */
import type { CommandParams } from "../../../shared/contract/contract.ts";
import { badInput } from "../../../shared/contract/errors.ts";
import { TextError } from "../../files/text.ts";
import { type CredentialFlags, readCredentials } from "../../http/credentials.ts";
import { clientsOf } from "./meeting.ts";

/** Undefined without `--join`. Throws LabError before anything has started. */
export function joinParamsOf(
  addresses: string[] | undefined,
  flags: CredentialFlags,
): CommandParams<"cluster.join"> | undefined {
  if (addresses === undefined) {
    if (flags.tokenFile === undefined && flags.tlsCa === undefined) return undefined;
    const flag = flags.tokenFile === undefined ? "--tls-ca" : "--token-file";
    throw badInput(`${flag} is for a cluster that is already running: add --join HOST:PORT.`);
  }
  try {
    const params = { addresses, ...readCredentials(flags) };
    clientsOf(params);
    return params;
  } catch (error) {
    throw error instanceof TextError ? badInput(error.message) : error;
  }
}
