import { expect, it } from "vitest";
import { incidents } from "./incidents.ts";
import { otherWords } from "./same-words.ts";

// Many seeds are tried before the same node wins an election with the same votes.
it.each(incidents.filter(({ needs }) => needs === "raft"))(
  "“$name” has the same words live, reopened and replayed",
  { timeout: 600_000 },
  async (incident) => expect(await otherWords(incident)).toEqual([]),
);
