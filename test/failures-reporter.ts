/** Ends a run with a line for each failed test, so that the end of a long log names them. */
import type { Reporter } from "vitest/node";

export const failuresReporter: Reporter = {
  onTestRunEnd(modules) {
    for (const { children, relativeModuleId } of modules) {
      for (const test of children.allTests("failed")) {
        const reason = test.result().errors?.[0]?.message.split("\n")[0]?.slice(0, 200);
        process.stderr.write(`FAILED  ${relativeModuleId} > ${test.fullName}: ${reason}\n`);
      }
    }
  },
};
