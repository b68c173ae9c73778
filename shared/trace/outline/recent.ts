/** The newest items of a sequence, by their numbers. An item can name an earlier one without keeping it in memory. */
import type { Cell, Journal, Table } from "./journal.ts";

export class Recent<Item> {
  readonly #items: Table<number, Item>;
  readonly #count: Cell<number>;
  readonly #itemsMax: number;

  constructor(journal: Journal, itemsMax: number) {
    this.#items = journal.table();
    this.#count = journal.cell(0);
    this.#itemsMax = itemsMax;
  }

  /** Returns its number. */
  add(item: Item): number {
    const number = this.#count.value++;
    this.#items.set(number, item);
    this.#items.delete(number - this.#itemsMax);
    return number;
  }

  /** Undefined if it is forgotten. */
  get(number: number | undefined): Item | undefined {
    return this.#items.get(number);
  }

  replace(number: number, item: Item): void {
    this.#items.set(number, item);
  }
}
