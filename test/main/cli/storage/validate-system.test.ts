/** The warnings of `validate` about addresses, on the shipped system files with one mistake each. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { validateSystem } from "../../../../main/kinds/system/cli/validate.ts";
import { temporaryDir } from "../../lab/temporary.ts";

async function warningsOf(system: string, old: string | RegExp = "", changed = ""): Promise<string[]> {
  const folder = temporaryDir();
  cpSync(join(import.meta.dirname, "../../../../assets/systems", system), folder, { recursive: true });
  const file = join(folder, "system.yaml");
  writeFileSync(
    file,
    readFileSync(file, "utf8")
      .replace(old, changed)
      .replace(/^driver:.*|^operations:.*|^leaders:.*/gm, ""),
  );
  const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  onTestFinished(() => write.mockRestore());
  await validateSystem(file, true);
  const { warnings, error } = JSON.parse(String(write.mock.lastCall![0])) as {
    warnings: string[];
    error?: string;
  };
  expect(error).toBeUndefined();
  return warnings.filter((warning) => !/install|not found/.test(warning));
}

it.each(["etcd", "redis-sentinel", "postgres", "redis", "new"])("%s has none", async (system) => {
  expect(await warningsOf(system)).toEqual([]);
});

it.each<[string, string, RegExp, string, RegExp]>([
  [
    "an address that is used nowhere",
    "new",
    /.*args: .*\n/g,
    "",
    /^No command or file contains \{http\.advertise\}/,
  ],
  [
    "an address only in an unused list",
    "etcd",
    /.*--initial-(adv.*=|cluster).*\n/g,
    "",
    /^No command or file contains \{peer/,
  ],
  [
    "a forgotten flag",
    "etcd",
    /.*--initial-advertise-peer-urls=.*\n/,
    "",
    /setting "--initial-advertise-peer-urls"/,
  ],
  [
    "a forgotten line",
    "redis-sentinel",
    /.*replica-announce-port \{.*\n/,
    "",
    /setting "replica-announce-port"/,
  ],
  [
    "another node's own address",
    "new",
    /first\.http\.advertise/,
    "first.http.listen",
    /^A command or file of B contains \{http\.listen\} of A/,
  ],
])("warns of %s", async (_, system, old, changed, warning) => {
  expect(await warningsOf(system, old, changed)).toEqual([expect.stringMatching(warning)]);
});
