/** Generated power cuts under load: a restart's account against this file's own reading of the nodes' events. */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../shared/draw.ts";
import type { RecordedEvent } from "../../../../shared/events/event.ts";
import { detailOf } from "../../../../shared/events/typed.ts";
import { questionsAbout } from "../../../../shared/explain/causes/questions.ts";
import { sweep, sweepSeeds } from "../../../sweep.ts";
import { playedSource } from "./played.ts";

/** Each key is written once, so no write replaces another. */
function generated(seed: number, consistency = "eventual") {
  const draw = drawFrom(seed);
  const dark = ["A", "B", "C"].slice(0, seed % 3 === 0 ? 3 : 1);
  const fill = (node: string, prefix: string) => ({
    fill: { node, prefix, keys: draw.between(1, 6), value: "v" },
  });
  const steps = [
    { do: fill("A", "flushed-") },
    { after: `${draw.between(0, 6_000)}ms`, do: fill("B", "fresh-") },
    { after: "50ms", do: dark.flatMap((node) => [{ disk: { node, tear: true } }, { kill: node }]) },
    ...(dark.length === 1 ? [{ after: "10ms", do: fill("B", "missed-") }] : []),
    ...dark.map((node) => ({ after: "100ms", do: { restart: node } })),
    { after: "3s", do: { note: "later" } },
  ];
  const cluster = {
    nodes: ["A", "B", "C"],
    storage: { sync: seed % 4 === 0 ? "commit" : "off" },
    replication: { antiEntropyInterval: "500ms", consistency },
  };
  return { ...playedSource({ name: "Power cut", rarePaths: false, cluster, steps } as never, seed), dark };
}

const keysIn = (events: readonly RecordedEvent[]) => new Set(events.map(({ key }) => key!));
const numberIn = (text: string, words: RegExp) => Number(words.exec(text)?.[1] ?? 0);

it("a restart counts the writes that the node had lost apart from those that it had missed", () => {
  const seen = new Set<string>();
  for (const seed of sweepSeeds(9, 1)) {
    const { find, inquiry, dark } = generated(seed);
    const restarts = dark.map((node) => {
      const start = find(`node:${node} kind:start`).at(-1)!;
      const stored = keysIn(find(`node:${node} kind:stored`).filter(({ at }) => at < start.at));
      const { held } = detailOf(find(`node:${node} kind:recovered`).at(-1), "recovered");
      const kept = held
        ? new Set(held.map(([key]) => key!))
        : detailOf(start, "start").keys
          ? stored
          : new Set();
      return { start, stored, kept, lost: stored.difference(kept) };
    });
    for (const { start, stored, lost } of restarts) {
      const missed = keysIn(find("kind:stored")).difference(stored);
      const gone = [...lost].filter(
        (key) => dark.length === 3 && !restarts.some(({ kept }) => kept.has(key)),
      );
      const { title, text, isTrouble } = questionsAbout(inquiry, start)[0]!.explain().stages!.at(-1)!;
      expect(numberIn(text, /It had lost (\d+) writes? that it had stored/), text).toBe(lost.size);
      expect(numberIn(text, /It had missed the latest writes? of (\d+) key/), text).toBe(missed.size);
      expect(numberIn(title, /^Could not recover (\d+) write/), text).toBe(gone.length);
      expect(isTrouble, text).toBe(gone.length > 0);
      expect(text).not.toContain("no longer needs");
      seen.add([lost.size, missed.size, gone.length].map(Boolean).join());
    }
    expect(inquiry.refuted).toEqual([]);
  }
  expect(seen).toContain("true,true,false");
  expect(seen.size).toBeGreaterThanOrEqual(sweep(3, 1));
});

it("a strong write that every log has lost is not a catch-up", () => {
  const { find, inquiry } = generated(3, "strong");
  for (const node of ["A", "B", "C"]) {
    const start = find(`node:${node} kind:start`).at(-1)!;
    const { title, text } = questionsAbout(inquiry, start)[0]!.explain().stages!.at(-1)!;
    expect(title, text).toMatch(/^Could not recover \d+ writes?$/);
    expect(text).toMatch(/It had lost \d+ Raft log entries that it had stored\. No log has .* fresh-1 = v/);
  }
});
