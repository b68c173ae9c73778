/**
 * The work that the user is waiting for. Every command of the window, and every command to the lab
 * (./session/counted-work.ts), counts as work until it has ended. ./ui/work-sign.tsx shows it.
 */
import { create } from "zustand";
import { beforeNextFrame } from "./next-frame.ts";

export interface Task {
  /** For example "Making slides…". Without it, the sign is only a bar. */
  readonly title?: string;
  readonly cancel?: () => void;
  readonly makesSlides?: true;
}

export const useWorking = create<{ readonly tasks: readonly Task[] }>()(() => ({ tasks: [] }));

/** Shows a sign until `work` has ended, and passes its outcome on. */
export async function whileWorking<Result>(work: Promise<Result>, task: Task = {}): Promise<Result> {
  useWorking.setState(({ tasks }) => ({ tasks: [...tasks, task] }));
  try {
    return await work;
  } finally {
    useWorking.setState(({ tasks }) => ({ tasks: tasks.filter((each) => each !== task) }));
  }
}

/** For work that blocks the page's thread: it begins when the sign has been painted. */
export function afterSign<Result>(work: () => Result | Promise<Result>, task?: Task): Promise<Result> {
  const painted = new Promise((resolve) => beforeNextFrame(() => setTimeout(resolve)));
  return whileWorking(painted.then(work), task);
}
