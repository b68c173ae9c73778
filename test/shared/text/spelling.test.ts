/** Names and words in other letters are those of the schema; texts of people's own stay as they are. */
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { clusterFileSchema } from "../../../main/kinds/store/worker/cluster-file.ts";
import { liveDiskFaultSchema, storageSettingsSchema } from "../../../shared/contract/storage.ts";
import { membershipSchema } from "../../../shared/kinds/store/membership/settings.ts";
import { settingsSchema } from "../../../shared/kinds/store/replication/settings.ts";
import { scenarioSchema } from "../../../shared/scenario/schema.ts";
import { normaliseSpelling } from "../../../shared/text/spelling.ts";

const schemas = {
  scenario: scenarioSchema,
  "cluster file": clusterFileSchema,
  replication: settingsSchema,
  membership: membershipSchema,
  storage: storageSettingsSchema,
};

describe("a name", () => {
  it.each([["hintLifetime"], ["hint_lifetime"], ["hint-lifetime"], ["HINT_LIFETIME"], ["HintLifetime"]])(
    "%s is hintLifetime",
    (name) => {
      expect(normaliseSpelling(settingsSchema, { [name]: "5s" }).source).toEqual({ hintLifetime: "5s" });
    },
  );

  it("in two spellings is told of", () => {
    const { twice } = normaliseSpelling(settingsSchema, { sloppy: true, Sloppy: false });
    expect(twice).toEqual([{ path: ["Sloppy"], names: ["sloppy", "Sloppy"] }]);
  });

  it("that people gave stays", () => {
    const conflicts = { "Cart:": "set", "cart:": "counter", "a b": "map" };
    expect(normaliseSpelling(settingsSchema, { conflicts }).source).toEqual({ conflicts });
    const label = { "First-Write": { node: "Node-1", detail: { text: "yes" } } };
    expect(normaliseSpelling(scenarioSchema, { label }).source).toEqual({ label });
  });
});

describe("a word", () => {
  it.each([
    ["last_write_wins", "last-write-wins"],
    ["Last-Write-Wins", "last-write-wins"],
    ["vector_clock", "siblings"],
    ["COUNTER", "counter"],
    ["custom:union", "custom:union"],
  ])("%s is %s", (written, word) => {
    const { source } = normaliseSpelling(settingsSchema, { conflicts: { "": written } });
    expect(source).toEqual({ conflicts: { "": word } });
  });

  it.each([
    ["yes", true],
    ["True", true],
    ["on", true],
    ["NO", false],
    ["False", false],
    ["off", false],
    ["perhaps", "perhaps"],
  ])("%s is %s where true or false is meant", (written, value) => {
    expect(normaliseSpelling(settingsSchema, { sloppy: written }).source).toEqual({ sloppy: value });
  });

  it("tells alternatives apart", () => {
    expect(normaliseSpelling(liveDiskFaultSchema, { Kind: "Full" }).source).toEqual({ kind: "full" });
    expect(normaliseSpelling(liveDiskFaultSchema, { kind: "Power_Cut" }).source).toEqual({
      kind: "power-cut",
    });
    const steps = [
      { Do: { Restart: { node: "A", Clock: "Lose" } } },
      { do: [{ Old_Disk: { node: "A", of: "Yes" } }] },
    ];
    expect(normaliseSpelling(scenarioSchema, { steps }).source).toEqual({
      steps: [
        { do: { restart: { node: "A", clock: "lose" } } },
        { do: [{ "old-disk": { node: "A", of: "Yes" } }] },
      ],
    });
  });

  it("that is a text of the user's stays", () => {
    const steps = [{ do: { put: { node: "A", key: "Yes", value: "NO" } } }, { do: { kill: "Yes" } }];
    expect(normaliseSpelling(scenarioSchema, { steps }).source).toEqual({ steps });
  });
});

/** Every object and enumeration within a schema: no two names of one may be the same in other letters. */
function* namesWithin(schema: z.core.$ZodType, seen = new Set<unknown>()): Generator<string[]> {
  if (seen.has(schema)) return;
  seen.add(schema);
  const {
    _zod: { def },
  } = schema as z.core.$ZodTypes;
  if (def.type === "enum") yield Object.values(def.entries).map(String);
  if (def.type === "object") yield Object.keys(def.shape);
  for (const inner of Object.values("shape" in def ? def.shape : def)) {
    for (const each of Array.isArray(inner) ? inner : [inner]) {
      if (each instanceof z.core.$ZodType) yield* namesWithin(each, seen);
    }
  }
}

it.each(Object.entries(schemas))("no two names of one place are alike in a %s", (_, schema) => {
  const places = [...namesWithin(schema)];
  expect(places.length).toBeGreaterThan(0);
  for (const names of places) {
    const plain = names.map((name) => name.toLowerCase().replaceAll(/[-_ ]/g, ""));
    expect(new Set(plain).size, names.join(" ")).toBe(names.length);
  }
});
