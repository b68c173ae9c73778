/** The pages on configuration and conflicts list all settings with their defaults, and their examples work. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { clusterFileSchema, withClusterFile } from "../../main/kinds/store/worker/cluster-file.ts";
import { parseStoreOptions } from "../../main/kinds/store/worker/options.ts";
import { conflictStrategies } from "../../shared/clock/strategies.ts";
import { membershipSchema } from "../../shared/kinds/store/membership/settings.ts";
import { replicationDefaults, settingsSchema } from "../../shared/kinds/store/replication/settings.ts";
import { parseDuration } from "../../shared/text/parse-duration.ts";
import { codeBlocks, shellLines, textOfFile } from "./guides/guide.ts";

const page = textOfFile("docs/configuration.md") + textOfFile("docs/http-api.md");

const section = (heading: string) => page.split(/^(?=#+ )/m).find((part) => part.startsWith(heading))!;

/** What stands in backquotes in one column of the section's first table, from 0. */
const column = (heading: string, number: number): string[] =>
  section(heading)
    .split("\n")
    .filter((line) => line.startsWith("| "))
    .slice(1)
    .flatMap((line) => [...line.split(" | ")[number]!.matchAll(/`([^`]+)`/g)].map(([, text]) => text!));

describe("the settings", () => {
  it("of replication", () => {
    expect(column("## Replication", 0)).toEqual(Object.keys(settingsSchema.shape));
  });

  it("of replication have these usual values", () => {
    const lines = section("## Replication").split("\n");
    for (const [name, value] of Object.entries(replicationDefaults)) {
      if (typeof value === "object") continue;
      const usual = lines.find((line) => line.startsWith(`| \`${name}\``))!.split(" | ")[1]!;
      expect(typeof value === "number" ? parseDuration(usual) : usual, name).toBe(
        typeof value === "number" ? value : String(value),
      );
    }
  });

  it("of membership", () => {
    expect(column("## Membership", 0).toSorted()).toEqual(Object.keys(membershipSchema.shape).toSorted());
  });

  it("of conflicts", () => {
    expect(column("## Strategies", 0)).toEqual(expect.arrayContaining([...conflictStrategies]));
  });
});

describe("the cluster files", () => {
  const files = codeBlocks(page).filter(({ language }) => language === "yaml");
  const options = files.map(({ text }) => {
    const folder = mkdtempSync(join(tmpdir(), "lightcone-configuration-"));
    try {
      writeFileSync(join(folder, "cluster.yaml"), text);
      const given = withClusterFile(join(folder, "cluster.yaml"), {});
      return parseStoreOptions({ nodeId: "a", dataDir: "b", port: 0, ...given });
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });

  it("mean what they say", () => {
    expect(options).toMatchObject([
      { n: 3, r: 2, w: 2, log: "file", clockStore: "file", replication: { hintLifetime: 10_800_000 } },
      { replication: { conflicts: { "cart:": "set", "views:": "counter", "": "siblings" } } },
    ]);
  });

  it("show every name that is the file's own", () => {
    const { replication, storage } = clusterFileSchema.shape;
    const own = Object.keys(replication.unwrap().shape).filter((name) => !(name in settingsSchema.shape));
    for (const name of [...own, ...Object.keys(storage.unwrap().shape)]) {
      expect(files[0]!.text).toMatch(new RegExp(`^  ${name}: `, "m"));
    }
  });
});

it("shows a command whose settings are understood", () => {
  const line = shellLines(page).find((each) => each.includes("--replication="));
  const [, replication] = /--replication='(.+)'/.exec(line!)!;
  expect(parseStoreOptions({ nodeId: "a", dataDir: "b", port: 0, replication }).replication).toEqual({
    conflicts: { "cart:": "set", "views:": "counter", "": "siblings" },
  });
});
