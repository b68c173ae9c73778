/** The figures of broadcasts on many nodes, against those of Maelstrom's guide and the limits of the exercises. */
import { describe, expect, it } from "vitest";
import type { Figures } from "../../../../../shared/kinds/program/scenario/figures.ts";
import { binOf, studentFolder } from "./student.ts";

function run(program: string, flags: string) {
  const { test, read } = studentFolder();
  const { status, stdout, stderr } = test(`-w broadcast ${binOf(program)} ${flags} --seed 1 --out run`);
  const output = stdout + stderr;
  return { status, output, figures: () => JSON.parse(read("run/figures.json")) as Figures };
}

describe("messages per operation", () => {
  // The figures are those of Maelstrom's guide. With a thousand operations, close to half of them are broadcasts.
  // The rates are so low that a busy machine reaches them.
  it.each([
    [5, "grid", 2.9, 100],
    [25, "grid", 27.8, 100],
    [25, "line", 12.0, 100],
    [25, "tree4", 12.0, 100],
    [25, "total", 290.6, 20],
  ])("a flood of %i nodes on the topology %s has %d, within a tenth", (nodes, topology, quoted, rate) => {
    const flags = `--node-count ${nodes} --topology ${topology} --time-limit ${1000 / rate} --rate ${rate} --final-wait 2`;
    const { status, output, figures } = run("wrong/broadcast-flood", flags);
    expect(output).toMatch(/^verdict: valid$/m);
    expect(status).toBe(0);
    expect(Math.abs(figures().net!.servers["msgs-per-op"]! / quoted - 1)).toBeLessThan(0.1);
  });

  // The limits of 3d on latency depend on the machine, so only those of 3e are demanded.
  it("the efficient broadcast meets exercise 3e", () => {
    const load = "--node-count 25 --time-limit 6 --rate 100 --latency 100 --final-wait 2";
    const limits = "--max-msgs-per-op 20 --max-stable-median 1000 --max-stable-latency 2000";
    const { status, output } = run("broadcast-efficient", `${load} ${limits}`);
    expect(output).toMatch(/^verdict: valid$/m);
    expect(status).toBe(0);
  });
});
