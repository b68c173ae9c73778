/** The share of proofs that show where the mistake of a wrong system fired. Which operations a checker cites depends on timing. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { lacksServers, readLibraryProofs } from "../broken/applications/libraries.ts";
import { type Case, play } from "../broken/systems/case.ts";
import { examineProof, type Showing } from "../broken/systems/fired.ts";
import { cases } from "../broken/systems/table.ts";
import { isServerMissing } from "../installed.ts";
import { median, report } from "./report.ts";

async function proofOf(wanted: Case): Promise<(Showing & { readonly title: string })[]> {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-proofs-"));
  try {
    const { status } = await play(wanted, folder);
    if (status !== 1) throw new Error(`${wanted.title} was not found.`);
    const showing = examineProof(folder);
    return showing === null ? [] : [{ ...showing, title: wanted.title }];
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}

export async function proofs(): Promise<void> {
  const wrong = cases.filter(
    ({ verdict, needs }) => verdict === "invalid" && !(needs && isServerMissing(needs)),
  );
  const all = (await Promise.all(wrong.map(proofOf))).flat();
  const missed = all.filter(({ showsMistake }) => !showsMistake).map(({ title }) => title);
  report({
    bench: "proofs-show-mistake",
    value: 100 * (1 - missed.length / all.length),
    unit: "%",
    target: 95,
    better: "higher",
    detail: { proofs: all.length, missed },
  });
  report({
    bench: "proofs-open-rows",
    value: median(all.map(({ openRows }) => openRows)),
    unit: "rows",
    target: 40,
    better: "lower",
  });
  if (!lacksServers()) await applicationProofs();
}

/** A long test demands that each of these shows its bug. Their length has no target: a proof is complete before it is short. */
async function applicationProofs(): Promise<void> {
  const readings = await readLibraryProofs();
  const sizes = readings.map(({ rows }) => rows.length);
  report({
    bench: "proofs-open-rows-applications",
    value: median(sizes),
    unit: "rows",
    better: "lower",
    detail: {
      proofs: readings.length,
      longest: Math.max(...sizes),
      missed: readings.filter(({ showsBug }) => !showsBug).map(({ scenario }) => scenario),
    },
  });
}
