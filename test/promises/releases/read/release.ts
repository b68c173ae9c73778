/** Reads the surface of a release from its sources, by asking its own code. No list here says what it has. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { z } from "zod";
import { entriesOf, type Exports } from "../../../project/library/entries.ts";
import { type Shape, type Surface, SurfaceBuilder } from "../surface.ts";
import { programOf, readCommand, readExitCodes } from "./commands.ts";
import { readNode } from "./node.ts";
import { readSchema, type Schema } from "./schemas.ts";
import { readTypes } from "./types.ts";

export const manifestOf = (root: string) =>
  jsonIn(root, "package.json") as { version: string; exports?: Exports };

const jsonIn = (root: string, path: string): unknown => JSON.parse(readFileSync(join(root, path), "utf8"));

/** The first of these files that the release has. */
const moduleIn = <Module>(root: string, ...paths: string[]) =>
  import(pathToFileURL(paths.map((path) => join(root, path)).find(existsSync)!).href) as Promise<Module>;

export async function readRelease(root: string): Promise<Surface> {
  const builder = new SurfaceBuilder();
  const { accepted, given } = builder.surface;
  const folder = mkdtempSync(join(tmpdir(), "lightcone-surface-"));
  try {
    const program = await programOf(root);
    accepted["command line?"] = readCommand(builder, "lightcone", program);
    given["exit codes"] = builder.add("exit code", () => readExitCodes(root, folder));

    await readNode(builder, root, folder);
    const node = program.commands.find((command) => command.name() === "node")!;
    if (node.options.some(({ long }) => long === "--kind")) await readNode(builder, root, folder, "register");

    await readErrorCodes(builder, root);
    await readLabCommands(builder, root);
    for (const kind of ["scenario", "system"]) {
      const file = `assets/${kind}.schema.json`;
      if (existsSync(join(root, file)))
        accepted[`${kind} files?`] = readSchema(builder, kind, jsonIn(root, file) as Schema);
    }
    readPackage(builder, root, folder);
    return builder.surface;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const shapeOf = <Value>(
  fields: Record<string, Value>,
  typeOf: (value: Value, name: string) => string,
  mark = "",
): Shape =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name + mark, typeOf(value, name)]));

async function readErrorCodes(builder: SurfaceBuilder, root: string): Promise<void> {
  const { labErrorCodes } = await moduleIn<{ labErrorCodes: string[] }>(root, "shared/contract/errors.ts");
  const files = ["main/worker/http/http.ts", "main/worker/http.ts"];
  const { statusOf } = await moduleIn<{ statusOf: Record<string, number> }>(root, ...files);
  const ofLab = Object.fromEntries(labErrorCodes.map((code) => [code, "unknown"]));
  builder.surface.given["error codes of the lab"] = builder.add("lab error", () => ofLab);
  builder.surface.given["error codes of a node"] = builder.add("node error", () => shapeOf(statusOf, String));
}

/** The schemas know the limits and defaults of the parameters, which the types do not. */
async function readLabCommands(builder: SurfaceBuilder, root: string): Promise<void> {
  type Contract = { commandSchemas: Record<string, z.ZodType> };
  const { commandSchemas } = await moduleIn<Contract>(root, "shared/contract/contract.ts");
  const typeOf = (schema: z.ZodType, name: string) =>
    readSchema(
      builder,
      `call ${name}`,
      z.toJSONSchema(schema, { io: "input", unrepresentable: "any" }) as Schema,
    );
  builder.surface.accepted["commands of the lab?"] = builder.add("call", () =>
    shapeOf(commandSchemas, typeOf, "?"),
  );
}

function readPackage(builder: SurfaceBuilder, root: string, folder: string): void {
  const { exports } = manifestOf(root);
  if (exports === undefined) {
    // The first release exported nothing, but its lab answered `lightcone call`.
    const contract = join(root, "shared/contract/contract.ts");
    return readTypes(builder, { lightcone: contract }, folder, ["CommandResults", "LabEvents"]);
  }
  const files = entriesOf(exports).map(({ name, declarations }) => [name, join(root, declarations)] as const);
  readTypes(builder, Object.fromEntries(files), folder);
}
