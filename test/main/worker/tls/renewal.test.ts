/** Which TLS files a node takes, at its start and later. With real files; ./tls.long.test.ts renews in a cluster. */
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, expect, it, vi } from "vitest";
import { OptionsError } from "../../../../main/worker/options.ts";
import type { TlsPaths } from "../../../../main/worker/tls/files.ts";
import { Renewal } from "../../../../main/worker/tls/renewal.ts";
import { TestAuthority } from "../../../certificates.ts";
import { eventually } from "../cluster.ts";

const root = mkdtempSync(join(tmpdir(), "lightcone-tls-"));
const authority = new TestAuthority(root);
const foreign = new TestAuthority(root, "foreign");
const [good, other] = [authority.issue("good"), authority.issue("other")];
const minuteMs = 60_000;
const dayMs = 86_400_000;
let notices: string[];
beforeEach(() => {
  notices = [];
  vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] });
});
afterEach(() => void vi.useRealTimers());
afterAll(() => rmSync(root, { recursive: true }));

const start = (paths: TlsPaths) => Renewal.start(paths, "127.0.0.1", (sentence) => notices.push(sentence));
const textOf = (path: string) => readFileSync(path, "utf8");
let files = 0;
function fileWith(text: string): string {
  const path = join(root, `file-${++files}`);
  writeFileSync(path, text);
  return path;
}
const keyAs = (...args: string[]) =>
  fileWith(execFileSync("openssl", [...args, "-in", good.key], { stdio: "pipe" }).toString());

it.each<[string, () => Partial<TlsPaths>]>([
  ["cannot be read: there is no such file", () => ({ key: join(root, "absent") })],
  ["does not fit --tls-cert", () => ({ key: other.key })],
  ["is encrypted", () => ({ key: keyAs("pkey", "-aes256", "-passout", "pass:word") })],
  ["is encrypted", () => ({ key: keyAs("ec", "-aes256", "-passout", "pass:word") })],
  ["holds no private key", () => ({ key: good.cert })],
  ["is damaged or cut short", () => ({ key: fileWith(textOf(good.key).slice(0, 100)) })],
  ["takes the path of a file, not its contents", () => ({ key: textOf(good.key) })],
  ["holds no certificate", () => ({ cert: good.key })],
  ["holds no certificate", () => ({ ca: fileWith("") })],
  ["Certificate 2 in --tls-ca", () => ({ ca: fileWith(authority.pem + foreign.pem.slice(0, 200)) })],
  ["is in the wrong order", () => ({ cert: fileWith(authority.pem + textOf(good.cert)) })],
  ["and this machine's clock says", () => authority.issue("expired", { untilMs: -10 * minuteMs })],
])("does not start: %s", async (words, change) => {
  const error = await start({ ...good, ...change() }).catch((error: unknown) => error);
  expect(error).toBeInstanceOf(OptionsError);
  expect(String(error)).toContain(words);
  expect(String(error)).not.toContain(textOf(good.key).split("\n")[1]);
});

it.each<[string, () => Partial<TlsPaths>]>([
  ["is not valid before", () => authority.issue("early", { fromMs: 10 * minuteMs })],
  ["is for a.test, but the node advertises 127.0.0.1", () => authority.issue("a", { names: ["a.test"] })],
  ["is signed by a CA that this node does not know", () => ({ ca: foreign.ca })],
  ["needs the usages server auth and client auth", () => authority.issue("s", { usages: "serverAuth" })],
  ["needs the usages server auth and client auth", () => authority.issue("c", { usages: "clientAuth" })],
  ["renew it before then", () => authority.issue("old", { fromMs: -80 * dayMs, untilMs: 10 * dayMs })],
])("starts, and says once: %s", async (words, change) => {
  await start({ ...good, ...change() });
  vi.advanceTimersByTime(minuteMs);
  expect(notices).toEqual([expect.stringContaining(words)]);
});

it("takes a Secret of cert-manager as it is, with the root or the intermediate CA as ca.crt", async () => {
  const issuer = new TestAuthority(root, "issuer", authority);
  const extensions = [
    "keyUsage=critical,digitalSignature,keyEncipherment",
    "basicConstraints=critical,CA:FALSE",
  ];
  const issued = issuer.issue("tls", { subject: "/", usages: null, isRsa: true, extensions });
  const key = fileWith(execFileSync("openssl", ["pkey", "-traditional", "-in", issued.key]).toString());
  const cert = fileWith(textOf(issued.cert) + issuer.pem);
  for (const ca of [authority.ca, issuer.ca])
    expect((await start({ cert, key, ca })).files.validityOfCa).not.toBeNull();
  expect(notices).toEqual([]);
});

async function inUse() {
  const paths = {
    cert: fileWith(textOf(good.cert)),
    key: fileWith(textOf(good.key)),
    ca: fileWith(authority.pem),
  };
  const renewal = await start(paths);
  /** Resolves with what the node says. */
  const replace = async (from: Partial<TlsPaths>) => {
    const before = notices.length;
    for (const name of ["cert", "key", "ca"] as const) if (from[name]) copyFileSync(from[name], paths[name]);
    vi.advanceTimersByTime(minuteMs);
    await eventually("a notice", () => notices.length > before);
    vi.advanceTimersByTime(minuteMs);
    return notices.slice(before).join("\n");
  };
  return { replace, subject: () => renewal.files.certificate.subject };
}

it("takes files that change one after the other when they fit together again", async () => {
  const { replace, subject } = await inUse();
  const next = foreign.issue("next");
  expect(await replace({ cert: next.cert })).toMatch(/^.*does not fit.*keeps its old TLS files\.$/);
  expect(await replace({ key: next.key })).toMatch(/^.*signed by a CA.*keeps its old TLS files\.$/);
  expect(subject()).toBe("CN=good");
  expect(await replace({ ca: next.ca })).toMatch(/^The TLS files were read again: .*$/);
  expect(subject()).toBe("CN=next");
});

it("keeps the old files when the new ones are worse", async () => {
  const { replace, subject } = await inUse();
  expect(await replace(authority.issue("expired", { untilMs: -minuteMs }))).toContain("expired at");
  expect(await replace(authority.issue("misnamed", { names: ["a.test"] }))).toContain("is for a.test");
  expect(await replace({ cert: fileWith("") })).toContain("holds no certificate");
  expect(subject()).toBe("CN=good");
});

it("takes a certificate that comes too early when its time has come", async () => {
  vi.useRealTimers().useFakeTimers({
    toFake: ["setInterval", "clearInterval", "Date"],
    now: Date.now() - 10 * minuteMs,
  });
  const { replace, subject } = await inUse();
  expect(await replace(authority.issue("early", { fromMs: 9 * minuteMs }))).toContain("is not valid before");
  expect(subject()).toBe("CN=good");
  vi.advanceTimersByTime(8 * minuteMs);
  await eventually("the new certificate", () => subject() === "CN=early");
});
