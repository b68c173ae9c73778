/**
 * Scripts pass the numbers of episodes to `export --episodes`, so a stored session keeps them. Release 0.9.0 wrote these
 * sessions, and the id of each number beside them. Only a corrected cause may change a list, because causes form groups.
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { idsOf, outlineText } from "../../../main/cli/transfer/episodes.ts";
import { Sessions } from "../../../main/sessions/sessions.ts";
import { episodesIn } from "../../../shared/explain/episodes/episodes.ts";
import { EventLog } from "../../../shared/trace/event-log.ts";
import { Causality } from "../../../shared/trace/order/causality.ts";
import { temporaryDir } from "../lab/temporary.ts";

const stored = (file: string): Buffer => readFileSync(join(import.meta.dirname, "old/0.9.0", file));

it.each(["real-faults", "raft", "power-cut", "conflict"])(
  "the session %s of 0.9.0 keeps the numbers of its episodes",
  (name) => {
    const path = join(temporaryDir(), "old.lightcone");
    writeFileSync(path, brotliDecompressSync(stored(`${name}.lightcone.br`)));
    const sessions = new Sessions(temporaryDir(), "0.0.0");
    onTestFinished(() => sessions.close());
    const eventLog = EventLog.of(sessions.page(sessions.import(path).id, 0, 10_000).events);
    const episodes = episodesIn({ eventLog, causality: new Causality(eventLog) }, []);
    const numbers = outlineText(episodes, true).match(/(?<=^\[.\] )\S+/gm)!;
    const lines = idsOf(episodes, numbers).map((id, index) => `${numbers[index]} ${id}\n`);
    expect(lines.join("")).toBe(stored(`${name}.txt`).toString());
  },
);
