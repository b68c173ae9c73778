/** A history file that is dropped on the real window. */
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { useRealWindow } from "../shell/real-window.ts";
import { SketchPlace } from "../sketch/place.ts";
import { dropFile } from "../transfer/ways.ts";

const real = useRealWindow(1, { hasLessons: false });

/** Snapshot isolation allows this, and serializability does not. */
const writeSkew = `{:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :invoke, :f :txn, :value [[:r :y nil] [:w :x 2]]}
{:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:w :y 1]]}
{:process 1, :type :ok, :f :txn, :value [[:r :y nil] [:w :x 2]]}
{:process 2, :type :invoke, :f :txn, :value [[:r :x nil] [:r :y nil]]}
{:process 2, :type :ok, :f :txn, :value [[:r :x 2] [:r :y 1]]}`;

const readOfSeven = `0 :invoke :read nil
0 :ok :read 7
0 :invoke :write 1
0 :ok :write 1
0 :invoke :read nil
0 :ok :read 1`;

it("is checked against a guessed model, again as the user says, and saved as a page", async () => {
  const { page } = real;
  const place = real.panel("report");
  const verdict = (word: string) => place.locator("header").getByText(word, { exact: true }).waitFor();
  const model = place.getByLabel("Model", { exact: true });
  const guessed = place.getByText("The model was guessed from the operations.");

  await dropFile(page, "skew (1).edn.gz", gzipSync(writeSkew));
  await verdict("Invalid");
  await place.getByRole("region", { name: "Proof" }).getByRole("figure").waitFor();
  await guessed.waitFor();
  expect(await model.inputValue()).toBe("txn-rw-register");
  await place.getByLabel("Consistency model").selectOption("snapshot-isolation");
  await verdict("Valid");
  const [download] = await Promise.all([
    page.waitForEvent("download"),
    real.button("Save as a page").click(),
  ]);
  expect(download.suggestedFilename()).toBe("skew (1)-report.html");
  const saved = readFileSync(await download.path(), "utf8");
  expect(saved).toContain("The model txn-rw-register was guessed");
  expect(saved).toMatch(
    /check \S+skew \(1\)\.edn\.gz\S+ --model txn-rw-register --consistency-models snapshot-isolation/,
  );

  await model.selectOption("queue");
  await place
    .getByRole("alert")
    .getByText(/^skew \(1\)\.edn\.gz: .*"queue"/)
    .waitFor();
  expect([await guessed.count(), await real.button("Save as a page").isEnabled()]).toEqual([0, false]);

  // Sketch takes other files with this ending for its own.
  await real.goTo("Sketch");
  await new SketchPlace(real).drop("history.txt", Buffer.from(readOfSeven));
  await verdict("Invalid");
  await place.getByLabel("Initial value").fill("7");
  await page.keyboard.press("Enter");
  await verdict("Valid");

  // Its check takes seconds.
  const long = Buffer.from(`${readOfSeven}\n`.repeat(100_000));
  await dropFile(page, "long.txt.gz", gzipSync(long));
  await page.getByRole("region", { name: "Checking long.txt.gz" }).getByRole("button").click();
  await place.getByText("The check of long.txt.gz was cancelled").waitFor();

  await place.getByRole("button", { name: "Close" }).click();
  await real.panel("sketch").waitFor();
  expect(await page.getByRole("navigation", { name: "Places" }).getByText("Report").count()).toBe(0);
  expect(real.complaints).toEqual([]);
});
