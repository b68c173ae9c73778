/** The clicks of docs/tutorials/first-demonstration.md, for its test and its picture. */
import type { Page } from "playwright-core";
import { labelOf } from "../timeline/story/by-hand.ts";
import { choice, enterByHand } from "./ways.ts";

/** Goes as far as the question to the class. */
export async function beginFirstDemonstration(page: Page): Promise<void> {
  const form = page.getByRole("dialog");
  const row = (name: RegExp) => page.getByRole("treeitem", { name });
  const open = (name: string) =>
    page.getByLabel("Lab controls").getByRole("button", { name, exact: true }).click();
  const send = async () => {
    await page.keyboard.press("Enter");
    await form.waitFor({ state: "detached" });
  };
  const writeAs = async (client: string, value: string) => {
    await open("Write");
    await form.getByRole("radio", { name: client }).click();
    await form.getByText(`It replaces “bread”, which ${client} has seen.`).waitFor();
    await page.keyboard.type(value);
    await send();
  };

  await open("Write");
  await form.getByLabel("Value", { exact: true }).fill("bread");
  await send();
  await row(/cart = bread.*ok/).waitFor();
  await open("Read");
  await form.getByText("More").click();
  await form.getByRole("button", { name: "Add a client" }).click();
  await form.getByRole("radio", { name: "node-3" }).click();
  await send();
  await row(/client 2 reads cart.*bread/).waitFor();

  await enterByHand(page);
  await writeAs("client 1", "milk");
  await choice(page, "Deliver", "copy node-1 → node-2").click();
  await choice(page, "Deliver", "ack node-2 → node-1").click();
  await row(/cart = milk.*ok/).waitFor();

  await writeAs("client 2", "eggs");
  await labelOf(page, "c").waitFor();
  await row(/client 2 writes cart = eggs, at node-3/).click();
  await page.getByText(/had seen, and replaces\s*bread\s*has not seen\s*milk/).waitFor();
}
