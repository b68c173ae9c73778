/** Work that waits in between, written as a generator. The simulator runs without promises, so it cannot use `async`. */
import { LabError } from "../../contract/errors.ts";

/** Each yielded function calls `goOn` once, later. */
export type Job<Result = void> = Generator<(goOn: () => void) => void, Result, undefined>;

/** The job runs until its first wait before this returns. */
export function runJob<Result>(
  job: Job<Result>,
  done: (result: Result) => void,
  refused: (error: LabError) => void,
): void {
  let next;
  try {
    next = job.next();
  } catch (error) {
    if (error instanceof LabError) return refused(error);
    throw error;
  }
  if (next.done === true) done(next.value);
  else next.value(() => runJob(job, done, refused));
}
