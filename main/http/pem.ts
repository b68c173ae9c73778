/** Reads PEM files. For the other forms in which certificates and keys are handed out, it says how to convert them. */
import { statSync } from "node:fs";
import { readSecretText } from "../files/secret-text.ts";
import { readAtMost, TextError } from "../files/text.ts";

type Wanted = "certificate" | "key";

interface Form {
  /** Words that follow the name of the file. */
  readonly is: string;
  readonly advice: Readonly<Partial<Record<Wanted, string>>>;
}

const convert = (command: string) => `convert it with ${command} -in FILE -out FILE.pem`;
const either = (advice: string) => ({ certificate: advice, key: advice });

/** The head of an ASN.1 sequence, in hexadecimal. */
const sequence = "^30(?:[0-7].|80|81..|82.{4}|83.{6})";

/** By their first bytes in hexadecimal. The first match counts. */
const binaryForms: readonly (readonly [RegExp, Form])[] = [
  [
    new RegExp(`${sequence}020103`),
    {
      is: "is in PKCS #12",
      advice: {
        certificate: convert("openssl pkcs12 -nokeys"),
        key: convert("openssl pkcs12 -nocerts -nodes"),
      },
    },
  ],
  [
    new RegExp(`${sequence}0609`),
    { is: "is in PKCS #7", advice: { certificate: convert("openssl pkcs7 -inform der -print_certs") } },
  ],
  [
    new RegExp(`${sequence}(?:30|0201)`),
    {
      is: "is in DER",
      advice: { certificate: convert("openssl x509 -inform der"), key: convert("openssl pkey -inform der") },
    },
  ],
  [
    /^(?:feedfeed|cececece)/,
    {
      is: "is a Java keystore",
      advice: either("convert it with keytool -importkeystore -deststoretype pkcs12, then openssl pkcs12"),
    },
  ],
];

const textForms: readonly (readonly [RegExp, Form])[] = [
  [
    /-----BEGIN PKCS7-/,
    { is: "is in PKCS #7", advice: { certificate: convert("openssl pkcs7 -print_certs") } },
  ],
  [
    /-----BEGIN TRUSTED CERTIFICATE-/,
    { is: "has OpenSSL's trust settings", advice: { certificate: convert("openssl x509") } },
  ],
  [
    /-----BEGIN (?:NEW )?CERTIFICATE REQUEST-/,
    { is: "is only a certificate signing request", advice: { certificate: "have your CA sign it" } },
  ],
  [
    /-----BEGIN OPENSSH PRIVATE KEY-/,
    { is: "is a key for SSH", advice: { key: "give the key with which the certificate was made" } },
  ],
  // Five dashes in Base64, as in the YAML of a Kubernetes Secret.
  [/^\s*LS0tLS1/, { is: "is encoded in Base64 once more", advice: either("decode it with base64 -d") }],
];

/** Throws TextError, which quotes nothing of the file. */
export function readPem(flag: string, path: string, wanted: Wanted): string {
  try {
    return readSecretText(flag, path);
  } catch (error) {
    throw errorOfForm(binaryForms, headOf(path), `${flag} ${path}`, wanted, ", not in PEM") ?? error;
  }
}

/** For a text in which nothing of what is wanted was found. Undefined unless its form is a known one. */
export const errorOfText = (text: string, name: string, wanted: Wanted): TextError | undefined =>
  errorOfForm(textForms, text, name, wanted, "");

function errorOfForm(
  forms: typeof textForms,
  content: string,
  name: string,
  wanted: Wanted,
  contrast: string,
): TextError | undefined {
  const [, form] = forms.find(([pattern]) => pattern.test(content)) ?? [];
  if (form === undefined) return undefined;
  return new TextError(`${name} ${form.is}${contrast}: ${form.advice[wanted] ?? `it holds no ${wanted}`}.`);
}

/** Empty for a file that cannot be read, and for a pipe, which can be read only once. */
function headOf(path: string): string {
  try {
    return statSync(path).isFile() ? readAtMost(path, 16).toString("hex") : "";
  } catch {
    return "";
  }
}
