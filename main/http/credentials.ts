/** The credentials of a program that calls nodes: its token, and the CA by which it recognises them. */
import type { Command } from "commander";
import { readSecretText } from "../files/secret-text.ts";
import { TextError } from "../files/text.ts";
import { pemOf, readAuthorities } from "./certificates.ts";

export interface Credentials {
  readonly token?: string | undefined;
  /** Certificates in PEM. When absent, the public CAs that Node knows are trusted. */
  readonly ca?: string | undefined;
}

export interface CredentialFlags {
  readonly tokenFile?: string | undefined;
  readonly tlsCa?: string | undefined;
}

/** A token is never the value of a flag, because every user of a machine can read the command lines. */
export const addCredentialFlags = (command: Command): Command =>
  command
    .option("--token-file <file>", "file with the token for the nodes (else LIGHTCONE_TOKEN)")
    .option("--tls-ca <file>", "certificate of the CA that signed the nodes' certificates; implies https");

/** Throws TextError with one sentence, which never quotes the token. */
export function readCredentials(
  { tokenFile, tlsCa }: CredentialFlags,
  environment: NodeJS.ProcessEnv = process.env,
): Credentials {
  const ca = tlsCa === undefined ? undefined : pemOf(readAuthorities(tlsCa));
  if (tokenFile === undefined) {
    const written = environment["LIGHTCONE_TOKEN"]?.trim() ?? "";
    return { ca, token: written === "" ? undefined : checkedToken(written, "LIGHTCONE_TOKEN") };
  }
  const name = `--token-file ${tokenFile}`;
  return { ca, token: checkedToken(readSecretText("--token-file", tokenFile), name) };
}

/** Throws TextError unless the text can be sent as a token. `source` says where it comes from. */
export function checkedToken(written: string, source: string): string {
  const token = written.trim();
  if (/^[!-~]+$/.test(token)) return token;
  throw new TextError(
    token === ""
      ? `${source} is empty: put the token into it.`
      : `${source} must hold only the token: one word in ASCII, without its name and rights.`,
  );
}
