/** Text for pdfLaTeX with its default fonts and no package. */
import { escapeLine } from "../../text/escape.ts";

const table = (signs: string, commands: string): [string, string][] =>
  commands.split(" ").map((command, index) => [signs[index]!, command]);

/** The default encoding lacks these signs. Every LaTeX has the other one too, but cannot make its small bold letters. */
const inT1 = (command: string): string => `{\\fontencoding{T1}\\mdseries\\selectfont${command}}`;

const greek =
  "alpha beta gamma delta epsilon zeta eta theta kappa lambda mu nu xi pi rho sigma tau phi chi psi omega";

const commands: ReadonlyMap<string, string> = new Map([
  ["$", "{\\char36}"],
  ...Array.from("₀₁₂₃₄₅₆₇₈₉", (sign, digit): [string, string] => [sign, `\\textsubscript{${digit}}`]),
  ['"', "\\texttt{\\char34}"],
  ...table("<>|{}\\", "{<} {>} | \\{ \\} \\backslash").map(([sign, math]): [string, string] => [
    sign,
    `$${math}$`,
  ]),
  ...["&", "#", "%", "_"].map((sign): [string, string] => [sign, `\\${sign}`]),
  ...[
    ...table("^~", "textasciicircum textasciitilde"),
    ...table(
      "ŁłØøÆæŒœßı…–—¡¿",
      "L l O o AE ae OE oe ss i dots textendash textemdash textexclamdown textquestiondown",
    ),
    ...table(
      "“”‘’£€°§",
      "textquotedblleft textquotedblright textquoteleft textquoteright pounds texteuro textdegree S",
    ),
  ].map(([sign, name]): [string, string] => [sign, `\\${name}{}`]),
  ...table("ĐđÐðÞþŊŋ«»„", "DJ dj DH dh TH th NG ng guillemotleft guillemotright quotedblbase").map(
    ([sign, name]): [string, string] => [sign, inT1(`\\${name}`)],
  ),
  ...[
    ...table(
      "→←↔×·≤≥≠±µ⟨⟩",
      "rightarrow leftarrow leftrightarrow times cdot leq geq neq pm mu langle rangle",
    ),
    ...table(
      "↑↓⇒⇐∥‖∞∅∈≈−✓✕✗•",
      "uparrow downarrow Rightarrow Leftarrow parallel parallel infty emptyset in approx mathord- surd times times bullet",
    ),
    ...table("αβγδεζηθκλμνξπρστφχψω", greek),
  ].map(([sign, name]): [string, string] => [sign, `$\\${name}$`]),
]);

const accents: ReadonlyMap<string, string> = new Map(
  table(
    "\u0300\u0301\u0302\u0303\u0304\u0306\u0307\u0308\u030a\u030b\u030c\u0323\u0326\u0327\u0328",
    "` ' ^ ~ = u . \" r H v d textcommabelow c k",
  ),
);
const below = /[\u0323\u0326\u0327\u0328]/;

/** Null for a sign that these fonts cannot print. */
function commandOf(sign: string): string | null {
  const known = commands.get(sign);
  if (known !== undefined || /^[ -~]$/.test(sign)) return known ?? sign;
  const [, letter, mark = ""] = /^([a-z])(\p{M})$/iu.exec(sign.normalize("NFD")) ?? [];
  const accent = accents.get(mark);
  if (accent === undefined) return null;
  // An accent takes the place of the dot.
  const accented = `\\${accent}{${/[ij]/.test(letter!) && !below.test(mark) ? `\\${letter}` : letter}}`;
  return accent === "k" ? inT1(accented) : accented;
}

const numberOf = (sign: string): string => `[U+${sign.codePointAt(0)!.toString(16).toUpperCase()}]`;

const plainLine = (text: string): string =>
  escapeLine(text)
    .normalize("NFC")
    .replaceAll(/[\u00a0\u2009\u202f]/g, " ");

export const unprintableIn = (text: string): string[] =>
  Array.from(plainLine(text)).filter((sign) => commandOf(sign) === null);

/** One line as it will be printed. pdfLaTeX stops at a sign that its fonts lack, so that is written as its number. */
export const printable = (text: string): string =>
  plainLine(text).replaceAll(/[^ -~]/gu, (sign) => (commandOf(sign) === null ? numberOf(sign) : sign));

/** Takes a printable text. Two dashes or quotation marks in a row would be joined into another sign. */
export const texOf = (text: string): string =>
  text.replaceAll(/[^]/gu, (sign, place: number) => {
    const joins = /^(--|''|``|[!?]`)/.test(text.slice(place, place + 2));
    return `${commandOf(sign)}${joins ? "{}" : ""}`;
  });

/** In multiples of the font size, and a little more than in Computer Modern Sans or Helvetica. */
function widthOfSign(sign: string): number {
  if (/[iljıł.,:;'!|[\]]/.test(sign)) return 0.32;
  if (/[ ftrI()-]/.test(sign)) return 0.4;
  if (/[mwMW%@#…→←↔—ÆŒæœ]/.test(sign)) return 1.05;
  if (/[+=<>&×≤≥≠±]/.test(sign)) return 0.9;
  return /\p{Lu}|[_α-ω]/u.test(sign) ? 0.76 : 0.56;
}

export const widthOf = (text: string, size: number): number =>
  size * (text.match(/[^]/gu) ?? []).reduce((sum, sign) => sum + widthOfSign(sign), 0);
