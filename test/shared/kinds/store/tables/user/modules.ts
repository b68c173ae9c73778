/** Users' modules for tests. */
import { compile } from "../../../../../../shared/guard/compile.ts";
import type { Module } from "../../../../../../shared/node/tables/module.ts";
import { loadModule } from "../../../../../../shared/kinds/store/tables/user/load.ts";
import { codeBlocks, textOfFile } from "../../../../../docs/guides/guide.ts";

export const manual = textOfFile("docs/modules.md");

const [example, secondVersion] = codeBlocks(manual).filter(({ language }) => language === "js");

/** The example of the manual. */
export const stock = example!.text;

/** The same with the manual's migration, and with reducers and a query for its rows. */
export const stock2 = stock
  .replace("  version: 1,\n", "")
  .replace("  migrations: [],\n", secondVersion!.text)
  .replaceAll('tables.get("items", item)', 'tables.get("items", item)?.left')
  .replaceAll("item, left);", "item, { left, sold: 0 });");

export const loaded = (text: string, file = "stock.js", others: readonly Module[] = []): Module =>
  loadModule({ file, text }, others, { compile });
