/**
 * The names of writes, for `writes` of `lose-answers`: a verb and a target, without values. The target is a table
 * ("INSERT INTO refunds"), the prefix of a key ("INCR balance:*") or a path ("POST /accounts/*"). The names of one
 * transaction are joined by semicolons.
 *
 * A name is compared as a whole, unlike `after`, so neither a longer table name nor a value can match it. Paths and keys
 * mix names with values, so only their parts that look like words are kept.
 */

/** Of a longer transaction, only the first different writes are named. */
const namesMax = 32;
const segmentsMax = 12;
const wordLettersMax = 40;
const word = /^(?:[A-Za-z][a-z]+(?:(?:[-_.][A-Za-z]|[A-Z])[a-z]+)*|v\d{1,2})$/u;
const names = /(?:"[^"]*"|[^;])+/gu;
const parts = /(?:"[^"]*")+|[/:.]|[^\s/:."]+/gu;

const isWord = (text: string): boolean => text.length <= wordLettersMax && word.test(text);

export function nameOfHttpWrite(method: string, target: string): string {
  const segments = target.split("?", 1)[0]!.split("/", segmentsMax);
  return `${method} ${segments.map((each) => (each === "" || isWord(each) ? each : "*")).join("/")}`;
}

export function nameOfKeyWrite(command: string, key: string): string {
  const prefix = key.slice(0, Math.max(0, key.indexOf(":")));
  return isWord(prefix) ? `${command} ${prefix}:*` : command;
}

export function addNames(writes: Set<string>, more: Iterable<string>): void {
  for (const name of more) if (writes.size < namesMax) writes.add(name);
}

/** One name for the writes that take effect together. Empty if there are none. */
export const joinedNames = (writes: ReadonlySet<string>): string[] =>
  writes.size === 0 ? [] : [[...writes].join("; ")];

const namesIn = (joined: string): string[] => (joined.match(names) ?? []).map((name) => name.trim());

/** Replaces the path segments and key prefixes that are known to be values. `values` are in lower case. */
export function withoutValues(joined: string, values: ReadonlySet<string>): string {
  const masked = (name: string) => {
    if (name.includes('"')) return name;
    return name.replaceAll(/(?<=\/)[^/]+|[^ /]+(?=:\*$)/gu, (part) =>
      values.has(part.toLowerCase()) ? "*" : part,
    );
  };
  return [...new Set(namesIn(joined).map(masked))].join("; ");
}

/** The verb, and then the parts of the target with their separators. Only quotes preserve case. */
function partsOf(name: string): string[] {
  const [, verb = "", target = ""] = /^(\S*)\s*(?:(?:into|from)\s+)?(?:public\.)?(.*)$/isu.exec(name)!;
  // A dot separates nothing within a path segment or a key prefix, which * replaces as a whole.
  const isSql = target.includes('"') || !/[/:]/u.test(target);
  const all = isSql ? (target.match(parts) ?? []) : target.split(/([/:])/u).filter((part) => part !== "");
  return [verb, ...all].map((part) =>
    part.startsWith('"') ? part.replace(/^"([a-z_][a-z\d_$]*)"$/u, "$1") : part.toLowerCase(),
  );
}

/** Whether it names a target, and so tells the write from others with the same verb. */
export const hasTarget = (joined: string): boolean =>
  namesIn(joined).some((name) => {
    const target = partsOf(name).slice(1);
    return target.join("") === "/" || target.some((part) => !["*", "/", ":"].includes(part));
  });

/** A verb alone matches any target, and * matches any one part. */
const fits = (wanted: readonly string[], actual: readonly string[]): boolean =>
  (wanted.length === 1 || wanted.length === actual.length) &&
  wanted.every((part, index) => part === "*" || part === actual[index]);

/** Tells whether one of a request's `writes` has all the names of one of `wanted`. */
export function writesMatcherOf(wanted: readonly string[]): (writes?: readonly string[]) => boolean {
  const choices = wanted.map((joined) => namesIn(joined).map(partsOf));
  return (writes = []) =>
    writes.some((joined) => {
      const actual = namesIn(joined).map(partsOf);
      return choices.some((choice) => choice.every((name) => actual.some((each) => fits(name, each))));
    });
}
