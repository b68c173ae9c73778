import { expect, it } from "vitest";
import { labCommand } from "../../../main/cli/lab/lab.ts";
import { isDefaultCluster, readFlags } from "../../../main/electron/flags.ts";

it("the desktop application takes a kind of node with its settings, and adds none of the store's", () => {
  const flags = readFlags(["--no-sandbox", "--kind", "register", '--settings={"writeBack":false}'], "data");
  expect(flags).toMatchObject({ kind: "register", settings: { writeBack: false }, namesCluster: true });
  expect(flags).not.toHaveProperty("preset");
});

it("settings that are not a JSON object are refused", () => {
  expect(() => readFlags(["--kind=register", "--settings={"], "data")).toThrow("--settings has a value");
});

it("--join is repeated, and refuses the flags of a cluster that the lab starts", () => {
  expect(readFlags(["--join=a:1", "--join", "b:2"], "data")).toMatchObject({
    join: { addresses: ["a:1", "b:2"] },
    namesCluster: true,
  });
  expect(() => readFlags(["--join=a:1", "--load=5"], "data")).toThrow(
    "--load is for a cluster that the lab starts",
  );
  expect(() => readFlags(["--token-file=t"], "data")).toThrow("add --join");
});

it("names --kind to somebody who gives --system", () => {
  expect(() => readFlags(["--system", "etcd"], "data")).toThrow(/has no --system: .* --kind etcd/);
});

it("drops no flag of lightcone lab without a word", () => {
  const plain = JSON.stringify(readFlags([], "data"));
  const dropped = labCommand("0.0.0").options.filter(({ long }) => {
    try {
      return JSON.stringify(readFlags([`${long}=7`], "data")) === plain;
    } catch {
      return false;
    }
  });
  expect(dropped.map(({ long }) => long)).toEqual([]);
});

it("cleanup is automatic", () => {
  expect(readFlags([], "data")).toMatchObject({ autoCleanup: true });
});

it.each([
  ["", true],
  ["--kind=store --nodes=3 --consistency=strong --clock-store=file --log=memory", true],
  ["--kind=program", false],
  ["--kind=mine.ts", false],
  ["--resume=", false],
  ["--join=a:1", false],
  ["--merge=union=union.js", false],
  ["--module=bank.ts", false],
  ["--clock-store=mine.js", false],
  ["--log-dir=logs", false],
])("the cluster of %j depends on nothing of the user's: %s", (line, isDefault) => {
  expect(isDefaultCluster(readFlags(line.split(" "), "data"))).toBe(isDefault);
});
