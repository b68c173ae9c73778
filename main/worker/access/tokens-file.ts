/**
 * The tokens file: one access token a line, as `NAME RIGHTS TOKEN`.
 *
 * An error names the line and quotes nothing of it. With columns in the wrong order, any word may be the token.
 */
import { OptionsError, readOptionSecrets } from "../options.ts";
import { type Right, rights } from "./rights.ts";

export interface TokenLine {
  readonly name: string;
  readonly rights: readonly Right[];
  readonly token: string;
}

/** 32 hexadecimal digits are 128 bits, which nobody guesses, so a node need not limit attempts. */
const tokenChars = { min: 32, max: 512 } as const;
/** What a bearer token may consist of (RFC 6750, §2.1). */
const tokenPattern = /^[\w.~+/-]+=*$/;
/** Names appear in logs. The output of `openssl rand -hex 32` is too long for one. */
const namePattern = /^[A-Za-z0-9][\w.@-]{0,62}$/;

const howToMake = "make one with: openssl rand -hex 32";

export interface TokensFile {
  /** The lines without a mistake. */
  readonly tokens: readonly TokenLine[];
  /** One sentence for each other line. */
  readonly mistakes: readonly string[];
}

/** Throws OptionsError when the file cannot be read. */
export const readTokensFile = (path: string): TokensFile =>
  parseTokens(readOptionSecrets("--tokens-file", "tokens file", path), path);

/** The tokens with which a node may start. Throws OptionsError for a mistake, and for a file without tokens. */
export function tokensAtStart(
  { tokens, mistakes: [mistake] }: TokensFile,
  path: string,
): readonly TokenLine[] {
  if (mistake !== undefined) throw new OptionsError(mistake);
  if (tokens.length > 0) return tokens;
  throw new OptionsError(`The tokens file ${path} has no token; add a line like: app read,write TOKEN`);
}

export function parseTokens(text: string, path: string): TokensFile {
  const tokens: TokenLine[] = [];
  const mistakes: string[] = [];
  const lineOfName = new Map<string, number>();
  const lineOfToken = new Map<string, number>();
  for (const [at, written] of text.split("\n").entries()) {
    const content = written.replace(/(^|\s)#.*/s, "").trim();
    if (content === "") continue;
    const mistake = (problem: string) =>
      mistakes.push(`Line ${at + 1} of the tokens file ${path} ${problem}.`);
    const line = parseLine(content);
    if (typeof line === "string") mistake(line);
    else if (lineOfName.has(line.name))
      mistake(`repeats the name of line ${lineOfName.get(line.name)}; give each token its own name`);
    else if (lineOfToken.has(line.token))
      mistake(`repeats the token of line ${lineOfToken.get(line.token)}; ${howToMake}`);
    else {
      lineOfName.set(line.name, at + 1);
      lineOfToken.set(line.token, at + 1);
      tokens.push(line);
    }
  }
  return { tokens, mistakes };
}

/** The line, or its problem as the end of a sentence. */
function parseLine(content: string): TokenLine | string {
  const words = content.replace(/\s?,\s*/g, ",").split(/\s+/);
  if (words.length !== 3) return "must have three words, like: app read,write TOKEN";
  const [name, listed, token] = words as [string, string, string];
  if (!namePattern.test(name) || name === token)
    return "must begin with a name of 1 to 63 letters, digits, dots, dashes, underscores or @";
  const given = listed.split(",").map((word) => rights.find((right) => right === word.toLowerCase()));
  if (!given.every((right) => right !== undefined))
    return "has an unknown right; the rights are read, write and operate, separated by commas";
  if (token.length < tokenChars.min)
    return `has a token of fewer than ${tokenChars.min} characters; ${howToMake}`;
  if (token.length > tokenChars.max)
    return `has a token of more than ${tokenChars.max} characters; ${howToMake}`;
  if (!tokenPattern.test(token))
    return `has a token with a character other than letters, digits and -._~+/ (or = at its end); ${howToMake}`;
  return { name, rights: given, token };
}
