/** What counts as a secret, and what stays readable. ../worker/access has the tests with real commands. */
import { afterEach, expect, it, vi } from "vitest";
import { NodeClient } from "../../../main/http/node-client.ts";
import { nodeOptions, parseOptions } from "../../../main/worker/options.ts";

const hex = "5ec2e7".repeat(8);
const base64 = "1C5kct8pkOvGpx6ie//YM3bVCczzUSxyRgnerT3xP948=";
afterEach(() => void vi.resetModules());

async function said(args: string[], message: string, variables = {}): Promise<string> {
  const { noteSecrets, withoutSecrets } = await import("../../../main/files/secrets.ts");
  noteSecrets(args, variables);
  return withoutSecrets(message);
}

it.each([
  [["--port", hex], `not "${hex.slice(0, 39)}…"`, 'not "(hidden)…"'],
  [[`--kind=${base64}`], `no kind ${base64.toLowerCase()}.`, "no kind (hidden)."],
  [["--seed-node=https://u:p@a:1"], "not https://u:p@a:1", "not https://(hidden)@a:1"],
  [["me:p@ss/word@a:8081"], "not me:p@ss/word@a:8081", "not (hidden)@a:8081"],
  [["http://a:1/#token=abc"], "not http://a:1/#token=abc.", "not http://a:1/#(hidden)."],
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
  [`--peer=${hex}=localhost:8082`],
  ["--seed-node=lightcone-0.lightcone-production-eu-west-1.svc:8081"],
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
