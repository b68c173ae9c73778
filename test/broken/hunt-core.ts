/** Hunts one broken core until it fails in the way in which it is meant to. */
import { globSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parseDocument, type ParsedNode, type YAMLSeq } from "yaml";
import { hunt, type HuntOptions } from "../../main/hunt/hunt.ts";
import type { MinimisedFailure } from "../../main/hunt/ledger-file.ts";
import type { FoundFailure } from "../../main/scenario/failure/schema.ts";
import { readExplanation } from "../../main/scenario/run-explanation.ts";
import type { Explanation } from "../../shared/explain/explanation.ts";
import { parseScenario } from "../../shared/scenario/parse.ts";
import { huntsRarePaths } from "../../shared/scenario/rare-paths.ts";
import type { RunVerdict } from "../../shared/scenario/run.types.ts";
import { simulate } from "../../shared/simulation/simulate.ts";
import type { BrokenCore } from "./cores/types.ts";
import { root } from "./edit.ts";

export interface Finding {
  readonly failure: FoundFailure;
  /** Null unless it was minimised. */
  readonly small:
    | (MinimisedFailure & { readonly scenario: string; readonly explanation: Explanation | undefined })
    | null;
}

/** A name that no broken core has stands for the sound one. Without `breaks`, every violation counts. */
type Wanted = Pick<BrokenCore, "name" | "scenario"> & Partial<Pick<BrokenCore, "breaks">>;
type Seeds = Pick<HuntOptions, "from" | "to"> & Partial<Pick<HuntOptions, "jobs" | "minimiseBudget">>;

/** The scenario of a core. If the core must break an expectation, the file has no other, so it comes before the load's check. */
export function scenarioOf({ name, scenario, breaks }: Wanted): { file: string; text: string } {
  const folders = "{assets,test/broken,test/promises}/scenarios";
  const [path] = globSync(`${folders}/**/${scenario}.yaml`, { cwd: root });
  if (path === undefined) throw new Error(`There is no scenario ${scenario}.`);
  const file = join(root, path);
  const text = readFileSync(file, "utf8");
  if (typeof breaks !== "string") return { file, text };
  const document = parseDocument(text);
  const expectations = document.get("expect") as YAMLSeq<ParsedNode>;
  expectations.items = expectations.items.filter(({ range: [start, end] }) =>
    text.slice(start, end).replaceAll(/\s+/g, " ").includes(breaks),
  );
  const count = expectations.items.length;
  if (count !== 1)
    throw new Error(`${name}: ${count} expectations of ${scenario} have "${breaks}", not one.`);
  return { file, text: document.toString() };
}

/** The verdict of the same run on the correct core. */
export function soundVerdict(core: Wanted, seed: number): RunVerdict {
  const { text, file } = scenarioOf(core);
  const scenario = parseScenario(text, file);
  const options = { scenario, seed, version: "sound", buggify: huntsRarePaths(scenario), hasher: null };
  return simulate({ ...options, keepEvents: "judged" }).verdict;
}

/** The lowest of these seeds that fails as `breaks` says; null when none does. */
export async function huntCore(core: Wanted, seeds: Seeds): Promise<Finding | null> {
  for (let { from } = seeds; from <= seeds.to;) {
    const finding = await firstViolation(core, { ...seeds, from });
    if (finding === null || isMeant(finding.failure, core)) return finding;
    from = finding.failure.seed + 1;
  }
  return null;
}

function isMeant({ expectation, found }: FoundFailure, { name, breaks }: Wanted): boolean {
  if (/^(SyntaxError|ReferenceError|TypeError)/.test(found))
    throw new Error(`The broken core ${name} does not run: ${found}`);
  if (breaks === undefined) return true;
  return typeof breaks === "string" ? expectation === 0 : expectation === null && breaks.test(found);
}

async function firstViolation(core: Wanted, seeds: Seeds): Promise<Finding | null> {
  const { from, to, jobs = 1, minimiseBudget = 0 } = seeds;
  const folder = mkdtempSync(join(tmpdir(), "lightcone-broken-"));
  try {
    const { failures, minimised } = await hunt({
      ...scenarioOf(core),
      name: core.scenario,
      version: core.name,
      from,
      to,
      shard: { index: 1, of: 1 },
      folder,
      resume: false,
      jobs,
      stopAtFirst: true,
      minimiseMax: minimiseBudget > 0 ? 1 : 0,
      minimiseBudget,
      workerEntry: join(import.meta.dirname, "worker.ts"),
      signal: new AbortController().signal,
      onProgress: () => {},
    });
    const failure = failures.find(({ verdict }) => verdict === "violated");
    if (failure === undefined) return null;
    const [small = null] = minimised.values();
    return {
      failure,
      small: small && {
        ...small,
        scenario: readFileSync(join(small.folder, "scenario.yaml"), "utf8"),
        explanation: readExplanation(small.folder),
      },
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
