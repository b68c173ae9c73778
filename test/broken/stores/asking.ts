/** What keeps the old keys of a restored node from spreading while it asks its peers about purges. */
import type { BrokenStore } from "./types.ts";

const without = (file: string, find: string) => [{ file: `shared/kinds/store/${file}.ts`, find, put: "" }];
const foundBy = "test/shared/kinds/store/replica/restored.test.ts";

export const askingStores: readonly BrokenStore[] = [
  {
    name: "asking-node-repairs",
    rule: "A node that asks sends no hints, and starts no anti-entropy",
    edits: without("replica/topology", " || this.isAsking()"),
    foundBy,
    breaks: "sends no keys by hinted handoff",
  },
  {
    name: "asking-node-stands-in",
    rule: "A node that asks coordinates no sloppy request",
    edits: without("replication/coordinator", " && this.#view.isAsking?.() !== true"),
    foundBy,
    breaks: "stands in for no owner",
  },
  {
    name: "asking-node-coordinates",
    rule: "A node that asks declines a forwarded write",
    edits: [
      ...without("replication/coordinator", " || this.#view.isAsking?.() === true"),
      {
        file: "shared/kinds/store/replication/write-path.ts",
        find: "view.isAsking?.() === true",
        put: "false",
      },
    ],
    foundBy,
    breaks: "coordinates no write",
  },
];
