/** One real lab for the tests of a file, with its node and its threads. Each test has a freshly loaded window. */
import { afterAll, beforeAll, beforeEach } from "vitest";
import { sharedSetup } from "../shared-setup.ts";
import type { RealWindow } from "./shell/real-window.ts";
import { spoilTab } from "./shell/shared-tab.ts";

/**
 * A test finds the recordings and the last run of the earlier ones. One that changes the cluster must call the function
 * that is returned, and the next test gets a new lab.
 */
export function shareLab(real: RealWindow, size?: Parameters<RealWindow["open"]>[0]): () => void {
  beforeAll(() => real.startBrowser());
  afterAll(() => real.end());
  const lab = sharedSetup(
    () => real.startLab(),
    () => real.endLab(),
  );
  beforeEach(async ({ onTestFailed }) => {
    onTestFailed(() => {
      // It may have left a key pressed, or a job running.
      spoilTab();
      lab.spoil();
    });
    await real.open(size);
  });
  return () => lab.spoil();
}
