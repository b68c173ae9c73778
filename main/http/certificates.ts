/** Certificates: reads them from PEM files, and says in plain words why the other side's was not accepted. */
import { X509Certificate } from "node:crypto";
import { readSecretText } from "../files/secret-text.ts";
import { TextError } from "../files/text.ts";

/** For both ends of every connection. A CA's certificate is trusted as it is, even if a higher CA has signed it. */
export const tlsRules = { minVersion: "TLSv1.2", allowPartialTrustChain: true } as const;

/** All certificates of a file, at least one. Throws TextError: TLS itself would skip a damaged one silently. */
export const readCertificates = (flag: string, path: string): X509Certificate[] =>
  certificatesIn(readSecretText(flag, path), `${flag} ${path}`);

/** The same for a text. `name` says where it comes from. */
export function certificatesIn(pem: string, name: string): X509Certificate[] {
  const blocks = pem
    .split(/(?=-----BEGIN )/)
    .filter((block) => block.startsWith("-----BEGIN CERTIFICATE-----"));
  if (blocks.length === 0) {
    throw new TextError(
      `${name} holds no certificate: give a PEM file with the line -----BEGIN CERTIFICATE-----.`,
    );
  }
  return blocks.map((block, index) => {
    try {
      return new X509Certificate(block.replaceAll(/^[ \t]+/gm, ""));
    } catch {
      throw new TextError(
        `Certificate ${index + 1} in ${name} is damaged or cut short: copy the file again.`,
      );
    }
  });
}

export const pemOf = (certificates: readonly X509Certificate[]): string => certificates.join("");

/** What Node reports when a handshake fails. `host` and `cert` come with a wrong name. */
export interface TlsFailure {
  readonly code?: string | undefined;
  readonly message?: string;
  readonly host?: string;
  readonly cert?: { readonly subjectaltname?: string };
}

/** The names of a certificate, from its `subjectAltName`. */
export const namesIn = (alternatives: string | undefined): string =>
  alternatives?.replaceAll(/\b(DNS|IP Address):/g, "") ?? "no name (it has no subjectAltName)";

const unknownAuthority =
  /^(UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)|\w*SELF_SIGNED_CERT|CERT_(SIGNATURE_FAILURE|UNTRUSTED))/;

/** Whether the other side has answered the first message of TLS with something else. */
export const isPlainAnswer = ({ code, message }: TlsFailure): boolean =>
  /wrong.version.number|packet.length.too.long/i.test(`${code} ${message}`);

/**
 * What is wrong with a certificate and what to do, as words that follow "the certificate". `judge` names who has checked
 * it. Returns null for a failure that is not about a certificate.
 */
export function certificateFault({ code = "", host, cert }: TlsFailure, judge: string): string | null {
  if (unknownAuthority.test(code))
    return `is signed by a CA that ${judge} does not know: put that CA's certificate into --tls-ca`;
  switch (code) {
    case "CERT_HAS_EXPIRED":
      return `or its CA has expired by the clock of ${judge}: renew it, or correct the clock`;
    case "CERT_NOT_YET_VALID":
      return `or its CA is not valid yet by the clock of ${judge}: correct the clocks, or wait`;
    case "ERR_TLS_CERT_ALTNAME_INVALID":
      return `is for ${namesIn(cert?.subjectaltname)}, not for ${host}: use one of its names, or add this one to it`;
    case "INVALID_PURPOSE":
      return "is not made for this use: a node's certificate needs the usages server auth and client auth, signed by a CA";
    default:
      return /CERT|^INVALID_CA$|^PATH_LENGTH|^UNSPECIFIED$/.test(code) && !code.startsWith("ERR_SSL")
        ? `is not accepted by ${judge} (${code}): check it with openssl verify`
        : null;
  }
}
