/** What becomes of a running node by somebody else's hand: its files vanish, its name is taken. */
import type { BrokenStore } from "./types.ts";

const names = "main/storage/disk/kept-names.ts";
const keptFiles = "test/main/storage/kept-files.test.ts";
/** Two processes of one name do not exist in the simulator, which has one node for each: text stands for it. */
const walks = "test/shared/kinds/store/membership/walks.test.ts";

export const keptStores: readonly BrokenStore[] = [
  {
    name: "acknowledges-without-files",
    rule: "What was committed lies where the next start looks for it before anybody is told",
    edits: [
      {
        file: "main/storage/node-store.ts",
        find: "      action();\n      this.#kept?.assertInPlace();",
        put: "      action();",
      },
    ],
    foundBy: keptFiles,
    breaks: "the directory is gone, with sync commit",
  },
  {
    name: "acknowledges-aside-without-files",
    rule: "The same of what is flushed aside: it is looked for after the flush",
    edits: [
      {
        file: "main/storage/node-store.ts",
        find: "this.#reached?.note(log.durable);\n      this.#kept?.assertInPlace();",
        put: "this.#reached?.note(log.durable);",
      },
    ],
    foundBy: keptFiles,
    breaks: "the directory vanishes while the flush is under way",
  },
  {
    name: "vacuum-taken-for-overwriting",
    rule: "A file that the node itself has made shorter was not written over",
    edits: [
      {
        file: "main/storage/kept-files.ts",
        find: "Math.min(this.#bytes, this.#shortBytes)",
        put: "this.#bytes",
      },
    ],
    foundBy: "test/main/storage/shrinking/shrinking.test.ts",
    breaks: "goes on when a reader delays the shortening of the file",
  },
  {
    name: "trusts-a-young-folder",
    rule: "A folder that changed a moment ago is looked through each time",
    edits: [
      { file: names, find: "Date.now() - found.mtimeMs > coarsestClockMs ? found : null", put: "found" },
    ],
    foundBy: "test/main/storage/disk/kept-names.test.ts",
    breaks: "notices what happens within one tick of the file system's clock",
  },
  {
    name: "refutes-without-asking",
    rule: "A node that hears it lives elsewhere asks there before it says otherwise",
    edits: [
      {
        file: "shared/kinds/store/membership/beliefs.ts",
        find: 'if (claim.address !== address && claim.status !== "left") this.namesake.ask(now, claim, fx);',
        put: "if (claim.incarnation < 0) return;",
      },
    ],
    foundBy: walks,
    breaks: "namesake: a node that hears it lives elsewhere asks there",
  },
];
