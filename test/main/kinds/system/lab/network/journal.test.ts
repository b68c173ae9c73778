import { expect, onTestFinished, test, vi } from "vitest";
import { Journal, type Stream } from "../../../../../../main/kinds/system/lab/network/journal.ts";
import { respDecoder } from "../../../../../../shared/kinds/system/decoders/resp.ts";
import { listening } from "./wired.ts";

const streamOf = (more: Partial<Stream>): Stream => ({
  from: "A",
  to: "B",
  port: "peer",
  route: "A B peer ",
  direction: "out",
  decoder: null,
  heartbeats: null,
  ...more,
});

test("under load, the last transfer of each name stands for the others, until the load has ended", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { listener, transfers, merging } = listening();
  const journal = new Journal(listener, 0);
  const stream = streamOf({ decoder: respDecoder() });
  const pass = (name: string) => journal.passed(stream, Buffer.from(`*2\r\n$3\r\n${name}\r\n$1\r\nk\r\n`));
  for (let count = 0; count < 3_000; count++) pass(count === 5 ? "DEL" : "GET");
  vi.advanceTimersByTime(3_000);
  expect(transfers).toMatchObject([
    { name: "DEL", bytes: 20, fates: ["delivered"] },
    { name: "GET", bytes: 2_999 * 20, messages: 2_999, chunks: 2_999, fates: ["delivered"] },
  ]);
  expect(merging).toEqual([true, false]);
  for (const name of ["GET", "GET"]) pass(name);
  journal.flush();
  expect(transfers).toHaveLength(4);
});

test("under load, statements keep their own transfers as long as the exemptions last", () => {
  const { listener, transfers } = listening();
  const journal = new Journal(listener, 2_000);
  const streams = [streamOf({ decoder: respDecoder() }), streamOf({ decoder: respDecoder() })];
  for (let count = 0; count < 3_000; count++)
    journal.passed(streams[count % 2]!, Buffer.from(`GET k${count}\r\n`));
  journal.flush();
  journal.close();
  expect(transfers).toHaveLength(2_001);
  expect(transfers[5]).toMatchObject({ connection: 2, statements: [{ number: 3, text: "GET k5" }] });
});

test("without a decoder, the pattern of heartbeats is compared with the beginning of the bytes", () => {
  const { listener, transfers } = listening();
  const journal = new Journal(listener);
  for (const text of ["PING\r\n", "PUB x"])
    journal.passed(streamOf({ heartbeats: /^PING/u }), Buffer.from(text));
  journal.flush();
  journal.close();
  expect(transfers.map(({ heartbeat }) => heartbeat)).toEqual([true, undefined]);
});

test("the transfer at which a decoder gives up names its connection", () => {
  const { listener, transfers } = listening();
  const journal = new Journal(listener);
  const stream = streamOf({ decoder: respDecoder() });
  for (const text of ["GET k\r\n", "?\r\n", "GET k\r\n"]) journal.passed(stream, Buffer.from(text));
  journal.flush();
  journal.close();
  expect(transfers.map(({ undecoded }) => undecoded)).toEqual([undefined, 1, undefined]);
});
