/** Files as people, Windows and servers save them give the events of a clean one, or a message that names the cause. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync, zstdCompressSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { readImport } from "../../../main/transfer/import.ts";
import { LabError } from "../../../shared/contract/errors.ts";
import { readExecutions } from "../../../shared/formats/import/read.ts";
import type { WholeSession } from "../../../shared/formats/import/session.ts";
import { temporaryDir } from "../lab/temporary.ts";
import { recordings, writeLarge } from "./large.ts";
import { report } from "./recordings.ts";

const sample = (name: string) => readFileSync(join(import.meta.dirname, "../../samples", name));

async function imported(
  path: string,
  memoryShare = 1,
): Promise<Pick<WholeSession, "events"> & { note?: string }> {
  const [found] = await readImport({ paths: [path], version: "0.0.0", report, memoryShare });
  const { events, meta } = found as WholeSession;
  return { events, ...(meta.note !== undefined && { note: meta.note }) };
}

function read(bytes: Buffer | string): ReturnType<typeof imported> {
  const path = join(temporaryDir(), "in");
  writeFileSync(path, bytes);
  return imported(path);
}

/** As the file exporter of a Collector writes a message with `compression: zstd`. */
const withLength = (message: Buffer | string): Buffer => framed(zstdCompressSync(message));

function framed(message: Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(message.length);
  return Buffer.concat([length, message]);
}

const linesOf = (text: string) => text.split(/(?<=\n)/);
const forms: Readonly<Record<string, (text: string) => Buffer | string>> = {
  Notepad: (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`,
  PowerShell: (text) => Buffer.from(`\uFEFF${text.replaceAll("\n", "\r\n")}`, "utf16le"),
  "no last line end": (text) => text.trimEnd(),
  "spaces at the ends of lines": (text) => text.replaceAll("\n", " \t\n"),
  "empty lines at the end": (text) => `${text}\n\n`,
  gzip: (text) => gzipSync(text),
  Zstandard: (text) => zstdCompressSync(text),
  "Zstandard, appended": (text) => Buffer.concat(linesOf(text).map((line) => zstdCompressSync(line))),
  "Zstandard, by a Collector": (text) => Buffer.concat(linesOf(text).map(withLength)),
};

it.each([
  "metrics-first.otlp.json",
  "jaeger-api.json",
  "zipkin-js.json",
  "python-console.log",
  "javascript-console.log",
  "go-console.log",
  "collector-debug.log",
  "crossing-writes.jsonl",
  "description-is-json.log",
  "request-ids.log",
])("%s gives the same in every form", async (name) => {
  const text = sample(name).toString();
  const clean = await read(text);
  for (const [form, write] of Object.entries(forms)) expect(await read(write(text)), form).toEqual(clean);
});

// The SDK for JavaScript has written these samples, and the same spans as JSON.
describe("OTLP in protobuf", () => {
  const body = sample("every-field.otlp.pb");
  const other = sample("javascript-sdk.otlp.pb");
  const [logs, metrics] = [sample("logs.otlp.pb"), sample("metrics.otlp.pb")];

  it.each([
    ["a body", body],
    ["gzip", gzipSync(body)],
    ["a Collector's file", framed(body)],
    ["a Collector's file in gzip", gzipSync(framed(body))],
    ["a Collector's file with Zstandard", withLength(body)],
    ["a frame of gRPC", Buffer.concat([Buffer.of(0), framed(body)])],
  ])("gives the events of its JSON, as %s", async (_, bytes) =>
    expect((await read(bytes)).events).toEqual((await read(sample("every-field.otlp.json"))).events),
  );

  it.each([framed, withLength, (message: Buffer) => message])(
    "is read from several requests, between metrics and logs (%#)",
    async (frame) => {
      const { events, note } = await read(Buffer.concat([metrics, body, logs, other, other].map(frame)));
      expect(events.filter(({ name }) => name === "charge card")).toHaveLength(2);
      expect(note).toMatch(/^in, byte \d+ and 3 more: metrics and logs are not imported.*in the file twice/);
    },
  );

  it.each([body, framed(body)])("keeps its whole spans wherever it is cut off (%#)", (bytes) => {
    const whole = new Set(readBytes(bytes).events.map(({ name }) => name));
    // A cut between two groups leaves a valid request.
    const silent = [];
    for (let length = bytes.indexOf("shop"); length < bytes.length; length++) {
      const { events, notes } = readBytes(bytes.subarray(0, length));
      expect(events.filter(({ name }) => !whole.has(name))).toEqual([]);
      if (!notes.includes(`in, byte ${length}: the protobuf is cut off here.`)) silent.push(length);
    }
    expect(silent).toHaveLength(bytes === body ? 1 : 0);
  });

  it("is read or refused with a sentence, whichever byte is wrong", () => {
    for (const wrong of [0x00, 0x7f, 0xff])
      for (const at of body.keys())
        try {
          readBytes(body.with(at, wrong));
        } catch (error) {
          expect(error).toBeInstanceOf(LabError);
        }
    const damaged = readBytes(body.with(body.indexOf("charge card") - 1, 0xff));
    expect(damaged.notes[0]).toMatch(/^in, byte \d+: the protobuf is damaged here/);
    expect(damaged.events.map(({ name }) => name)).toContain("call bank");
  });
});

it("tells logs of the same name apart by their folders", async () => {
  const paths = ["east", "west"].map((node, index) => {
    const path = join(temporaryDir(), node, "app.log");
    mkdirSync(dirname(path));
    writeFileSync(path, `2026-03-02T09:00:0${index}Z Saved the order req=r1\n`);
    return path;
  });
  const [found] = await readImport({ paths, version: "0.0.0", report });
  expect((found as WholeSession).events.map(({ node }) => node)).toEqual(["east-app", "west-app"]);
});

const readBytes = (bytes: Uint8Array) =>
  readExecutions([{ name: "in", text: "", bytes }], { inTime: () => true })[0]!;

describe("a file that is not a text", () => {
  const otlp = sample("two-spans.otlp.json");
  it.each([
    ["has metrics or logs of OpenTelemetry, but no spans", sample("metrics.otlp.pb")],
    ["has metrics or logs of OpenTelemetry, but no spans", sample("logs.otlp.pb")],
    ["is a picture", Buffer.from("89504e470d0a1a0a0000000d49484452", "hex")],
    ["is a tar archive", gzipSync(Buffer.from(`${"trace.json".padEnd(257, "\0")}ustar\0`))],
    ["is not UTF-8 text", Buffer.from("504b03041400", "hex")],
    ["is not UTF-8 text", Buffer.from('a {"a":1}\nZürich\n', "latin1")],
    ["ends its lines with CR alone", 'a {"a":1}\rsent\r'],
    ["cannot be read: it is packed with gzip, and cut short", gzipSync(otlp).subarray(0, -20)],
    ["cannot be read: it is packed with Zstandard, and cut short", withLength(otlp).subarray(0, -20)],
    [
      "cannot be read: it is packed with Zstandard, and damaged",
      Buffer.concat([zstdCompressSync(otlp), otlp]),
    ],
  ])("%s (%#)", (is, bytes) =>
    expect(read(bytes)).rejects.toMatchObject({
      code: "bad_input",
      reason: "unsupported_format",
      message: expect.stringContaining(`in ${is}`),
    }),
  );
});

it.each([
  "otlp-lines.json",
  "otlp-document.json",
  "jaeger.json",
  "messages.json",
  "two-hosts.log",
  "requests.log",
] as const)("%s is cut with one note when the memory is full, and is not called broken", async (name) => {
  const path = join(temporaryDir(), name);
  await writeLarge(path, recordings[name], 1e6);
  const { events, note = "" } = await imported(path, 1 / 2_000);
  expect(events.length).toBeGreaterThan(100);
  expect(note.match(/too large for the memory/g)).toHaveLength(1);
  expect(note).not.toContain("JSON");
});
