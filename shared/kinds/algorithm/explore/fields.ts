/**
 * Finds misspelt fields: those that a property reads and no state has. Such a property is often true whatever happens.
 *
 * Properties get copies of the nodes whose prototype notes each read. So a field that exists costs nothing to read.
 * Deeper in a state, an object may be a map, which lacks keys for good reasons. There, only names count that stand after
 * a dot in the text of a property.
 */
import type { Observed } from "../blame.ts";
import type { Algorithm } from "../define.ts";
import type { Seen } from "../search/reactions.ts";

/** What stands before the name of a field. It is empty deeper in a state, and in outputs. */
type Prefix = "node." | "state." | "disk." | "";

export class FieldWatch {
  /** Such as "state.mode". */
  readonly present = new Set<string>();
  readonly missed = new Set<string>();
  /** An estimate of the copies' memory. */
  bytes = 0;
  readonly #written: ReadonlySet<string>;
  readonly #prototypes: Partial<Record<Prefix, object>> = {};
  /** By id. */
  readonly #copies: (Observed | undefined)[] = [];

  constructor({ always = {}, atEnd = {} }: Algorithm) {
    const text = [...Object.values(always), ...Object.values(atEnd)].map(String).join("\n");
    this.#written = new Set(text.match(/(?<=\.)[a-z_$][\w$]*/gi));
  }

  watched({ id, observed }: Seen): Observed {
    return (this.#copies[id] ??= this.#copy(observed, "node.") as Observed);
  }

  #copy(value: unknown, prefix: Prefix): unknown {
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value) && value.every((item) => typeof item !== "object")) return value;
    this.bytes += 100;
    if (Array.isArray(value)) return Object.freeze(value.map((item) => this.#copy(item, "")));
    const copy: Record<string, unknown> = { __proto__: this.#prototypeOf(prefix), ...value };
    for (const name of Object.keys(value)) {
      this.#note(this.present, prefix, name);
      const isPart = prefix === "node." && (name === "state" || name === "disk");
      copy[name] = this.#copy(copy[name], isPart ? `${name}.` : "");
    }
    return Object.freeze(copy);
  }

  #prototypeOf(prefix: Prefix): object {
    const get = (plain: object, name: string | symbol): unknown => {
      // JSON.stringify asks each object for toJSON.
      if (typeof name === "string" && !(name in plain) && name !== "toJSON")
        this.#note(this.missed, prefix, name);
      return Reflect.get(plain, name);
    };
    return (this.#prototypes[prefix] ??= new Proxy({}, { get }));
  }

  #note(fields: Set<string>, prefix: Prefix, name: string): void {
    if (prefix !== "" || this.#written.has(name)) fields.add(prefix + name);
  }
}
