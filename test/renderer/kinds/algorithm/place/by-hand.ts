/** Step by hand in a real window, for its tests and for the picture of the manual. */
import type { Page } from "playwright-core";
import { command } from "../../../shell/ways.ts";

const round = (node: string, value: string) => [
  `Propose "${value}" at ${node}`,
  `Deliver PREPARE ${node} → B`,
  `Deliver PROMISE B → ${node}`,
  `Deliver ACCEPT ${node} → B`,
  `Deliver ACCEPTED B → ${node}`,
];

/** The clicks of the manual, which break Paxos without a disk. */
export const forgetfulAcceptor = [...round("A", "milk"), "Kill B", "Restart B", ...round("C", "eggs")];

const idle = (page: Page) => page.evaluate("window.__lightcone.idle()");

/** Clicks these buttons, each when the one before has had its effect. */
export async function click(page: Page, ...names: readonly string[]): Promise<void> {
  for (const name of names) {
    await page.getByRole("button", { name, exact: true }).click();
    await idle(page);
  }
}

export async function beginByHand(page: Page): Promise<void> {
  await page.getByRole("radio", { name: "Step by hand" }).click();
  await page.getByText("You are the network.").waitFor();
  await idle(page);
}

export async function openByHand(page: Page, title: string): Promise<void> {
  await command(page, `Algorithm: ${title}`);
  await page.getByRole("list", { name: "Assumptions" }).waitFor();
  await beginByHand(page);
}

export async function takeDiskAway(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^Take it away: .*disk/ }).click();
  await idle(page);
}
