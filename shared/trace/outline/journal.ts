/**
 * An undo log, and the maps and variables that write to it. A fold that keeps all its state in them can go back to an
 * earlier event. Their values must never be changed in place, and no result may depend on the order of a map's entries.
 */
export class Journal {
  /** Three items for each change: the map, the key, and the value before. */
  readonly #changes: unknown[] = [];
  #forgotten = 0;

  get position(): number {
    return this.#forgotten + this.#changes.length;
  }

  table<Name, Value>(): Table<Name, Value> {
    return new Table(this.#changes);
  }

  cell<Value>(first: Value): Cell<Value> {
    return new Cell(this.table(), first);
  }

  undoTo(position: number): void {
    const changes = this.#changes;
    while (this.position > position) {
      const [before, name, map] = [changes.pop(), changes.pop(), changes.pop() as Map<unknown, unknown>];
      if (before === undefined) map.delete(name);
      else map.set(name, before);
    }
  }

  forgetBefore(position: number): void {
    this.#changes.splice(0, position - this.#forgotten);
    this.#forgotten = position;
  }
}

export class Table<Name, Value> {
  readonly #map = new Map<Name, Value>();
  readonly #changes: unknown[];

  constructor(changes: unknown[]) {
    this.#changes = changes;
  }

  get all(): ReadonlyMap<Name, Value> {
    return this.#map;
  }

  get(name: Name | undefined): Value | undefined {
    return this.#map.get(name!);
  }

  set(name: Name, value: Value): void {
    this.#changes.push(this.#map, name, this.#map.get(name));
    this.#map.set(name, value);
  }

  /** Returns the value that it had. */
  delete(name: Name | undefined): Value | undefined {
    const before = this.get(name);
    if (before === undefined) return undefined;
    this.#changes.push(this.#map, name, before);
    this.#map.delete(name!);
    return before;
  }

  deleteIf(isOver: (value: Value, name: Name) => boolean): void {
    this.#map.forEach((value, name) => isOver(value, name) && this.delete(name));
  }
}

export class Cell<Value> {
  readonly #table: Table<0, Value>;
  readonly #first: Value;

  constructor(table: Table<0, Value>, first: Value) {
    this.#table = table;
    this.#first = first;
  }

  get value(): Value {
    return this.#table.get(0) ?? this.#first;
  }

  set value(value: Value) {
    this.#table.set(0, value);
  }
}

/** Adds to a counter, and returns what it was before. */
export function count<Name>(counters: Table<Name, number>, name: Name, by = 1): number {
  const before = counters.get(name) ?? 0;
  counters.set(name, before + by);
  return before;
}
