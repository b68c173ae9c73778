import { expect, it } from "vitest";
import { CodeError } from "../../../../../shared/guard/types.ts";
import { JobQueue, type ThreadListener } from "../../../../../shared/kinds/algorithm/lab/queue.ts";

const answer = { last: 1, hasFailed: false };

function queueWithThreads() {
  const threads: { listener: ThreadListener; posted: number; isEnded: boolean }[] = [];
  const timers = new Set<() => void>();
  const queue = new JobQueue(
    (listener) => {
      const thread = { listener, posted: 0, isEnded: false };
      threads.push(thread);
      return { post: () => void (thread.posted += 1), end: () => void (thread.isEnded = true) };
    },
    (_ms, fn) => {
      timers.add(fn);
      return () => void timers.delete(fn);
    },
  );
  const ask = () => queue.run("algorithm.hunt", { code: { file: "a.ts", text: "" }, from: 1, to: 1 });
  return { queue, threads, timers, ask };
}

it("ends a thread that hangs, and gives the job that waits a new one", async () => {
  const { threads, timers, ask } = queueWithThreads();
  const [first, second] = [ask(), ask()];
  expect(threads).toMatchObject([{ posted: 1 }]);
  [...timers][0]!();
  expect(await first).toEqual({
    mistake: { line: null, text: expect.stringContaining("stopped after 15 s") },
  });
  expect(threads).toMatchObject([{ isEnded: true }, { posted: 1, isEnded: false }]);
  threads[0]!.listener.onAnswer({ ...answer, hasFailed: true });
  threads[1]!.listener.onAnswer(answer);
  expect(await second, "a late answer of the old thread does not count").toEqual(answer);
  expect(timers.size).toBe(0);
});

it("refuses all jobs on cancel, and keeps a thread that has nothing to do", async () => {
  const { queue, threads, ask } = queueWithThreads();
  const cancel = () => queue.handlers["algorithm.cancel"]({});
  const done = ask();
  threads[0]!.listener.onAnswer(answer);
  await done;
  await cancel();
  const jobs = Promise.allSettled([ask(), ask()]);
  await cancel();
  expect(await jobs).toMatchObject([{ reason: { code: "refused" } }, { reason: { code: "refused" } }]);
  expect(threads).toMatchObject([{ posted: 2, isEnded: true }]);
});

it("gives the line at which a thread was stopped", async () => {
  const { threads, ask } = queueWithThreads();
  const job = ask();
  threads[0]!.listener.onEnd(new CodeError("a.ts", 7, "The code has not returned"));
  expect(await job).toEqual({ mistake: { line: 7, text: "The code has not returned." } });
});
