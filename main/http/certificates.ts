/** Certificates: reads them from PEM files, and says in plain words why the other side's was not accepted. */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { TextError } from "../files/text.ts";
import { errorOfText, readPem } from "./pem.ts";

/** For both ends of every connection. A CA's certificate is trusted as it is, even if a higher CA has signed it. */
export const tlsRules = { minVersion: "TLSv1.2", allowPartialTrustChain: true } as const;

/** All certificates of a file, at least one. Throws TextError: TLS itself would skip a damaged one silently. */
export function readCertificates(flag: string, path: string): X509Certificate[] {
  const name = `${flag} ${path}`;
  const certificates = certificatesIn(readPem(flag, path, "certificate"), name);
  const place = certificates.findIndex((each) => !isUsable(each));
  if (place >= 0) throw unusable(certificates[place]!, `Certificate ${place + 1} in ${name}`);
  return certificates;
}

/** The CAs of `--tls-ca`. Throws TextError. */
export const readAuthorities = (path: string): X509Certificate[] =>
  authoritiesIn(readPem("--tls-ca", path, "certificate"), `--tls-ca ${path}`);

/** A bundle may have CAs for other purposes, so those that TLS cannot use are left out. At least one must remain. */
export function authoritiesIn(pem: string, name: string): X509Certificate[] {
  const certificates = certificatesIn(pem, name);
  const usable = certificates.filter(isUsable);
  if (usable.length === 0) throw unusable(certificates[0]!, `Certificate 1 in ${name}`);
  return usable;
}

/** `name` says where the text comes from. */
function certificatesIn(pem: string, name: string): X509Certificate[] {
  const blocks = pem
    .split(/(?=-----BEGIN )/)
    .filter((block) => block.startsWith("-----BEGIN CERTIFICATE-----"));
  if (blocks.length === 0) {
    throw (
      errorOfText(pem, name, "certificate") ??
      new TextError(
        `${name} holds no certificate: give a PEM file with the line -----BEGIN CERTIFICATE-----.`,
      )
    );
  }
  return blocks.map((block, index) => certificateOf(block, `Certificate ${index + 1} in ${name}`));
}

/** A certificate on another curve is refused when it is read, so that the error names its file and what to do. */
const nistCurves = ["secp224r1", "prime256v1", "secp384r1", "secp521r1"];

const curveOf = ({ publicKey }: X509Certificate): string | undefined =>
  publicKey.asymmetricKeyDetails?.namedCurve;

function isUsable(certificate: X509Certificate): boolean {
  const curve = curveOf(certificate);
  return curve === undefined || nistCurves.includes(curve);
}

const unusable = (certificate: X509Certificate, name: string): TextError =>
  new TextError(
    `${name} cannot be used for TLS (its key is on the curve ${curveOf(certificate)!}): make a new one, with a key of P-256 or RSA 2048.`,
  );

function certificateOf(block: string, name: string): X509Certificate {
  try {
    const certificate = new X509Certificate(block.replaceAll(/^[ \t]+/gm, ""));
    // The key is parsed only when it is asked for.
    curveOf(certificate);
    return certificate;
  } catch {
    throw new TextError(`${name} is damaged or cut short: copy the file again.`);
  }
}

export const pemOf = (certificates: readonly X509Certificate[]): string => certificates.join("");

/** What Node reports when a handshake fails. `host` and `cert` come with a wrong name. */
export interface TlsFailure {
  readonly code?: string | undefined;
  readonly message?: string;
  readonly host?: string;
  readonly cert?: { readonly subjectaltname?: string };
}

/** The names of a certificate, from its `subjectAltName`. An address that is listed as a name keeps its `DNS:`. */
export const namesIn = (alternatives: string | undefined): string =>
  alternatives?.replaceAll(/\b(?:DNS:([^,]*)|IP Address:)/g, (entry, name: string = "") =>
    isIP(name) === 0 ? name : entry,
  ) ?? "no name (it has no subjectAltName)";

/** How to make a certificate fit this host. It gives the rule where a name only seems to fit. */
export function adviceOnName(alternatives: string | undefined, host: string): string {
  if (isIP(host) !== 0) return `list the address as IP:${host} in its subjectAltName`;
  const rule = alternatives?.includes("*")
    ? " (a wildcard stands for one label, and needs two after it)"
    : "";
  return `list the name as DNS:${host} in its subjectAltName${rule}`;
}

const serverAndClientAuth = ["1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2"];

/** OpenSSL has one code for all usages of the whole chain. Node shows only the extended ones, as `keyUsage`. */
function adviceOnUsages(certificate: X509Certificate | undefined): string {
  const hasExtended =
    certificate !== undefined &&
    serverAndClientAuth.every((id) => certificate.keyUsage?.includes(id) ?? true);
  return hasExtended
    ? "its key usage must include digitalSignature, and each of its signers must be a CA that allows server auth and client auth"
    : "a node's certificate needs the usages server auth and client auth, and the key usage digitalSignature, signed by a CA";
}

const unknownAuthority =
  /^(UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)|\w*SELF_SIGNED_CERT|CERT_(SIGNATURE_FAILURE|UNTRUSTED))/;

/** Whether the other side has answered the first message of TLS with something else. */
export const isPlainAnswer = ({ code, message }: TlsFailure): boolean =>
  /wrong.version.number|packet.length.too.long/i.test(`${code} ${message}`);

/**
 * What is wrong with a certificate and what to do, as words that follow "the certificate". `judge` names who has checked
 * it. With the `certificate`, the advice is more exact. Returns null for a failure that is not about a certificate.
 */
export function certificateFault(
  { code = "", host = "", cert }: TlsFailure,
  judge: string,
  certificate?: X509Certificate,
): string | null {
  if (unknownAuthority.test(code))
    return `is signed by a CA that ${judge} does not know: put the root CA into --tls-ca, and any intermediate CA after the node's certificate in --tls-cert`;
  switch (code) {
    case "CERT_HAS_EXPIRED":
      return `or its CA has expired by the clock of ${judge}: renew it, or correct the clock`;
    case "CERT_NOT_YET_VALID":
      return `or its CA is not valid yet by the clock of ${judge}: correct the clocks, or wait`;
    case "ERR_TLS_CERT_ALTNAME_INVALID":
      return `is for ${namesIn(cert?.subjectaltname)}, not for ${host}: ${adviceOnName(cert?.subjectaltname, host)}, or use a name that it has`;
    case "INVALID_PURPOSE":
      return `is not made for this use: ${adviceOnUsages(certificate)}`;
    default:
      return /CERT|^INVALID_CA$|^PATH_LENGTH|^UNSPECIFIED$/.test(code) && !code.startsWith("ERR_SSL")
        ? `is not accepted by ${judge} (${code}): check it with openssl verify`
        : null;
  }
}
