/** What counts as a secret, and what stays readable. ../worker/access has the tests with real commands. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import { NodeClient } from "../../../main/http/node-client.ts";
import { nodeOptions, parseOptions } from "../../../main/worker/options.ts";
import { temporaryDir } from "../lab/temporary.ts";

const hex = "5ec2e7".repeat(8);
const base64 = "1C5kct8pkOvGpx6ie//YM3bVCczzUSxyRgnerT3xP948=";
afterEach(() => void vi.resetModules());

async function said(args: string[], message: string, variables = {}): Promise<string> {
  const { noteSecrets, withoutSecrets } = await import("../../../main/files/secrets.ts");
  await noteSecrets(args, variables);
  return withoutSecrets(message);
}

it.each([
  [["--port", hex], `not "${hex.slice(0, 39)}…"`, 'not "(hidden)…"'],
  [[`--kind=${base64}`], `no kind ${base64.toLowerCase()}.`, "no kind (hidden)."],
  [["--seed-node=https://u:p@a:1"], "not https://u:p@a:1", "not https://(hidden)@a:1"],
  [["me:p@ss/word@a:8081"], "not me:p@ss/word@a:8081", "not (hidden)@a:8081"],
  [["http://a:1/#token=abc"], "not http://a:1/#token=abc.", "not http://a:1/#(hidden)."],
  [["password:12345678"], "not password:12345678", "not (hidden)"],
  [["--secret-file", "~hunter2"], "'~hunter2' is invalid", "'(hidden)' is invalid"],
])("hides the secret in %j", async (args, message, expected) => {
  expect(await said(args, message)).toBe(expected);
});

it("hides the cluster's secret wherever it was typed", async () => {
  const variables = { LIGHTCONE_SECRET: "correct horse battery" };
  expect(await said([], 'not "correct horse battery"', variables)).toBe('not "(hidden)"');
});

it.each([
  [`--node-id=${hex}`],
  [`--out=${hex.slice(0, 40)}`],
  ["--host=WIN-SERVER-2022-PRODUCTION-NODE-01"],
  [`--peer=${hex}=localhost:8082`],
  ["--seed-node=lightcone-0.lightcone-production-eu-west-1.svc:8081"],
  ["--seed-node=auth-token:8081,secret:8082"],
  ["--secret-file=./missing/folder/secret"],
  ["--tls-ca=company-root-ca.crt"],
  ["--secret=lightcone"],
  ["ada@example.com"],
])("leaves %s readable", async (word) => {
  expect(await said([word], word)).toBe(word);
});

it.each([`${hex}@localhost:8081`, `localhost:8081/?token=${hex}`, hex])(
  "takes %s for no address",
  (address) => {
    expect(() => new NodeClient(address)).toThrow(/^An address holds no token/);
    for (const name of ["host", "advertise"]) {
      const options = { nodeId: "a", port: 1, dataDir: "a", secret: "own", [name]: address };
      expect(() => parseOptions(nodeOptions, options)).toThrow(`--${name} must be like`);
    }
  },
);

it.each(["auth-token:8081", "https://store.top-secret:8081/"])("takes %s for an address", (address) => {
  expect(new NodeClient(address).url).toMatch(/(token|secret):8081$/);
});

it.each([false, true])("hides a token in the verdict on a system file (JSON: %s)", async (isJson) => {
  const path = join(temporaryDir(), "tokens.yaml");
  writeFileSync(path, `app read,write ${hex}`);
  await said([path], "");
  const { validateSystem } = await import("../../../main/kinds/system/cli/validate.ts");
  const writing = vi.spyOn(process.stdout, "write").mockReturnValue(true);
  onTestFinished(() => writing.mockRestore());
  await validateSystem(path, isJson);
  expect(writing.mock.calls.join()).toContain("app read,write (hidden)…");
});
