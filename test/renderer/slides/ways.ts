/** The ways through a deck, as a person takes them. */
import type { Locator, Page } from "playwright-core";
import type { Slide } from "../../../shared/pictures/slides/types.ts";
import { command } from "../shell/ways.ts";

/** The slide on the stage, once it has its whole picture: any, or the one with this index or of this kind. */
export function slideIn(page: Page, which?: number | Slide["kind"]): Locator {
  const named =
    which === undefined ? "" : `[data-${typeof which === "number" ? "slide" : "kind"}="${which}"]`;
  return page.locator(`[data-part="stage"][aria-busy="false"] [data-slide]${named}`);
}

/** Plays a lesson from the palette, and waits for its first slide. */
export async function playLesson(
  page: Page,
  lesson: { readonly lesson?: number | null | undefined; readonly name: string },
) {
  await command(page, `Lesson ${lesson.lesson}: ${lesson.name}`);
  await slideIn(page, 0).waitFor();
}

/** Presses the clicker. Resolves to false behind the last slide. */
export async function nextSlide(page: Page): Promise<boolean> {
  const index = Number(await slideIn(page).getAttribute("data-slide"));
  await page.keyboard.press("PageDown");
  const end = page.getByRole("region", { name: "The end" });
  await slideIn(page, index + 1)
    .or(end)
    .waitFor();
  return (await end.count()) === 0;
}

export async function goOnTo(page: Page, kind: Slide["kind"]): Promise<void> {
  while ((await slideIn(page).getAttribute("data-kind")) !== kind)
    if (!(await nextSlide(page))) throw new Error(`There is no slide of the kind "${kind}" further on.`);
}
