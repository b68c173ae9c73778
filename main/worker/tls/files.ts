/** The files of a node's TLS: its certificate with the chain, its key, and the CAs that it trusts. They count as one set. */
import { constants, createPrivateKey, type KeyObject, type X509Certificate } from "node:crypto";
import type { SecureContext, SecureContextOptions } from "node:tls";
import { messageOf } from "../../../shared/text/phrases.ts";
import { TextError } from "../../files/text.ts";
import { pemOf, readAuthorities, readCertificates, tlsRules } from "../../http/certificates.ts";
import { errorOfText, readPem } from "../../http/pem.ts";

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
  readonly paths: TlsPaths;
  readonly certificate: X509Certificate;
  readonly validity: Validity;
  /** Of the CA in `--tls-cert` that ends first; null when the certificate needs none of them. */
  readonly validityOfIntermediate: Validity | null;
  /** Of the CA at which the chain ends; null unless it is in `--tls-ca`. */
  readonly validityOfCa: Validity | null;
  /** Whether `--tls-ca` has a certificate without the one that has signed it. */
  readonly lacksRoot: boolean;
  readonly options: SecureContextOptions;
  readonly context: SecureContext;
}

/** Throws TextError with one sentence, which quotes nothing of the key. */
export function readTlsFiles(paths: TlsPaths): TlsFiles {
  const chain = readCertificates("--tls-cert", paths.cert);
  const key = readKey(paths.key);
  const authorities = paths.ca === undefined ? undefined : readAuthorities(paths.ca);
  const certificate = chain[0]!;
  if (!certificate.checkPrivateKey(key)) {
    throw new TextError(
      chain.some((other) => other.checkPrivateKey(key))
        ? `--tls-cert ${paths.cert} is in the wrong order: put the node's certificate first, and its CAs after it.`
        : `--tls-key ${paths.key} does not match --tls-cert ${paths.cert}: give the key with which this certificate was made.`,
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
  const { intermediates, ca } = signersOf(certificate, chain.slice(1), authorities ?? []);
  return {
    paths,
    certificate,
    validity: validityOf(certificate),
    validityOfIntermediate: intermediates.toSorted(byEnd).map(validityOf)[0] ?? null,
    validityOfCa: ca === undefined ? null : validityOf(ca),
    lacksRoot:
      authorities?.some(({ issuer }) => authorities.every(({ subject }) => subject !== issuer)) ?? false,
    options,
    context: contextOf(options, paths),
  };
}

const byEnd = (a: X509Certificate, b: X509Certificate) => a.validToDate.getTime() - b.validToDate.getTime();

/** The way from a certificate up to the first trusted CA. What else the files hold may expire without harm. */
function signersOf(
  signed: X509Certificate,
  offered: readonly X509Certificate[],
  trusted: readonly X509Certificate[],
): { intermediates: X509Certificate[]; ca: X509Certificate | undefined } {
  // A renewed CA may stand beside its old certificate.
  const signerAmong = (cas: readonly X509Certificate[]) =>
    cas.toSorted(byEnd).findLast((ca) => signed.checkIssued(ca) && signed.verify(ca.publicKey));
  const ca = signerAmong(trusted);
  const next = ca === undefined ? signerAmong(offered) : undefined;
  if (next === undefined) return { intermediates: [], ca };
  const above = signersOf(next, offered.toSpliced(offered.indexOf(next), 1), trusted);
  return { ...above, intermediates: [next, ...above.intermediates] };
}

function readKey(path: string): KeyObject {
  const pem = readPem("--tls-key", path, "key");
  if (/BEGIN ENCRYPTED|^Proc-Type: 4,ENCRYPTED/m.test(pem)) {
    throw new TextError(
      `--tls-key ${path} is encrypted, and a node cannot ask for a passphrase: decrypt it with openssl pkey.`,
    );
  }
  try {
    return createPrivateKey(pem.replaceAll(/^[ \t]+/gm, ""));
  } catch {
    throw (
      errorOfText(pem, `--tls-key ${path}`, "key") ??
      new TextError(
        pem.includes("PRIVATE KEY-----")
          ? `--tls-key ${path} is damaged or cut short: copy the file again.`
          : `--tls-key ${path} holds no private key: give a PEM file with a line like -----BEGIN PRIVATE KEY-----.`,
      )
    );
  }
}

/** For a certificate with which TLS does not work at all. `error` is OpenSSL's. */
export function unusable(path: string, error: unknown): TextError {
  const reason = (error as { reason?: string }).reason ?? messageOf(error);
  return new TextError(
    `--tls-cert ${path} cannot be used for TLS (${reason}): make a new one, with a key of P-256 or RSA 2048.`,
  );
}

function contextOf(options: SecureContextOptions, { cert }: TlsPaths): SecureContext {
  try {
    return nodeTls().createSecureContext(options);
  } catch (error) {
    throw unusable(cert, error);
  }
}

const validityOf = ({ validFromDate, validToDate }: X509Certificate): Validity => ({
  fromMs: validFromDate.getTime(),
  untilMs: validToDate.getTime(),
});
