/** The judge of surfaces finds each kind of break, and lets each kind of addition pass. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Command, Option } from "commander";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { readBaseline } from "./baseline.ts";
import { breaksBetween } from "./breaks.ts";
import { readCommand } from "./read/commands.ts";
import { readSchema, type Schema } from "./read/schemas.ts";
import { readTypes } from "./read/types.ts";
import { type Surface, SurfaceBuilder } from "./surface.ts";

function built(read: (builder: SurfaceBuilder) => void): Surface {
  const builder = new SurfaceBuilder();
  read(builder);
  return builder.surface;
}

describe("of a real release", () => {
  const release = readBaseline<Surface>("surface").content;

  it("finds nothing in the same surface", () => expect(breaksBetween(release, release)).toEqual([]));

  it.each([
    ["lightcone hunt", "--resume?", undefined, "lightcone hunt --resume is gone"],
    ["lightcone node", "--port =", "8082", "lightcone node --port had the default 8081, and has 8082 now"],
    ["lightcone", "command why?", undefined, "lightcone command why is gone"],
    ["node", "GET /api/v1/ring", undefined, "node GET /api/v1/ring is gone"],
    ["node error", "refused", "400", "node error.refused may now be 400"],
    ["lab error", "not_leader", undefined, "lab error.not_leader is gone"],
    ["exit code", "of check invalid.jsonl", "2", "exit code of check invalid.jsonl may now be 2"],
    ["LabEvents", "notice", undefined, "LabEvents.notice is gone"],
    ["given", "openLog of lightcone/log", undefined, "openLog of lightcone/log is gone"],
    ["scenario", "author", "string", "scenario.author is required now"],
    ["DataAnswer", "key", "null | string", "DataAnswer.key may now be null"],
  ])("finds a change of %s, %s", (name, field, type, found) => {
    const wrong = structuredClone(release);
    if (type === undefined) delete wrong[name]![field];
    else wrong[name]![field] = type;
    expect(breaksBetween(release, wrong)).toEqual([found]);
  });
});

const pace = (...choices: string[]) => new Option("-p, --pace <pace>").choices(choices);
const ofCommand = (command: Command) =>
  built((builder) => (builder.surface.accepted["cli"] = readCommand(builder, "lab", command)));

describe("of commands", () => {
  const lab = (option = pace("real", "slow")) => new Command().addOption(option);

  it.each<[string[], Command]>([
    [
      [],
      lab(pace("real", "slow", "fast"))
        .option("--new")
        .argument("[file]"),
    ],
    [['lab -p no longer takes "slow"', 'lab --pace no longer takes "slow"'], lab(pace("real"))],
    [["lab -p is gone"], lab(new Option("--pace <pace>"))],
    [["lab --new is required now"], lab().requiredOption("--new <value>")],
    [["lab argument 1 is required now"], lab().argument("<file>")],
  ])("finds %j", (found, later) => expect(breaksBetween(ofCommand(lab()), ofCommand(later))).toEqual(found));
});

const withSteps = (...steps: z.ZodType[]) => ({ steps: z.array(z.union(steps)) });
const ofSchema = (schema: z.ZodType) =>
  built((builder) => {
    const json = z.toJSONSchema(schema, { io: "input" }) as Schema;
    builder.surface.accepted["files"] = readSchema(builder, "file", json);
  });

describe("of schemas", () => {
  const kill = z.object({ kill: z.string(), after: z.number().optional() });
  const wait = z.object({ wait: z.number() });
  const file = z.object({ nodes: z.int().min(1).max(9).default(3), steps: z.array(z.union([kill, wait])) });
  it.each<[string[], Record<string, z.ZodType>]>([
    [[], { nodes: z.number().max(50).default(3), name: z.string().optional() }],
    [[], withSteps(wait, z.object({ heal: z.boolean() }), kill)],
    [["file.nodes no longer takes integer 1..9"], { nodes: z.int().min(1).max(5).default(3) }],
    [["file.nodes had the default 3, and has 5 now"], { nodes: z.int().default(5) }],
    [["file.steps[]{kill}.after is required now"], withSteps(wait, kill.required())],
    [["file.steps[]{wait}.wait is gone", "file.steps[]{wait}.kill is required now"], withSteps(kill)],
    [["file.steps[length] no longer takes integer 0.."], { steps: file.shape.steps.min(1) }],
  ])("finds %j (%#)", (found, change) =>
    expect(breaksBetween(ofSchema(file), ofSchema(file.extend(change)))).toEqual(found),
  );
});

function ofDeclarations(text: string): Surface {
  const folder = mkdtempSync(join(tmpdir(), "lightcone-types-"));
  try {
    writeFileSync(join(folder, "index.d.ts"), text);
    return built((builder) => readTypes(builder, { lightcone: join(folder, "index.d.ts") }, folder));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

describe("of types", () => {
  const declarations = `
    export type World = "real" | "simulated";
    export interface Options { seed?: number; nodes: readonly string[]; onStep?: (step: number) => void }
    export interface Run { world?: World; verdict: "holds" | "violated"; steps: number[]; next: Run | null }
    export declare function run(options: Options, name?: string): Promise<Run>;`;

  let earlier: Surface | undefined;
  it.each([
    ["seed?: number", "seed?: number | string; pace?: number", []],
    ["next:", "seed: number; next:", []],
    ['"simulated"', '"simulated" | "recorded"', []],
    ['"violated"', '"violated" | "unknown"', ['Run.verdict may now be "unknown"']],
    ["verdict:", "verdict?:", ["Run.verdict may be missing now"]],
    ["seed?:", "seed:", ["Options.seed is required now"]],
    ["seed?: number;", "", ["Options.seed is gone"]],
    ["name?:", "name:", ["run(2) is required now"]],
    ["step: number", "step: number | null", ["Options.onStep(1) may now be null"]],
    ["steps: number", "steps: readonly number", ["Run.steps is read-only now"]],
    ["export type World", "export {}; type World", ["The type World of lightcone is gone"]],
  ])("finds in “%s” → “%s”: %j", (from, to, found) => {
    earlier ??= ofDeclarations(declarations);
    const mayGrow = ["World"];
    expect(breaksBetween(earlier, ofDeclarations(declarations.replace(from, to)), mayGrow)).toEqual(found);
  });
});
