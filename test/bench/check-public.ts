/**
 * The verdicts of `lightcone check` on the histories that come with Knossos and Porcupine, beside those that their own
 * tests expect. KNOSSOS and PORCUPINE name checkouts of github.com/jepsen-io/knossos and
 * github.com/anishathalye/porcupine. Neither is run.
 */
import { globSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { checkFile, usualLimits } from "../../main/transfer/history-file.ts";
import { messageOf } from "../../shared/text/phrases.ts";
import { skipped } from "../skipped.ts";
import { casesIn as porcupineCases } from "./check-porcupine.ts";
import { report } from "./report.ts";

interface PublicHistory {
  readonly path: string;
  readonly model: string;
  readonly initial?: number;
  readonly verdict: string;
}

/** By the folder under `data`. Knossos starts a cas-register at 0 and lets nil match any value; the recorded ones began empty. */
const knossosModels: Record<string, Pick<PublicHistory, "model" | "initial">> = {
  "cas-register": { model: "register-cas" },
  "multi-register": { model: "txn-rw-register", initial: 0 },
  mutex: { model: "mutex" },
};

const knossosCases = (checkout: string): PublicHistory[] =>
  globSync("data/*/*/*.edn", { cwd: checkout }).map((file) => {
    const [, folder, label] = file.split(sep);
    const verdict = label === "good" ? "valid" : "invalid";
    return { ...knossosModels[folder!]!, path: join(checkout, file), verdict };
  });

async function compare(name: string, casesIn: (checkout: string) => readonly PublicHistory[]): Promise<void> {
  const variable = name.toUpperCase();
  const checkout = process.env[variable] ?? "";
  if (skipped(checkout === "", `check-public-${name}, because ${variable} does not name a checkout`)) return;
  const cases = casesIn(checkout);
  if (cases.length === 0) throw new Error(`There are no histories in ${checkout}.`);
  const exceptions: Record<string, string> = {};
  for (const { path, verdict: expected, ...options } of cases) {
    const { verdict, summary } = await checkFile(path, { ...usualLimits, ...options }).then(
      (checked) => checked.verdict,
      (error: unknown) => ({ verdict: "refused", summary: messageOf(error) }),
    );
    if (verdict !== expected) exceptions[relative(checkout, path)] = `${verdict}: ${summary}`;
  }
  report({
    bench: `check-public-${name}`,
    value: cases.length - Object.keys(exceptions).length,
    unit: "histories with the same verdict",
    target: cases.length,
    better: "higher",
    detail: { exceptions },
  });
}

export async function checkPublic(): Promise<void> {
  await compare("knossos", knossosCases);
  await compare("porcupine", porcupineCases);
}
