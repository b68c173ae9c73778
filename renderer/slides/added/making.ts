/** Makes slides in the background, with a sign of work that the export dialog shows too. */
import { messageOf } from "../../../shared/text/phrases.ts";
import { showToast } from "../../base/toasts.ts";
import { afterSign, type Task, useWorking } from "../../base/working.ts";

const isMaking = (task: Task): task is Task & { readonly title: string } => task.makesSlides === true;

export const useMakingSlides = (): (Task & { readonly title: string }) | undefined =>
  useWorking(({ tasks }) => tasks.find(isMaking));

export async function makeSlides(name: "addSteps" | "addSuggested"): Promise<void> {
  const ending = new AbortController();
  const make = async () => (await import("./suggestions.ts"))[name](ending.signal);
  try {
    await afterSign(make, { title: "Making slides…", makesSlides: true, cancel: () => ending.abort() });
  } catch (error) {
    showToast({ level: "error", text: `The slides could not be made. ${messageOf(error)}` });
  }
}
