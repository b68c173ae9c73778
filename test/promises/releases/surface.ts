/**
 * The surface of a release: all that programs can rely on, as data. Flags, routes, files and types have one form, so
 * that one judge compares them all (./breaks.ts).
 *
 * A surface is a table of shapes. A shape has fields, and each field has a type: alternatives with ` | ` between them.
 *
 * | alternative | means |
 * |---|---|
 * | `<NAME>` | the shape of that name, which is the name of its type or the first place that has it |
 * | `"lan"`, `3`, `null` | this value |
 * | `integer 1..50`, `string 1.. /^a/` | a value within these limits; those of a string are its length |
 * | any other text | a type that is equal only to itself |
 *
 * | field | means |
 * |---|---|
 * | `seed`, `seed?`, `seed =` | a required field, an optional one, and its default |
 * | `[]`, `[0]`, `[length]`, `[push]` | of a list: each item, one item, its limits, and that it can be changed |
 * | `[string]`, `[key]` | any other field, and the limits of its name |
 * | `(1)`, `()` | of a function: a parameter, and the result |
 */

export type Shape = Record<string, string>;

/** The three shapes at the top lead to all others. */
export type Surface = Record<string, Shape> & {
  /** What programs hand to Lightcone. It may accept more later. */
  accepted: Shape;
  /** What programs get. It may have more fields later, but no other values. */
  given: Shape;
  /** The types that the package exports. Their names do not tell which way their values go. */
  types: Shape;
};

export const anyOf = (alternatives: readonly string[]): string => [...new Set(alternatives)].join(" | ");

export const oneOf = (values: readonly unknown[]): string =>
  anyOf(values.map((each) => JSON.stringify(each)));

export class SurfaceBuilder {
  readonly surface: Surface = { accepted: {}, given: {}, types: {} };
  readonly #bySource = new Map<unknown, string>();
  readonly #byContent = new Map<string, string>();
  readonly #usedAgain = new Set<string>();

  /**
   * Returns the type that refers to the shape. Equal shapes are kept once. `source` is what the shape is read from: a
   * shape that contains itself meets it again.
   */
  add(wish: string, fieldsOf: (name: string) => Shape, source: unknown = fieldsOf): string {
    const known = this.#bySource.get(source);
    if (known !== undefined) {
      this.#usedAgain.add(known);
      return `<${known}>`;
    }
    let name = wish;
    for (let count = 2; Object.hasOwn(this.surface, name); count++) name = `${wish}~${count}`;
    this.#bySource.set(source, name);
    const content = JSON.stringify(Object.assign((this.surface[name] = {}), fieldsOf(name)));
    const twin = this.#usedAgain.has(name) ? undefined : this.#byContent.get(content);
    if (twin === undefined) this.#byContent.set(content, name);
    else {
      delete this.surface[name];
      this.#bySource.set(source, twin);
    }
    return `<${twin ?? name}>`;
  }
}

/** A field of a shape, for people: `LabState.nodes[].status`, `lightcone hunt --seeds`. */
export const placeOf = (shape: string, field: string): string =>
  shape + (/^[[(]/.test(field) ? "" : /^-|[ /]/.test(field) ? " " : ".") + field;
