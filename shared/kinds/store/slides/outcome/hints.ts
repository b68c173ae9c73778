/** The topics of hints: one for each key and each owner that has missed a write of it. */
import type { Key, NodeId } from "../../../../ids.ts";
import { oncePer } from "../../../../memoise.ts";
import { wholeValues } from "../../../../pictures/slides/what-if/copies.ts";
import {
  inEither,
  type Result,
  type Runs,
  type SettledRun,
  topic,
  type Topic,
} from "../../../../pictures/slides/what-if/topic.ts";
import { listedOr } from "../../../../pictures/slides/what-if/words.ts";
import { isSameJson } from "../../../../text/canonical.ts";
import { naturalOrder } from "../../../../trace/event-log.ts";
import { hintLives } from "../../trace/replicas/hints.ts";
import { keyPast } from "../../trace/replicas/key-history.ts";

interface Hint {
  readonly holder: NodeId;
  /** None for a deletion. */
  readonly values: readonly string[];
  readonly isHandedOff: boolean;
}

function hintTopic(runs: Runs, key: Key, target: NodeId, read: (run: SettledRun) => Result<Hint[]>): Topic {
  const content = ({ values }: Hint): string => listedOr(values.map(runs.quoted), "a deletion");
  const ending = ({ isHandedOff }: Hint): string =>
    isHandedOff ? "and hands it off" : "but does not hand it off";
  const each = (hints: readonly Hint[]): string =>
    hints.map((hint) => `${hint.holder} keeps ${content(hint)}, ${ending(hint)}`).join("; ");
  const subject = `hint of ${runs.short(key)} for ${target}`;
  return topic<Hint[]>({
    about: { kind: "hint", key, nodes: [target] },
    name: `the ${subject}`,
    read,
    cell: (hints) => each(hints) || "not kept",
    sentence([first, ...others]) {
      if (first === undefined) return `No node keeps a ${subject}`;
      if (others.length > 0)
        return `The hints of ${runs.short(key)} for ${target}: ${each([first, ...others])}`;
      return `${first.holder} keeps ${content(first)} as a ${subject}, ${ending(first)}`;
    },
    instead(hints, now) {
      const [first] = hints;
      if (first === undefined) return "no node keeps one";
      const { isHandedOff } = first;
      if (!isSameJson(hints, [{ ...now[0], isHandedOff }]) || now.length > 1) return each(hints);
      return isHandedOff ? "it does" : "it does not";
    },
  });
}

export function hintTopics(runs: Runs, key: Key): Topic[] {
  const pastIn = oncePer(({ eventLog }: SettledRun) => keyPast(eventLog, key));
  const livesIn = oncePer((run: SettledRun) =>
    hintLives(run.eventLog, key, pastIn(run)).sort((a, b) => naturalOrder(a.holder, b.holder)),
  );
  return inEither(runs, (run) => livesIn(run).map(({ target }) => target)).map((target) =>
    hintTopic(runs, key, target, (run) => {
      const lives = livesIn(run).filter((life) => life.target === target);
      return {
        value: lives.map(({ holder, dots, handoff }) => ({
          holder,
          values: wholeValues(run, pastIn(run), dots),
          isHandedOff: handoff !== undefined,
        })),
        events: lives.flatMap(({ kept, handoff }) => [...kept, handoff]),
      };
    }),
  );
}
