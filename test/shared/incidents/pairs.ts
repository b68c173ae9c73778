/** Plays one incident after another, and judges what is said about the later one. */
import { judgeCauses, type Judgement } from "./causes.ts";
import { type Incident, incidents } from "./incidents.ts";
import { play, type PlayedIncident } from "./play.ts";
import { wordsOf } from "./words.ts";

export type Pair = readonly [earlier: Incident, later: Incident];

const isPlayable = (pair: Pair): boolean =>
  !(pair.some(({ needs }) => needs === "raft") && pair.some(({ endsRaft }) => endsRaft));

/** All pairs, in rounds. Each round has every incident once as the earlier and once as the later one. */
export const pairs: readonly Pair[] = incidents
  .slice(1)
  .flatMap((_, distance) =>
    incidents.map((later, place): Pair => [incidents[(place + distance + 1) % incidents.length]!, later]),
  )
  .filter(isPlayable);

const settingOf = ({ members, cast }: PlayedIncident): string =>
  JSON.stringify([members, cast.newcomer, cast.leader, cast.follower]);

export interface PairJudgement extends Judgement {
  /** Whether members and leader were those of the later incident alone, so that the words were compared. */
  readonly isCompared: boolean;
}

export async function judgePair([earlier, later]: Pair): Promise<PairJudgement> {
  const together = await play([earlier, later]);
  const alone = await play([later], { clusterOf: [earlier] });
  const { findings, blames } = await judgeCauses(together);
  const isCompared = settingOf(together.incidents[1]!) === settingOf(alone.incidents[0]!);
  if (!isCompared) return { findings, blames, isCompared };
  const expected = wordsOf(alone.events, alone.incidents[0]!);
  const words = wordsOf(together.events, together.incidents[1]!);
  const differences = [
    ...expected.filter((line) => !words.includes(line)).map((line) => `only alone: ${line}`),
    ...words.filter((line) => !expected.includes(line)).map((line) => `only in the pair: ${line}`),
  ];
  return { findings: [...findings, ...differences], blames, isCompared };
}
