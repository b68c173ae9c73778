/** Pages of lists, limited by size as well as by count: one item may be as long as a value. */
import { utf8Length } from "../../../text/utf8.ts";

/** Most bytes of JSON in the items of one page. */
const pageBytesMax = 8 * 1024 * 1024;

/** Shows the first items: at most `limit`, and as many as fit into a page, but at least one. */
export function pageOf<Item, Shown>(
  items: Iterable<Item>,
  limit: number,
  show: (item: Item) => Shown,
): Shown[] {
  const page: Shown[] = [];
  let bytes = 0;
  for (const item of items) {
    if (page.length === limit) break;
    const shown = show(item);
    bytes += utf8Length(JSON.stringify(shown));
    if (page.length > 0 && bytes > pageBytesMax) break;
    page.push(shown);
  }
  return page;
}
