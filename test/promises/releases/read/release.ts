/** Reads the surface of this checkout, by asking its own code. No list here says what it has. */
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { z } from "zod";
import { lightconeProgram } from "../../../../main/cli/program.ts";
import { statusOf } from "../../../../main/worker/http/http.ts";
import { commandSchemas } from "../../../../shared/contract/contract.ts";
import { labErrorCodes } from "../../../../shared/contract/errors.ts";
import { entriesOf } from "../../../project/library/entries.ts";
import { manifest, root } from "../manifest.ts";
import { type Shape, type Surface, SurfaceBuilder } from "../surface.ts";
import { readCommand, readExitCodes } from "./commands.ts";
import { readNode } from "./node.ts";
import { readSchema, type Schema } from "./schemas.ts";
import { readTypes } from "./types.ts";

export async function readSurface(): Promise<Surface> {
  const builder = new SurfaceBuilder();
  const { accepted, given } = builder.surface;
  const folder = mkdtempSync(join(tmpdir(), "lightcone-surface-"));
  try {
    accepted["command line?"] = readCommand(builder, "lightcone", await lightconeProgram());
    given["exit codes"] = builder.add("exit code", () => readExitCodes(root, folder));
    await readNode(builder, root, folder);
    await readNode(builder, root, folder, "register");
    readErrorCodes(builder);
    readLabCommands(builder);
    for (const kind of ["scenario", "system"]) {
      const schema = JSON.parse(readFileSync(join(root, "assets", `${kind}.schema.json`), "utf8")) as Schema;
      accepted[`${kind} files?`] = readSchema(builder, kind, schema);
    }
    readPackage(builder, folder);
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

function readErrorCodes(builder: SurfaceBuilder): void {
  const ofLab = Object.fromEntries(labErrorCodes.map((code) => [code, "unknown"]));
  builder.surface.given["error codes of the lab"] = builder.add("lab error", () => ofLab);
  builder.surface.given["error codes of a node"] = builder.add("node error", () => shapeOf(statusOf, String));
}

/** The schemas know the limits and defaults of the parameters, which the types do not. */
function readLabCommands(builder: SurfaceBuilder): void {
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

function readPackage(builder: SurfaceBuilder, folder: string): void {
  const files = entriesOf(manifest.exports).map(
    ({ name, declarations }) => [name, join(root, declarations)] as const,
  );
  readTypes(builder, Object.fromEntries(files), folder);
}
