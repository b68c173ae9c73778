/** Which TLS files a node takes, at its start and later. ../access/rotation.long.test.ts renews in a cluster. */
import { execFileSync } from "node:child_process";
import { X509Certificate } from "node:crypto";
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Server } from "node:tls";
import { afterAll, afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { OptionsError } from "../../../../main/worker/options.ts";
import type { TlsPaths } from "../../../../main/worker/tls/files.ts";
import { Renewal } from "../../../../main/worker/tls/renewal.ts";
import { Tls } from "../../../../main/worker/tls/tls.ts";
import { asNodeId } from "../../../../shared/ids.ts";
import { TestAuthority } from "../../../certificates.ts";
import { eventually } from "../cluster.ts";

const root = mkdtempSync(join(tmpdir(), "lightcone-tls-"));
const authority = new TestAuthority(root);
const foreign = new TestAuthority(root, "foreign");
const issuer = new TestAuthority(root, "issuer", authority);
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
function fileWith(text: string | Buffer): string {
  const path = join(root, `file-${++files}`);
  writeFileSync(path, text);
  return path;
}
const madeBy = (...args: string[]) => fileWith(execFileSync("openssl", args, { stdio: "pipe" }));
const keyAs = (...args: string[]) => madeBy(...args, "-in", good.key);
const pkcs12 = () => madeBy("pkcs12", "-export", "-in", good.cert, "-inkey", good.key, "-passout", "pass:");
const pkcs7 = (form: string) => madeBy("crl2pkcs7", "-nocrl", "-certfile", good.ca, "-outform", form);

it.each<[string, () => Partial<TlsPaths>]>([
  ["cannot be read: there is no such file", () => ({ key: join(root, "absent") })],
  ["does not match --tls-cert", () => ({ key: other.key })],
  ["is encrypted", () => ({ key: keyAs("pkey", "-aes256", "-passout", "pass:word") })],
  ["is encrypted", () => ({ key: keyAs("ec", "-aes256", "-passout", "pass:word") })],
  ["holds no private key", () => ({ key: good.cert })],
  ["is damaged or cut short", () => ({ key: fileWith(textOf(good.key).slice(0, 100)) })],
  ["takes the path of a file, not its contents", () => ({ key: textOf(good.key) })],
  ["holds no certificate", () => ({ cert: good.key })],
  ["holds no certificate", () => ({ ca: fileWith("") })],
  ["Certificate 2 in --tls-ca", () => ({ ca: fileWith(authority.pem + foreign.pem.slice(0, 200)) })],
  ["is in the wrong order", () => ({ cert: fileWith(authority.pem + textOf(good.cert)) })],
  [
    "is in DER, not in PEM: convert it with openssl x509",
    () => ({ cert: madeBy("x509", "-in", good.cert, "-outform", "der") }),
  ],
  ["is in DER, not in PEM: convert it with openssl pkey", () => ({ key: keyAs("pkey", "-outform", "der") })],
  ["is in PKCS #12, not in PEM: convert it with openssl pkcs12 -nokeys", () => ({ cert: pkcs12() })],
  ["is in PKCS #12, not in PEM: convert it with openssl pkcs12 -nocerts", () => ({ key: pkcs12() })],
  ["openssl pkcs7 -inform der -print_certs", () => ({ ca: pkcs7("der") })],
  ["openssl pkcs7 -print_certs", () => ({ ca: pkcs7("pem") })],
  [
    "is only a certificate signing request",
    () => ({ cert: madeBy("req", "-new", "-subj", "/CN=a", "-key", good.key) }),
  ],
  ["decode it with base64 -d", () => ({ key: fileWith(btoa(textOf(good.key))) })],
  ["cannot be used for TLS", () => authority.issue("k1", { curve: "secp256k1" })],
  ["on the curve secp256k1", () => ({ ca: authority.issue("k2", { curve: "secp256k1" }).cert })],
  ["cannot be used for TLS", () => ({ ...authority.issue("small", { curve: "P-224" }), ca: undefined })],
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
  [
    "is for DNS:127.0.0.1, but the node advertises 127.0.0.1: list the address as IP:127.0.0.1",
    () => authority.issue("dns", { names: ["DNS:127.0.0.1"] }),
  ],
  [
    "any intermediate CA after the node's certificate in --tls-cert",
    () => ({ ...issuer.issue("bare"), ca: authority.ca }),
  ],
  [
    "its key usage must include digitalSignature",
    () => authority.issue("u", { isRsa: true, extensions: ["keyUsage=keyEncipherment"] }),
  ],
  ["renew it before then", () => authority.issue("old", { fromMs: -80 * dayMs, untilMs: 10 * dayMs })],
])("starts, and says once: %s", async (words, change) => {
  await start({ ...good, ...change() });
  vi.advanceTimersByTime(minuteMs);
  expect(notices).toEqual([expect.stringContaining(words)]);
});

it("starts with a bundle of CAs in which another one has a curve that TLS cannot use", async () => {
  const unusable = authority.issue("k3", { curve: "secp256k1" }).cert;
  await start({ ...good, ca: fileWith(textOf(unusable) + textOf(good.ca)) });
  vi.advanceTimersByTime(minuteMs);
  expect(notices).toEqual([]);
});

it("takes a Secret of cert-manager as it is, with the root or the intermediate CA as ca.crt", async () => {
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

it("warns of the end of an intermediate CA, and has it in its metric", async () => {
  const brief = new TestAuthority(root, "brief", authority, 6);
  const { cert, key } = brief.issue("leaf");
  const unneeded = new TestAuthority(root, "unneeded", authority, 1);
  const chain = fileWith(textOf(cert) + brief.pem + unneeded.pem);
  const renewal = await start({ cert: chain, key, ca: authority.ca });
  const [expiry] = new Tls(asNodeId("a"), renewal, () => undefined).metrics();
  const untilMs = new X509Certificate(brief.pem).validToDate.getTime();
  expect(JSON.stringify(expiry)).toContain(`{"certificate":"intermediate"},"value":${untilMs / 1_000}`);
  expect(notices).toEqual([]);
  vi.useRealTimers().useFakeTimers({
    toFake: ["setInterval", "clearInterval", "Date"],
    now: untilMs - dayMs / 2,
  });
  await start({ cert: chain, key, ca: authority.ca });
  expect(notices).toEqual([expect.stringContaining(`An intermediate CA in ${chain} expires at`)]);
});

it("needs a root under a Node whose server takes no finished context", async () => {
  const keys = vi.spyOn(Server.prototype, "getTicketKeys").mockReturnValue(Buffer.alloc(48));
  onTestFinished(() => keys.mockRestore());
  await expect(start(issuer.issue("alone"))).rejects.toThrow("add its root to --tls-ca");
  await start(good);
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
  expect(await replace({ cert: next.cert })).toMatch(/^.*does not match.*keeps its old TLS files\.$/);
  expect(await replace({ key: next.key })).toMatch(/^.*signed by a CA.*keeps its old TLS files\.$/);
  expect(subject()).toBe("CN=good");
  expect(await replace({ ca: next.ca })).toMatch(/^The TLS files were read again: .*$/);
  expect(subject()).toBe("CN=next");
});

it("keeps the old files when the new ones are worse", async () => {
  const { replace, subject } = await inUse();
  expect(await replace(authority.issue("expired", { untilMs: -minuteMs }))).toContain("expired at");
  expect(await replace(authority.issue("misnamed", { names: ["a.test"] }))).toContain("is for a.test");
  expect(await replace(authority.issue("curve", { curve: "P-224" }))).toContain("cannot be used for TLS");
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
