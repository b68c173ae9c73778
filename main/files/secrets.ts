/**
 * The one rule that keeps secrets out of messages: whatever a command was given that may be a secret is hidden in all
 * that it says about a failure, and in a node's notices.
 *
 * People put secrets in the wrong place: the contents where a path belongs, a password into an address, a tokens file
 * for a scenario. Any parser may then quote them. So no parser is trusted with the rule. The secrets are noted at the
 * start, and ../terminal/print applies it. Results are printed as they are, because users' data may look like a secret.
 */
import { existsSync, statSync } from "node:fs";
import { userPath } from "./path.ts";

/** Messages shorten, split and escape what they quote. So any piece of a secret is hidden that has this length. */
const pieceLength = 12;
const fileBytesMax = 2 ** 16;

/** Flags and variables, known or not, whose value is a secret unless it is a path. */
const secretName = /secret|token|passw|passphrase|tls.(key|cert|ca)/i;
/** These names are public, and may well be random. */
const publicName = /(node.id|cluster)$/i;
/** Results are often named by a commit of git. */
const outputOfCommit = /^--out(put)?=([\w./-]*[_/-])?[\da-f]{40}$/;

const privateKey = /(?<=PRIVATE KEY-----\s{0,16})[\w+/=][\w+/=\s]{30,}/g;
const tokenOfLine = /(?<=[\s,](?:read|write|operate)[ \t]{1,64})[\w.~+/-]{32,}=*/gi;
const formsInValues = [
  privateKey,
  tokenOfLine,
  // A user and a password, in a URL and before host:port.
  /(?<=:\/\/)\S+@|^(?!.*:\/\/)\S+@(?=[\w.[\]:-]+:\d{2,5}\b)/g,
  // In a query, a header, JSON, or the parameters of `lightcone call`. But auth-token:8081 is a host and a port.
  /(?:(?:secret|token|password|api.?key)(?!:\d{1,5}(?:[/,]|$))\\?["']?\s*[=:]\s*\\?["']?|bearer\s+)[^\s"'&]+/gi,
];
const longWord = /(?<![\w+/.-])[\w+/-]{32,}=*(?![\w+/.:=-])/g;

/** In lower case. A secret that is shorter than a piece is there as a whole. */
const pieces = new Set<string>();
const lengths = new Set<number>();

/** Call it before any database is open: closing a file releases all locks that the process has on it. */
export async function noteSecrets(
  args: readonly string[],
  variables: Readonly<Record<string, string | undefined>>,
): Promise<void> {
  const flags = args.map((word, at): [string, string] => {
    const [, name, value] = /^(--?\w[\w-]*)=(.*)$/s.exec(word) ?? [];
    return name === undefined ? [/^--?\w[\w-]*$/.exec(args[at - 1] ?? "")?.[0] ?? "", word] : [name, value!];
  });
  for (const [name, value = ""] of [...flags, ...Object.entries(variables)]) {
    for (const secret of await secretsOf(name, value.trim())) {
      const length = Math.min(secret.length, pieceLength);
      lengths.add(length);
      for (let at = 0; at + length <= secret.length; at++)
        pieces.add(secret.slice(at, at + length).toLowerCase());
    }
  }
}

export function withoutSecrets(message: string): string {
  let shown = "";
  let hiddenUntil = -1;
  for (let at = 0; at < message.length; at++) {
    for (const length of lengths) {
      if (!pieces.has(message.slice(at, at + length).toLowerCase())) continue;
      if (at > hiddenUntil) shown += "(hidden)";
      hiddenUntil = Math.max(hiddenUntil, at + length);
    }
    // The @ shows what is wrong with an address.
    if (at >= hiddenUntil || (at === hiddenUntil - 1 && message[at] === "@")) shown += message[at];
  }
  return shown;
}

/** Such an address must be refused: it would reach name servers, other nodes, recordings and lists of processes. */
export const holdsSecret = (address: string): boolean =>
  address.includes("@") || secretsByForm(address).length > 0;

/**
 * Whether a value is certainly a path: it exists, begins with a folder that exists, or ends like a file of keys. Nothing
 * tells a short passphrase from the bare name of a missing file.
 */
export function isPath(value: string): boolean {
  const folder = /^(?:[a-z]:)?[/\\]*[^/\\]+[/\\]/i.exec(value)?.[0];
  return (
    /^~[/\\]|^[\w./\\:-]+\.(pem|crt|cer|key|token|txt)$/i.test(value) ||
    existsSync(value) ||
    (folder !== undefined && existsSync(folder))
  );
}

async function secretsOf(name: string, value: string): Promise<string[]> {
  if (!isPath(value)) {
    if (publicName.test(name) || outputOfCommit.test(`${name}=${value}`)) return [];
    return secretName.test(name) && isDistinct(value) ? [value] : secretsByForm(value);
  }
  if (/(secret|token).file$/i.test(name)) return [await contentsOf(value)].filter(isDistinct);
  // The readers of keys and of tokens files quote nothing, and a node keeps no tokens in its memory.
  if (secretName.test(name)) return [];
  const text = await contentsOf(value);
  return /^[\w+/=-]+$/.test(text) ? secretsByForm(text) : matchesOf(text, [privateKey, tokenOfLine]);
}

/** Hiding an ordinary word would spoil the messages that have it, and so give it away. */
const isDistinct = (secret: string) => secret.length >= (/[^\w-]/.test(secret) ? 6 : pieceLength);

const matchesOf = (text: string, forms: readonly RegExp[]) => forms.flatMap((form) => text.match(form) ?? []);

const secretsByForm = (text: string) => [
  ...matchesOf(text, formsInValues),
  ...matchesOf(text, [longWord]).filter(isRandom),
];

/** A name such as WIN-SERVER-2022-NODE-01. */
const hostInCapitals = /^[A-Z\d]+(-[A-Z\d]+)+$/;

/** Hexadecimal, or Base64, which has more capitals than names and paths have. */
const isRandom = (word: string) =>
  /^\w*[\da-f]{32}$/i.test(word) ||
  (/\d/.test(word) && !hostInCapitals.test(word) && word.replaceAll(/[^A-Z]/g, "").length * 6 >= word.length);

/** Empty unless it is a small text. A pipe or a descriptor can be read only once. */
async function contentsOf(written: string): Promise<string> {
  try {
    const path = userPath(written);
    const stats = statSync(path);
    const isSmallFile = stats.isFile() && stats.size <= fileBytesMax && !path.startsWith("/dev/");
    if (!isSmallFile) return "";
    // Every command comes here, and most name no file.
    const { readText } = await import("./text.ts");
    return readText(path, { bytesMax: fileBytesMax }).trim();
  } catch {
    // Whoever needs the file says what is wrong with it.
    return "";
  }
}
