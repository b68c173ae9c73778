/** The order in which the lessons that come with Lightcone are offered: in chapters, and in paths of one lecture each. */
import type { ScenarioInfo } from "../../shared/contract/studio.ts";

interface Part {
  readonly title: string;
  readonly numbers: readonly number[];
}

export const chapters: readonly Part[] = [
  { title: "Order and clocks", numbers: [1, 2, 3, 4, 52, 5, 33] },
  { title: "Conflicts", numbers: [6, 7, 8, 14, 19] },
  { title: "Quorums", numbers: [9, 10, 12, 34, 26] },
  { title: "Placement and repair", numbers: [16, 11, 13, 15] },
  { title: "Failure detection and gossip", numbers: [17, 20] },
  { title: "Crashes and disks", numbers: [18, 21, 22, 23] },
  { title: "Consensus with Raft", numbers: [48, 49, 24, 25, 27, 28, 29, 30, 31, 32] },
  { title: "Two-phase commit", numbers: [51, 35] },
  { title: "Paxos", numbers: [50, 36, 37] },
  { title: "Snapshots and mutual exclusion", numbers: [38, 39] },
  { title: "Failover and broadcast", numbers: [40, 41, 42] },
  { title: "The limits of agreement", numbers: [43, 44] },
  { title: "Real servers, recorded", numbers: [45, 46, 47] },
];

export const paths: readonly (Part & { readonly about: string })[] = [
  {
    title: "Causality",
    about: "What “before” means without a common clock.",
    numbers: [1, 3, 4, 52, 2, 5, 33],
  },
  {
    title: "Replication",
    about: "What replicas guarantee, and how they converge.",
    numbers: [10, 9, 12, 11, 13, 6, 7],
  },
  {
    title: "Failures",
    about: "How a cluster continues when a node stops responding.",
    numbers: [17, 40, 41, 42, 19, 18],
  },
  {
    title: "Consensus",
    about: "How Raft works, and why it has its rules.",
    numbers: [48, 49, 26, 27, 28, 29, 32],
  },
  {
    title: "Commit and Paxos",
    about: "How each protocol decides, and what blocks it.",
    numbers: [51, 35, 50, 36, 37],
  },
  {
    title: "Classic algorithms",
    about: "What each one assumes, and why.",
    numbers: [38, 39, 40, 43, 44],
  },
];

/** Somebody's own file may have the number of a lesson, but its name does not begin with it. */
const hasNumber = ({ id, lesson, hasSlides }: ScenarioInfo, number: number): boolean =>
  hasSlides && lesson === number && id.startsWith(`${String(number).padStart(2, "0")}-`);

export const lessonsOf = ({ numbers }: Part, all: readonly ScenarioInfo[]): ScenarioInfo[] =>
  numbers.flatMap((number) => all.find((scenario) => hasNumber(scenario, number)) ?? []);

export interface Chapter {
  readonly title: string;
  readonly lessons: readonly ScenarioInfo[];
}

/** The chapters with the lessons in which every typed word occurs. Lessons of one's own come first. */
export function chaptersWith(all: readonly ScenarioInfo[], typed: string): Chapter[] {
  const known = chapters.map((chapter) => ({ title: chapter.title, lessons: lessonsOf(chapter, all) }));
  const own = all.filter((each) => each.hasSlides && !known.some(({ lessons }) => lessons.includes(each)));
  const words = typed.toLowerCase().split(/\s+/).filter(Boolean);
  const fits = (scenario: ScenarioInfo, chapter: string) => {
    const { lesson, name, aliases = [], summary, setting, predict, about } = scenario;
    const text = [chapter, name, ...aliases, summary, setting, predict, about].join(" ").toLowerCase();
    return words.every((word) => word === String(lesson) || (/\D/.test(word) ? text : name).includes(word));
  };
  return [{ title: "Your own lessons", lessons: own }, ...known]
    .map(({ title, lessons }) => ({ title, lessons: lessons.filter((lesson) => fits(lesson, title)) }))
    .filter(({ lessons }) => lessons.length > 0);
}
