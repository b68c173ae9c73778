import { expect, it, onTestFinished } from "vitest";
import { Lateness } from "../../../main/lab/lateness.ts";
import { now } from "../../../main/time.ts";
import type { TimeSpan } from "../../../shared/trace/search/subject.ts";

const block = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

it("records a blocked event loop once, and only while it is watched", () => {
  const [lateness, spans] = [new Lateness(), [] as TimeSpan[]];
  onTestFinished(() => lateness.watch(false));
  const record = () =>
    lateness.recordIn({
      lab: (_name, detail) => void spans.push(...(detail as unknown as { spans: TimeSpan[] }).spans),
    });
  block(100);
  record();
  expect(spans).toEqual([]);
  const began = now();
  lateness.watch(true);
  block(150);
  lateness.watch(false);
  record();
  record();
  expect(spans).toHaveLength(1);
  expect(spans[0]!.from).toBeGreaterThan(began);
  expect(spans[0]!.to).toBeGreaterThan(began + 149);
});
