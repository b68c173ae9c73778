/** Both trees as one drawing: equal branches small and grey, the differing way loud, and the values at its end. */
import type { Level, TreeNode } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { TimeMs } from "../../../../shared/ids.ts";
import { shortName } from "../../../base/nodes.ts";
import { useLab } from "../../../base/store.ts";
import { cx } from "../../../base/ui/cx.ts";
import { useSize } from "../../../base/ui/use-size.ts";
import { groupedCount } from "../../../base/format.ts";
import { signs } from "./describe.ts";
import { layoutOf, type Room, roomIn } from "./layout.ts";
import type { TreeRow } from "../../../../shared/kinds/store/layout/tree.ts";
import { describeLevel, type Scene } from "./scene.ts";
import { KeyValues, useCompared } from "./key-values.tsx";
import styles from "./tree.module.css";

export function TreeFigure(props: {
  readonly scene: Scene;
  readonly focus: Focus;
  readonly now: TimeMs;
  readonly isLarge: boolean;
}) {
  const { focus, isLarge } = props;
  const compared = useCompared(focus, props.now);
  const scene = compared === null ? { ...props.scene, values: null } : props.scene;
  const name = focus.diff.pair.join(" and ");
  const [element, size] = useSize<HTMLDivElement>();
  const isLecture = useLab((state) => state.lecture !== "off");
  const room = size === null ? null : roomIn(size, isLarge, compared);
  const levels = drawnOf(scene);
  const captions = levels.map((level) => describeLevel(level, scene.isPast));
  const label = `Merkle trees of ${name}: ${captions.filter(Boolean).join("; ") || "not compared yet"}`;
  const layout = room === null ? null : layoutOf(levels, room);
  const last = layout?.rows.at(-1);
  const end = scene.values === null ? undefined : last?.xs[levels.at(-1)!.way];
  return (
    <div ref={element} className={cx(styles["figure"], scene.isPast && styles["past"])}>
      {room !== null && layout !== null && (
        <div className={styles["drawing"]} style={{ fontSize: room.em }}>
          {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
          <svg role="img" aria-label={label} width={room.width} height={room.height}>
            {levels.map((level, depth) => (
              <Edges key={`${depth} ${level.kind}`} level={level} row={layout.rows[depth]!} />
            ))}
            {end !== undefined && (
              <path
                className={cx(styles["way"], styles[stemVerdicts[scene.values!]])}
                d={`M${end} ${last!.y}V${layout.box.top}`}
              />
            )}
            {levels.map((level, depth) => (
              <g key={`${depth} ${level.kind}`}>
                {room.margin > 0 && (
                  <LevelName
                    level={level}
                    y={layout.rows[depth]!.y}
                    caption={captions[depth]!}
                    hasHashes={!isLecture && layout.step > 2.4 * room.em}
                  />
                )}
                {room.margin === 0 && level.kind === "ranges" && layout.rows[depth]!.xs[0]! > 5 * room.em && (
                  <text className={styles["range"]} y={layout.rows[depth]!.y}>
                    ring ranges
                  </text>
                )}
                <Marks level={level} row={layout.rows[depth]!} room={room} isPast={scene.isPast} />
              </g>
            ))}
          </svg>
          {scene.values !== null && room.box !== null && (
            <div
              className={cx(styles["box"], styles[stemVerdicts[scene.values]], styles[room.box.form])}
              style={{ ...layout.box, height: room.box.height * room.em }}
            >
              {scene.values === "repaired" && (
                <small
                  className={styles["before"]}
                  data-right={(end ?? 0) < layout.box.left + layout.box.width / 2}
                >
                  before the repair
                </small>
              )}
              <KeyValues box={room.box} relation={scene.values} />
            </div>
          )}
        </div>
      )}
    </div>
  );
}

/** A leaf with a single key leads straight to the box of that key. */
function drawnOf({ levels, values }: Scene): readonly Level[] {
  const { kind, treeNodes } = levels.at(-1)!;
  const isSingle = kind === "keys" && treeNodes.length === 1 && levels.at(-2)?.kind === "branches";
  return isSingle && values !== null ? levels.slice(0, -1) : levels;
}

const stemVerdicts: Readonly<Record<NonNullable<Scene["values"]>, TreeNode["verdict"]>> = {
  equal: "equal",
  unknown: "unknown",
  open: "open",
  differs: "differs",
  travels: "differs",
  repaired: "differs",
};

function Edges({ level: { treeNodes, way }, row }: { readonly level: Level; readonly row: TreeRow }) {
  const { parents, xs, y } = row;
  const [parent] = parents;
  if (parent === undefined) return null;
  const to = (isMeant: (treeNode: TreeNode, index: number) => boolean) =>
    treeNodes
      .map((treeNode, index) => (isMeant(treeNode, index) ? `M${parent.join(" ")}L${xs[index]} ${y}` : ""))
      .join("");
  const verdict = treeNodes[way]?.verdict;
  return (
    <g>
      <path className={styles["edges"]} d={to((treeNode) => treeNode.verdict !== "differs")} />
      <path
        className={styles["others"]}
        d={to((treeNode, index) => treeNode.verdict === "differs" && index !== way)}
      />
      {verdict !== undefined && (
        <path
          key={verdict}
          className={cx(styles["way"], styles[verdict])}
          pathLength={1}
          d={to((_treeNode, index) => index === way)}
        />
      )}
    </g>
  );
}

function LevelName(props: {
  readonly level: Level;
  readonly y: number;
  readonly caption: string;
  readonly hasHashes: boolean;
}) {
  const { level, y, caption, hasHashes } = props;
  const { verdict, hashes } = level.treeNodes[level.way] ?? {};
  const isHighlighted = level.kind === "root" && verdict === "differs";
  return (
    <>
      <text className={cx(styles["level"], isHighlighted && styles["loud"])} y={y}>
        {caption}
      </text>
      {hashes !== undefined && hasHashes && (
        <text className={styles["hashes"]} y={y} dy="1.7em">
          {hashes.map((hash) => hash || "nothing").join(verdict === "equal" ? " = " : " ≠ ")}
        </text>
      )}
    </>
  );
}

function Marks(props: {
  readonly level: Level;
  readonly row: TreeRow;
  readonly room: Room;
  readonly isPast: boolean;
}) {
  const { level, row, room, isPast } = props;
  const { em } = room;
  const { y, pitch } = row;
  const side = Math.min(0.68 * em, 0.66 * pitch);
  return level.treeNodes.map((treeNode, index) => {
    const { name, verdict, isEmpty, differing } = treeNode;
    const x = row.xs[index]!;
    const isOnWay = index === level.way;
    const isRound = level.kind === "root" || verdict === "differs" || (isOnWay && !isEmpty);
    const radius = level.kind === "root" ? 0.8 * em : isOnWay ? 0.52 * em : 0.6 * side;
    const isPale = isEmpty && level.kind !== "root";
    return (
      <g
        key={name}
        className={cx(
          styles["treeNode"],
          styles[verdict],
          isOnWay && styles["onWay"],
          isPale && styles["empty"],
        )}
      >
        <title>{describeTreeNode(level, treeNode)}</title>
        {isRound ? (
          <circle cx={x} cy={y} r={radius} />
        ) : (
          <rect x={x - side / 2} y={y - side / 2} width={side} height={side} rx={side / 5} />
        )}
        {level.kind === "root" && (
          <text className={styles["sign"]} x={x} y={y}>
            {isPast && verdict === "differs" ? "✓" : signs[verdict]}
          </text>
        )}
        {level.kind === "ranges" && room.margin > 0 && pitch > 5.5 * em && name.split(",").length <= 4 && (
          <text className={styles["range"]} x={x + 0.8 * em} y={y}>
            {name.split(",").map(shortName).join(", ")}
          </text>
        )}
        {!isOnWay && differing > 0 && level.kind !== "keys" && pitch > 0.55 * em * `${differing}`.length && (
          <text className={styles["count"]} x={x} y={y + radius + 0.6 * em}>
            {differing}
          </text>
        )}
      </g>
    );
  });
}

const verdictLabels: Readonly<Record<TreeNode["verdict"], string>> = {
  equal: "equal",
  differs: "differs",
  open: "not compared yet",
  unknown: "not known",
};

function describeTreeNode({ kind }: Level, { name, verdict, isEmpty, differing, hashes }: TreeNode): string {
  const owners = `The keys of ${name.replaceAll(",", ", ")}`;
  const what = { root: "The root", ranges: owners, branches: `Branch ${name}`, keys: name }[kind];
  const count = differing > 0 && kind !== "keys" ? ` in ${groupedCount(differing)} of its keys` : "";
  const sent = hashes === undefined ? "" : ` (${hashes.map((hash) => hash || "nothing").join(", ")})`;
  return isEmpty ? `${what}: empty` : `${what}: ${verdictLabels[verdict]}${count}${sent}`;
}
