/** A user's workload on real servers: it finds their bugs, and its own mistakes never pass. */
import { expect, it, onTestFinished } from "vitest";
import { WorkloadProcess } from "../../../../../main/kinds/system/workload/workload-process.ts";
import { drawFrom } from "../../../../../shared/draw.ts";
import { bookingExample, shortLoad } from "./booking.ts";

const steps = (...actions: string[]) =>
  `load: { workload: ./workload.ts, for: 0 }\nsteps:\n${actions.map((each) => `  - do: ${each}\n`).join("")}`;
const book = "{ call: { node: A, request: { kind: book, key: seat-1, value: { customer: 7 } } } }";
const holder = "{ call: { node: B, request: { kind: holder, key: seat-1 } } }";

it("a check finds the booking that a restart has lost", async () => {
  const { verdict, results } = await bookingExample().run(
    "forgets",
    steps(book, "{ kill: A }", "{ restart: A }"),
  );
  expect(verdict).toBe("violated");
  expect(results[0]!.found).toMatch(/^Customer 7 has lost seat-1\./);
});

it("the model finds a read from an old cache", async () => {
  const { results } = await bookingExample("read && read.output", "false && read.output").run(
    "cache",
    steps(holder, book),
  );
  expect(results[0]!.refuted!.counterExample!.blame!.reason).toBe(
    "answered null, but must answer 7 while seat-1 is 7",
  );
});

it("a step with an unknown operation is refused before any server starts", async () => {
  const run = bookingExample().run("none", steps(book.replace("book", "boook")));
  await expect(run).rejects.toThrow(/has no operation "boook".*"book"/);
});

it.each([
  ['ask(lab, "/cancel", input)', "input.no.such", "the call of cancel has failed: TypeError"],
  ['ask(lab, "/cancel", input)', "new Map()", "the call of cancel has returned Map(0) {}, which is not JSON"],
  ["const { customer } = book.input;", "throw new Error('no');", 'until it is cancelled" has failed: no'],
])("%s as %s gives no verdict, and names the line", async (from, to, sentence) => {
  const { run, place } = bookingExample(from, to);
  const { verdict, broken, results } = await run("none", shortLoad);
  expect(verdict).toBe("unknown");
  expect(broken ?? results[0]!.found).toContain(place);
  expect(broken ?? results[0]!.found).toContain(sentence);
});

it("an endless loop in drawing is ended, with its line", async () => {
  const { path, place } = bookingExample("const booking = draw.one(booked.slice(-4));", "for (;;);");
  const opened = await WorkloadProcess.open(path, 1);
  onTestFinished(() => opened.close());
  const generator = opened.workload(1_000).generator({ draw: drawFrom(1), nodes: 1, clients: 1 });
  expect(() => Array.from({ length: 100 }, () => generator.next(0))).toThrow(
    `${place}the workload has been busy for 1 s`,
  );
});
