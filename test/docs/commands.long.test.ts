/** The pages with blocks that are marked `long`, each from its beginning. */
import { itFollows } from "./follow-page.ts";
import { textOfFile } from "./guides/guide.ts";
import { marksOf, pagesOfManual, shellBlocks } from "./shell-blocks.ts";

itFollows(
  pagesOfManual().filter((page) => shellBlocks(textOfFile(page)).some((block) => marksOf(block).isLong)),
  { withLong: true },
);
