/** A secret that is given in place of its file's path is not printed. */
import { expect, it } from "vitest";
import { readSecretText } from "../../../main/files/secret-text.ts";

const base64 = "1C5kct8pkOvGpx6ieYM3bVCczzUSxyRgnerT3xP948";

it.each([
  ["hexadecimal", "0f".repeat(32)],
  ["a passphrase", "correct-horse-battery-staple"],
  ["a short password", "hunter2"],
  ["a password with slashes", "/pass/word"],
  ["Base64", `a${base64}=`],
  ["Base64 that begins with a slash", `/${base64}=`],
  ["Base64 that begins with a slash, without padding", `/${base64}Q`],
  ["Base64 for URLs that begins with a dash", `-${base64}`],
  ["a line of a tokens file", `app read ${"a.b~".repeat(8)}`],
])("refuses %s without quoting it", (_, secret) => {
  expect(() => readSecretText("--secret-file", secret)).toThrow(
    /^--secret-file takes the path of a file, not its contents; no file has the name that was given\.$/,
  );
});

it.each([
  "/var/run/secrets/lightcone/cluster/secret",
  "/home/Ada/2026/lightcone/cluster/secret.txt",
  "./secret",
  "ca.crt",
])("names the missing file %s", (path) => {
  expect(() => readSecretText("--secret-file", path)).toThrow(`${path} cannot be read`);
});
