/** The states of the place Algorithm, for everybody, in every theme, and on screens of every size. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { Axe } from "../../../shell/axe.ts";
import { misfits } from "../../../shell/misfits.ts";
import { useRealWindow } from "../../../shell/real-window.ts";
import { dropFile } from "../../../transfer/ways.ts";
import { AlgorithmPlace } from "./place.ts";
import { backtracking, counter } from "./samples.ts";

const real = useRealWindow();

async function throughTheStates(look: (name: string) => Promise<void>): Promise<void> {
  const place = new AlgorithmPlace(real.page);
  await real.command("Algorithm: Paxos");
  await place.trace();
  await look("a run that holds");
  await place.button("Take it away: A crash loses the disk").click();
  await place.button("Hunt").click();
  await place.sees("Minimised, it has");
  await look("a failure");
  await place.paste(counter("Date.now();"));
  await place.button("Line 9").waitFor();
  await look("a mistake");
  await dropFile(real.page, "counter.ts", Buffer.from(counter()));
  await place.sees("has not been run");
  await look("code from elsewhere");
}

it("has nothing that axe finds", async () => {
  const axe = new Axe(real);
  await throughTheStates((name) => axe.look(name, "main"));
  expect(axe.found.join("\n")).toBe("");
});

it.each([
  [390, 844],
  [1024, 768],
  [1920, 1080],
])("fits a screen of %i × %i", async (width, height) => {
  await real.page.setViewportSize({ width, height });
  await throughTheStates(async (name) => {
    await real.idle();
    // A diagram that is wider than a phone scrolls on purpose.
    const found = (await misfits(real.page)).filter((each) => width > 720 || !each.endsWith("sideways"));
    expect(found, name).toEqual([]);
  });
});

it("names the line of a call that never returns, and goes on", async () => {
  const place = new AlgorithmPlace(real.page);
  await real.command("Algorithm: Paxos");
  await place.trace();
  await place.paste(backtracking);
  await place.button("Line 9").waitFor();
  await place.note().getByText("has not returned").waitFor();
  await place.paste(counter());
  await place.property("all agree").waitFor();
});

it("leads from a lesson to its code, and runs the lesson's scenario with an edit", async () => {
  const { page } = real;
  const place = new AlgorithmPlace(page);
  await real.command("Lesson 39");
  await real.button("Read and edit the code").click();
  await place.sees("The nodes and faults are those of the lesson");
  await place.property("true after every step").waitFor();
  const shipped = readFileSync(
    join(import.meta.dirname, "../../../../../assets/algorithms/ricart-agrawala.ts"),
    "utf8",
  );
  await place.paste(
    shipped.replace("s.deferred.push(from)", 'send(from, "OK", {})').replace("after(50,", "after(500,"),
  );
  await place.property("broken at").waitFor();
  await real.goTo("Lessons");
  await page.getByRole("region", { name: "Algorithms to read and edit" }).waitFor();
  await real.goTo("Algorithm");
  await place.editor().locator(".chosen").first().waitFor();
  expect(real.complaints).toEqual([]);
});
