/**
 * Finds what a program that was written against an earlier surface would miss in a later one.
 *
 * Nothing may be removed, and no default may change. What is accepted must take every value that it took, and ask for
 * nothing new. What is given must have no value that it did not have. The parameters of a function go the other way
 * than the function. This is stricter than the compiler's assignability, which lets an optional field vanish.
 */
import { placeOf, type Shape, type Surface } from "./surface.ts";

type Way = "accepted" | "given";

interface Field {
  readonly type: string;
  readonly isOptional: boolean;
  readonly default: string | undefined;
}

/**
 * One sentence for each break. `mayGrow` has the lists of values that may get new ones, each as the name of an
 * exported type or as a place.
 */
export function breaksBetween(earlier: Surface, later: Surface, mayGrow: readonly string[] = []): string[] {
  const judge = new Judge(earlier, later, mayGrow);
  const ofTypes = Object.entries(earlier.types).flatMap(([name, was]) => {
    const is = later.types[name];
    if (is === undefined) return [`The type ${name} is gone`];
    // Where a function or a command uses the type, its way is known, and it is judged there too.
    return judge.ofTypes(name, was, is, "accepted").length === 0 ? [] : judge.ofTypes(name, was, is, "given");
  });
  const ofWays = (["accepted", "given"] as const).flatMap((way) => judge.ofShapes(way, way, way));
  return [...new Set([...ofWays, ...ofTypes])];
}

/** What holds where a shape does not have these fields. */
const noLimits: Shape = { "[length]": "integer 0..", "[key]": "string" };

class Judge {
  readonly #earlier: Surface;
  readonly #later: Surface;
  readonly #mayGrow: readonly string[];
  /** The values of each named list that may grow. */
  readonly #openLists: readonly string[];
  readonly #judged = new Map<string, readonly string[]>();

  constructor(earlier: Surface, later: Surface, mayGrow: readonly string[]) {
    this.#earlier = earlier;
    this.#later = later;
    this.#mayGrow = mayGrow;
    this.#openLists = Object.entries(later.types)
      .filter(([name]) => mayGrow.includes(name.split(" ")[0]!))
      .map(([, list]) => textsOf(list));
  }

  ofShapes(was: string, is: string, way: Way): readonly string[] {
    const pair = JSON.stringify([was, is, way]);
    if (!this.#judged.has(pair)) {
      // A shape that contains itself is judged by its other fields.
      this.#judged.set(pair, []);
      const [before, now] = [fieldsOf(this.#earlier[was]!), fieldsOf(this.#later[is]!)];
      const breaks = [...new Set([...before.keys(), ...now.keys()])].flatMap((name) => {
        const place = was === way ? name : placeOf(was, name);
        const itsWay = !/\(\d+\)$/.test(name) ? way : way === "given" ? "accepted" : "given";
        if (name === "[push]") return breaksOfPush(was, before.has(name), now.has(name), way);
        const other = itsWay === "accepted" ? now.get("[string]") : undefined;
        return this.#ofFields(place, before.get(name), now.get(name) ?? other, itsWay);
      });
      this.#judged.set(pair, [...new Set(breaks)]);
    }
    return this.#judged.get(pair)!;
  }

  #ofFields(place: string, was: Field | undefined, is: Field | undefined, way: Way): string[] {
    if (is === undefined) return [`${place} is gone`];
    const breaks: string[] = [];
    if (way === "accepted" && !is.isOptional && (was?.isOptional ?? true))
      breaks.push(`${place} is required now`);
    if (was === undefined) return breaks;
    if (way === "given" && is.isOptional && !was.isOptional) breaks.push(`${place} may be missing now`);
    if (was.default !== undefined && was.default !== is.default)
      breaks.push(`${place} had the default ${was.default}, and has ${is.default ?? "none"} now`);
    return [...breaks, ...this.ofTypes(place, was.type, is.type, way)];
  }

  ofTypes(place: string, was: string, is: string, way: Way): string[] {
    const [before, now] = [alternativesOf(was), alternativesOf(is)];
    const [narrow, wide] = way === "accepted" ? [before, now] : [now, before];
    if (wide.includes("unknown")) return [];
    const others = wide.flatMap((each) => shapeIn(each) ?? []);
    const isOpen = way === "given" && this.#isOpen(place, is);
    return narrow.flatMap((each) => {
      const shape = shapeIn(each);
      if (shape !== undefined && others.length > 0) return this.#ofVariant(shape, others, way);
      if (wide.some((other) => fits(each, other)) || (isOpen && isText(each))) return [];
      return `${place} ${way === "accepted" ? "no longer takes" : "may now be"} ${each}`;
    });
  }

  /** A variant must fit one of the others. If none does, the breaks are those against the most similar one. */
  #ofVariant(shape: string, others: readonly string[], way: Way): readonly string[] {
    const pairs = others.map((other): [string, string] =>
      way === "accepted" ? [shape, other] : [other, shape],
    );
    const likeness = ([was, is]: [string, string]) => likenessOf(this.#earlier[was]!, this.#later[is]!);
    const sorted = pairs.toSorted((a, b) => likeness(b) - likeness(a));
    if (sorted.some(([was, is]) => this.ofShapes(was, is, way).length === 0)) return [];
    return this.ofShapes(...sorted[0]!, way);
  }

  /** A named list is known by its values, because a field has them spelled out. */
  #isOpen(place: string, type: string): boolean {
    return this.#mayGrow.includes(place) || this.#openLists.includes(textsOf(type));
  }
}

function fieldsOf(shape: Shape): Map<string, Field> {
  const entries = Object.entries({ ...noLimits, ...shape }).filter(([key]) => !key.endsWith(" ="));
  return new Map(
    entries.map(([key, type]) => {
      const name = key.replace(/\?$/, "");
      return [name, { type, isOptional: name !== key || name === "[string]", default: shape[`${name} =`] }];
    }),
  );
}

function breaksOfPush(list: string, had: boolean, has: boolean, way: Way): string[] {
  if (way === "given") return had && !has ? [`${list} is read-only now`] : [];
  return has && !had ? [`${list} no longer takes a read-only list`] : [];
}

/** A field with one value, like `kind: "full"`, tells variants apart best. */
function likenessOf(a: Shape, b: Shape): number {
  const shared = Object.keys(a).filter((key) => Object.hasOwn(b, key));
  const tags = shared.filter((key) => a[key] === b[key] && /^"[^"]*"$/.test(a[key]!));
  return tags.length + shared.length / (Object.keys({ ...a, ...b }).length + 1);
}

const alternativesOf = (type: string): string[] =>
  type
    .split(" | ")
    .flatMap((each) => (each === "boolean" ? ["false", "true"] : each === "never" ? [] : each));

const shapeIn = (alternative: string): string | undefined => /^<(.+)>$/.exec(alternative)?.[1];

const isText = (alternative: string): boolean => alternative.startsWith('"');

const textsOf = (type: string): string => alternativesOf(type).filter(isText).toSorted().join();

/** Whether each value of `narrow` is one of `wide`. Of two different patterns, that is not known. */
function fits(narrow: string, wide: string): boolean {
  if (narrow === wide) return true;
  const [inner, outer] = [limitsOf(narrow), limitsOf(wide)];
  if (inner === null || outer === null || outer.value !== undefined || wide.startsWith("`")) return false;
  const isOfKind = inner.kind === outer.kind || (inner.kind === "integer" && outer.kind === "number");
  const matches =
    outer.pattern === undefined ||
    outer.pattern === inner.pattern ||
    (typeof inner.value === "string" && new RegExp(outer.pattern, "u").test(inner.value));
  return isOfKind && matches && inner.min >= outer.min && inner.max <= outer.max;
}

interface Limits {
  readonly kind: string;
  readonly min: number;
  readonly max: number;
  readonly pattern?: string | undefined;
  /** Present if there is only this one. */
  readonly value?: string | number;
}

/** Null for what is neither a string nor a number. */
function limitsOf(alternative: string): Limits | null {
  if (isText(alternative) || /^-?\d/.test(alternative)) {
    const value = JSON.parse(alternative) as string | number;
    if (typeof value === "string") return { kind: "string", min: value.length, max: value.length, value };
    return { kind: Number.isInteger(value) ? "integer" : "number", min: value, max: value, value };
  }
  if (alternative.startsWith("`")) return { kind: "string", min: 0, max: Infinity };
  const found = /^(string|number|integer)(?: (\S*?)\.\.(\S*))?(?: \/(.*)\/)?$/.exec(alternative);
  if (found === null) return null;
  const [, kind = "", min, max, pattern] = found;
  return {
    kind,
    min: min ? Number(min) : kind === "string" ? 0 : -Infinity,
    max: max ? Number(max) : Infinity,
    pattern,
  };
}
