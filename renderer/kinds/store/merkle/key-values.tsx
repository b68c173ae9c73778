/** The key at the end of the way, with the values of both nodes and the direction of the repair. */
import { MoveHorizontal, MoveLeft, MoveRight } from "lucide-react";
import { useMemo } from "react";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import { dotsOf, ledgerOf } from "../../../../shared/kinds/store/trace/divergence/ledger.ts";
import type { Key, NodeId, TimeMs } from "../../../../shared/ids.ts";
import { valueLabel } from "../../../../shared/pictures/story/labels.ts";
import { type ValueTone, valueTones } from "../../../../shared/pictures/story/tones.ts";
import { dottedCopiesAt } from "../../../../shared/kinds/store/trace/copies.ts";
import { isJoined } from "../../../../shared/trace/cluster.ts";
import { lowerBound } from "../../../../shared/trace/history.ts";
import { eventsOfKey, holdingsOf } from "../../../../shared/trace/subjects.ts";
import { contentOf, type KeyCopies } from "../../../../shared/trace/versions.ts";
import { colourOf } from "../../../base/colours.ts";
import { shortName } from "../../../base/nodes.ts";
import { useLab } from "../../../base/store.ts";
import { Aloud } from "../../../base/ui/aloud.tsx";
import { cx } from "../../../base/ui/cx.ts";
import { useKeyPast } from "../../../base/use-key-past.ts";
import { signs } from "./describe.ts";
import type { Scene } from "./scene.ts";
import styles from "./tree.module.css";

interface Value {
  readonly id: string;
  readonly text: string;
  readonly tone: ValueTone;
}

/** More siblings than this are counted. */
const listedMax = 2;

const spoken = { equal: "equals", differs: "differs from", open: "against", unknown: "against" } as const;

export function KeyValues(props: {
  readonly focus: Focus;
  readonly keyName: Key;
  readonly relation: NonNullable<Scene["values"]>;
  readonly now: TimeMs;
  readonly isLarge: boolean;
}) {
  const { focus, keyName, relation, now, isLarge } = props;
  const { pair } = focus.diff;
  const history = useLab((state) => state.history);
  const { isKnown } = useKeyPast([keyName]);
  const copies = useCopies(keyName, now);
  const then = useCopies(keyName, focus.at, focus.at === now ? copies : undefined);
  const [left = null, right = null] = pair.map((node) => {
    const held = ledgerOf(history).heldAt(keyName, node, focus.at);
    const traced = then.copies.find((copy) => copy.node === node)?.versions.map(({ dot }) => dot);
    if (held !== null) return dotsOf(held);
    // In a joined cluster, the last recorded copy may have changed in a gap.
    return isKnown && !isJoined(history) ? (traced ?? null) : null;
  });
  const isRepair = relation === "travels" || relation === "repaired";
  const gives = (own: readonly string[] | null, other: readonly string[] | null) =>
    own?.some((dot) => then.newest.includes(dot) && other?.includes(dot) !== true) === true;
  const [toRight, toLeft] = [gives(left, right), gives(right, left)];
  const Arrow = toRight === toLeft ? MoveHorizontal : toRight ? MoveRight : MoveLeft;
  const side = (node: NodeId, dots: readonly string[] | null, isReplaced: boolean) => (
    <Side
      node={isLarge ? node : shortName(node)}
      values={valuesOf(dots, copies)}
      isReplaced={relation === "repaired" && isReplaced}
    />
  );
  return (
    <>
      <b className={styles["key"]} title={keyName}>
        {keyName}
      </b>
      {side(pair[0], left, toLeft && !toRight && left?.some((dot) => then.newest.includes(dot)) === false)}
      {isRepair ? (
        <span
          className={cx(
            styles["arrow"],
            relation === "travels" && styles[toLeft ? "leftwards" : "rightwards"],
          )}
        >
          <Arrow aria-hidden />
          <Aloud>{toRight === toLeft ? "is merged with" : toRight ? "repairs" : "is repaired by"}</Aloud>
        </span>
      ) : (
        <span className={styles["relation"]}>
          <span aria-hidden>{signs[relation]}</span>
          <Aloud>{spoken[relation]}</Aloud>
        </span>
      )}
      {side(pair[1], right, toRight && !toLeft && right?.some((dot) => then.newest.includes(dot)) === false)}
    </>
  );
}

/** The story of a key is folded again only when it has gone on. */
function useCopies(key: Key, at: TimeMs, known?: KeyCopies): KeyCopies {
  const history = useLab((state) => state.history);
  const counts = [eventsOfKey(history, key), holdingsOf(history)]
    .map((events) => lowerBound(events, (event) => event.at <= at))
    .join();
  // oxlint-disable-next-line react/exhaustive-deps
  return useMemo(() => known ?? dottedCopiesAt(history, key, at), [history, key, counts, known]);
}

const plain = (text: string): Value[] => [{ id: "", text, tone: "value-old" }];

function valuesOf(dots: readonly string[] | null, copies: KeyCopies): Value[] {
  if (dots === null) return plain("not known");
  if (dots.length === 0) return plain("nothing");
  if (dots.length > listedMax) return plain(`${dots.length} values`);
  const toneOf = valueTones(copies);
  const timeOf = (dot: string) => copies.writes.get(dot)?.at ?? 0;
  return dots
    .toSorted((a, b) => timeOf(a) - timeOf(b))
    .map((dot) => {
      const write = contentOf(copies, dot);
      return {
        id: dot,
        text: write?.op === "delete" ? "deleted" : valueLabel(write?.value ?? dot, Infinity),
        tone: toneOf(dot),
      };
    });
}

function Side(props: {
  readonly node: string;
  readonly values: readonly Value[];
  readonly isReplaced: boolean;
}) {
  const { node, values, isReplaced } = props;
  return (
    <span className={styles["side"]}>
      {values.map(({ id, text, tone }, index) => {
        const { strong, soft } = colourOf(tone);
        return (
          <span key={id} className={styles["value"]} style={{ color: strong, background: soft }} title={text}>
            {index === 0 ? `${node}: ` : <Aloud>and&nbsp;</Aloud>}
            {isReplaced && id !== "" ? <s>{text}</s> : text}
          </span>
        );
      })}
    </span>
  );
}
