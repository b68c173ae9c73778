/** The files of a node's TLS: its certificate with the chain, its key, and the CAs that it trusts. They count as one set. */
import { constants, createPrivateKey, type KeyObject, type X509Certificate } from "node:crypto";
import type { SecureContext, SecureContextOptions } from "node:tls";
import { messageOf } from "../../../shared/text/phrases.ts";
import { readSecretText } from "../../files/secret-text.ts";
import { TextError } from "../../files/text.ts";
import { pemOf, readCertificates, tlsRules } from "../../http/certificates.ts";

/** Not imported: a node without TLS must not spend its start on it. */
export const nodeTls = () => process.getBuiltinModule("node:tls");

export interface TlsPaths {
  readonly cert: string;
  readonly key: string;
  readonly ca: string | undefined;
}

export interface Validity {
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface TlsFiles {
  readonly certificate: X509Certificate;
  readonly validity: Validity;
  /** Of the CA that has signed the certificate; null unless it is in `--tls-ca`. */
  readonly validityOfCa: Validity | null;
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
}

/** Throws TextError with one sentence, which quotes nothing of the key. */
export function readTlsFiles(paths: TlsPaths): TlsFiles {
  const chain = readCertificates("--tls-cert", paths.cert);
  const key = readKey(paths.key);
  const authorities = paths.ca === undefined ? undefined : readCertificates("--tls-ca", paths.ca);
  const certificate = chain[0]!;
  if (!certificate.checkPrivateKey(key)) {
    throw new TextError(
      chain.some((other) => other.checkPrivateKey(key))
        ? `--tls-cert ${paths.cert} is in the wrong order: put the node's certificate first, and its CAs after it.`
        : `--tls-key ${paths.key} does not fit --tls-cert ${paths.cert}: give the key with which this certificate was made.`,
    );
  }
  const options = {
    ...tlsRules,
    cert: pemOf(chain),
    key: key.export({ type: "pkcs8", format: "pem" }),
    ca: authorities && pemOf(authorities),
    // OpenSSL resumes no session without this name when it asks for certificates.
    sessionIdContext: "lightcone",
    secureOptions: constants.SSL_OP_NO_RENEGOTIATION,
  };
  const signers = authorities?.filter((ca) => chain.some((signed) => signed.checkIssued(ca))) ?? [];
  const [validityOfCa = null] = signers.map(validityOf).sort((a, b) => b.untilMs - a.untilMs);
  const context = contextOf(options, paths);
  return { certificate, validity: validityOf(certificate), validityOfCa, options, context };
}

function readKey(path: string): KeyObject {
  const pem = readSecretText("--tls-key", path);
  if (/BEGIN ENCRYPTED|^Proc-Type: 4,ENCRYPTED/m.test(pem)) {
    throw new TextError(
      `--tls-key ${path} is encrypted, and a node cannot ask for a passphrase: decrypt it with openssl pkey.`,
    );
  }
  try {
    return createPrivateKey(pem.replaceAll(/^[ \t]+/gm, ""));
  } catch {
    throw new TextError(
      pem.includes("PRIVATE KEY-----")
        ? `--tls-key ${path} is damaged or cut short: copy the file again.`
        : `--tls-key ${path} holds no private key: give a PEM file with a line like -----BEGIN PRIVATE KEY-----.`,
    );
  }
}

function contextOf(options: SecureContextOptions, { cert }: TlsPaths): SecureContext {
  try {
    return nodeTls().createSecureContext(options);
  } catch (error) {
    const reason = (error as { reason?: string }).reason ?? messageOf(error);
    throw new TextError(
      `--tls-cert ${cert} cannot be used for TLS (${reason}): make a new one, with a key of P-256 or RSA 2048.`,
    );
  }
}

const validityOf = ({ validFromDate, validToDate }: X509Certificate): Validity => ({
  fromMs: validFromDate.getTime(),
  untilMs: validToDate.getTime(),
});
