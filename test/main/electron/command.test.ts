import { expect, it, onTestFinished, vi } from "vitest";
import { commandIn, runCommand } from "../../../main/electron/command.ts";

it.each([
  ["simulate x.yaml --seed 7", true],
  ["merge-check union.js", true],
  ["--version", true],
  ["--no-sandbox events x.lightcone", true],
  ["", false],
  ["--no-sandbox", false],
  ["--nodes=3 --data-dir=/data", false],
  ["/home/ann/lesson.lightcone", false],
  ["lesson.lightcone", false],
  ["file:///home/ann/lesson.lightcone", false],
  ["--no-sandbox --inspect=0 lab", false],
])("%s: a command is %s", (line, isCommand) => {
  const words = line.split(" ").filter((word) => word !== "");
  expect(commandIn(words)).toEqual(isCommand ? words.filter((word) => word !== "--no-sandbox") : null);
});

it.skipIf(process.platform === "win32").each([
  ["process.exit(1)", 1, []],
  ["process.kill(process.pid, 'SIGTERM')", 143, []],
  ["process.kill(process.pid, 'SIGKILL')", 137, ["Lightcone was ended by the signal SIGKILL."]],
])("a command that does %s ends with %d", async (code, wanted, sentences) => {
  // It would pass on the signals of the test's process for ever.
  const listening = vi.spyOn(process, "on").mockReturnThis();
  const telling = vi.spyOn(console, "error").mockReturnValue();
  onTestFinished(() => [listening, telling].forEach((spy) => spy.mockRestore()));
  expect(await runCommand("-e", [code])).toBe(wanted);
  expect(telling.mock.calls.flat()).toEqual(sentences);
});
