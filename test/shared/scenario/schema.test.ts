/** The JSON Schema that editors use is the zod schema, and the scenarios that come with Lightcone keep to it. */
import { globSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { z } from "zod";
import { parseScenario } from "../../../shared/scenario/parse.ts";
import { scenarioSchema } from "../../../shared/scenario/schema.ts";

const assets = join(import.meta.dirname, "../../../assets");
const published = join(assets, "scenario.schema.json");
const files = globSync(join(assets, "scenarios/*.yaml")).map((path) => [basename(path), path] as const);

/** The large parts that occur several times, and one place of each. */
const repeated = {
  action: "properties.planned.properties.faults.items.properties.do",
  expectation: "properties.expect.items",
  picture: "properties.proof.properties.picture",
};

/** The same schema with each of these parts once, in `$defs`. Zod's own way numbers them, so any change would renumber all. */
function withSharedParts(schema: z.core.JSONSchema.JSONSchema): object {
  const partAt = (path: string) =>
    path.split(".").reduce<unknown>((part, key) => (part as Record<string, unknown>)[key], schema);
  const parts = Object.entries(repeated).map(([name, path]) => [name, partAt(path)] as const);
  const text = parts.reduce(
    (whole, [name, part]) =>
      whole.replaceAll(JSON.stringify(part), JSON.stringify({ $ref: `#/$defs/${name}` })),
    JSON.stringify(schema),
  );
  const shared = JSON.parse(text) as typeof schema;
  return { ...shared, $defs: { ...shared.$defs, ...Object.fromEntries(parts) } };
}

describe("the published schema", () => {
  it("is the one that files are checked with (UPDATE=1 writes it)", () => {
    const current = {
      ...withSharedParts(z.toJSONSchema(scenarioSchema, { io: "input" })),
      title: "A scenario of Lightcone",
    };
    // Indentation would more than double the file. A line for each field keeps diffs small.
    const text = JSON.stringify(current).replaceAll(/(?<=\},)(?="[\w$-]+":\{"description")/g, "\n");
    if (process.env["UPDATE"]) writeFileSync(published, `${text}\n`);
    expect(JSON.parse(readFileSync(published, "utf8"))).toEqual(JSON.parse(JSON.stringify(current)));
  });

  it("explains to an editor what a field means", () => {
    const { properties } = JSON.parse(readFileSync(published, "utf8")) as {
      properties: Record<string, { description?: string }>;
    };
    expect(properties["storm"]?.description).toContain("Random faults");
  });

  const byJsonSchema = z.fromJSONSchema(
    JSON.parse(readFileSync(published, "utf8")) as z.core.JSONSchema.JSONSchema,
  );

  it.each(files)("accepts %s, as the parser does", (name, path) => {
    const text = readFileSync(path, "utf8");
    expect(byJsonSchema.safeParse(parse(text)).error?.issues).toBeUndefined();
    expect(parseScenario(text, name).name).not.toBe("");
    expect(text.split("\n")[0]).toBe("# yaml-language-server: $schema=../scenario.schema.json");
  });

  it("refuses what the parser refuses", () => {
    expect(byJsonSchema.safeParse({ name: "x", cluster: { nodes: 3 }, stepz: [] }).success).toBe(false);
    expect(byJsonSchema.safeParse({ name: "x", cluster: { nodes: 3 } }).success).toBe(true);
  });
});
