/** The scene of a joined cluster. With SHOTS=FOLDER it also saves the whole window at each of its moments there. */
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { joinInWindow, startByHand } from "../../renderer/joined/by-hand.ts";
import { showDetail } from "../../renderer/shell/ways.ts";
import { writeOf } from "../../renderer/timeline/story/by-hand.ts";
import type { Scene } from "./scenes.ts";

/** A node keeps its trace for 30 s after a break, and only a longer one leaves a gap. */
const outageMs = 32_000;

export const joined: Scene = {
  pictures: ["join"],
  size: [1440, 900],
  async play({ page, take }) {
    const shoot = async (name: string) => {
      await page.evaluate("window.__lightcone.idle()");
      if (process.env.SHOTS !== undefined)
        await page.screenshot({ path: join(process.env.SHOTS, `${name}.png`) });
    };
    const noMessages = async () => {
      await page.getByRole("button", { name: "Close", exact: true }).first().waitFor({ state: "detached" });
    };
    const outside = await startByHand();
    const { nodes, gate } = outside;
    const write = async (value: string) => {
      await nodes[0].put("cart", value, undefined, "?w=3");
      await writeOf(page, value).waitFor();
    };
    try {
      await joinInWindow(page, nodes[0].address);
      await noMessages();
      await shoot("join-first");
      await write("bread");
      await page
        .getByRole("region", { name: "Lab controls" })
        .getByRole("button", { name: "Partition" })
        .hover();
      await page.getByRole("tooltip").waitFor({ state: "attached" });
      await shoot("join-control");
      await page.keyboard.press("Escape");
      gate.shut();
      await page.getByText("The lab cannot reach node-2.").waitFor();
      await write("milk");
      await shoot("join-lost");
      await setTimeout(outageMs);
      gate.open();
      await page
        .getByText(/^not recorded for/)
        .first()
        .waitFor();
      await page
        .getByText(/^not recorded/)
        .first()
        .click();
      await page.mouse.move(0, 0);
      await noMessages();
      await shoot("join-gap");
      await take("join", page.locator('[data-part="timeline"]'));
      await showDetail(page, "messages");
      await shoot("join-messages");
    } finally {
      await outside.end();
    }
  },
};
