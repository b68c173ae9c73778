/** A long session from another lab in the real window. */
import Database from "better-sqlite3";
import { expect, it } from "vitest";
import { Sessions } from "../../../../main/sessions/sessions.ts";
import { longSessionBytes } from "../../../../shared/contract/transfer.ts";
import { Traffic } from "../../../bench/long-session.ts";
import { temporaryDir } from "../../../main/lab/temporary.ts";
import { useRealWindow } from "../../shell/real-window.ts";
import { goTo } from "../../shell/ways.ts";

const real = useRealWindow(1, { hasLessons: false });

/** `change` is SQL that is run on the closed file. */
async function importLong(name: string, change: string): Promise<void> {
  const elsewhere = new Sessions(temporaryDir(), "0.0.0");
  const file = elsewhere.begin(name);
  file.append(new Traffic(0, 160).next(500));
  elsewhere.close();
  new Database(file.path)
    .exec(`CREATE TABLE room AS SELECT zeroblob(${longSessionBytes}); DROP TABLE room; ${change}`)
    .close();
  await goTo(real.page, "Recordings");
  const choosing = real.page.waitForEvent("filechooser");
  await real.page.getByRole("button", { name: "Import…" }).click();
  await (await choosing).setFiles(file.path);
}

it("is shown before its check has ended, and then gets the check's note", async () => {
  const textDuringCheck = real.page.evaluate(
    () =>
      new Promise<string>((resolve) =>
        new MutationObserver(() => {
          const text = document.body.textContent;
          if (text.includes("Checking Changed") && text.includes("Back to live")) resolve(text);
        }).observe(document.body, { childList: true, subtree: true }),
      ),
  );
  await importLong("Changed", "UPDATE events SET detail = '{}' WHERE id = 400");
  expect(await textDuringCheck).not.toContain("changed since it was closed");
  await real.page
    .getByText(/changed since it was closed/)
    .first()
    .waitFor();
  expect(await real.page.evaluate("window.__lightcone.events().length")).toBeGreaterThanOrEqual(500);
  expect(real.complaints).toEqual([]);
});

it("is closed and not kept when its check finds damage", async () => {
  await importLong("Damaged", "UPDATE events SET detail = '[]' WHERE id = 400");
  await real.page
    .getByText(/“Damaged” did not pass its check.*row 400 is not an event/)
    .first()
    .waitFor();
  await real.live().waitFor();
  const { sessions } = await real.running.call("session.list", {});
  expect(sessions.map(({ name }) => name)).not.toContain("Damaged");
});
