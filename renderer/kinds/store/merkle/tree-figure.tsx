/** Both trees as one tree of boxes: equal subtrees grey, the differing path red, and the values at its end. */
import type { Level, TreeNode } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { TimeMs } from "../../../../shared/ids.ts";
import { useLab } from "../../../base/store.ts";
import { cx } from "../../../base/ui/cx.ts";
import { useSize } from "../../../base/ui/use-size.ts";
import { describeTreeNode } from "./describe.ts";
import { type Layout, layoutOf, type Row, type TreeBox } from "./layout.ts";
import { describeLevel, type Scene } from "./scene.ts";
import { hasEqualVersions } from "./key-verdict.ts";
import { KeyValues, useCompared } from "./key-values.tsx";
import styles from "./tree.module.css";
import { toldApart } from "./value-box.ts";

export function TreeFigure(props: {
  readonly scene: Scene;
  readonly focus: Focus;
  readonly now: TimeMs;
  readonly isLarge: boolean;
}) {
  const { scene, focus, isLarge } = props;
  const eventLog = useLab((state) => state.eventLog);
  const states = useCompared(focus, props.now);
  const found = states && toldApart(eventLog, states);
  const isHidden = found !== null && scene.values === "differs" && hasEqualVersions(found);
  const compared = isHidden ? { ...found, key: `${found.key}: contexts or records differ` } : found;
  const [element, size] = useSize<HTMLDivElement>();
  const layout = size && layoutOf(scene, compared, size, isLarge);
  const captions = scene.levels.map((level) => describeLevel(level, scene.isPast));
  const name = focus.diff.pair.join(" and ");
  const label = `Merkle trees of ${name}: ${captions.filter(Boolean).join("; ") || "not compared yet"}`;
  return (
    <div ref={element} className={cx(styles["figure"], scene.isPast && styles["past"])}>
      {size !== null && layout !== null && (
        <div className={styles["drawing"]} style={{ fontSize: layout.em }}>
          {/* oxlint-disable-next-line jsx-a11y/prefer-tag-over-role */}
          <svg role="img" aria-label={label} width={size.width} height={size.height}>
            {layout.rows.slice(1).map((row, above) => (
              <Edges key={`${above} ${row.level.kind}`} row={row} above={layout.rows[above]!} />
            ))}
            {layout.values !== null && scene.values !== null && (
              <path
                className={cx(styles["way"], styles[stemVerdicts[scene.values]])}
                d={`M${layout.middle} ${layout.rows.at(-1)!.y}V${layout.values.place.y}`}
              />
            )}
            {layout.rows.map(({ level, y, boxes }, depth) => (
              <g key={`${depth} ${level.kind}`}>
                {layout.margin > 0 && (
                  <text className={styles["level"]} y={y}>
                    {captions[depth]}
                  </text>
                )}
                {boxes.map((box) => (
                  <HashBox key={box.treeNodes[0]!.name} level={level} box={box} />
                ))}
              </g>
            ))}
          </svg>
          {layout.values !== null && scene.values !== null && (
            <ValuesBox {...layout.values} relation={scene.values} />
          )}
        </div>
      )}
    </div>
  );
}

const stemVerdicts: Readonly<Record<NonNullable<Scene["values"]>, TreeNode["verdict"]>> = {
  equal: "equal",
  unknown: "unknown",
  open: "open",
  differs: "differs",
  travels: "differs",
  repaired: "differs",
};

function ValuesBox(
  props: NonNullable<Layout["values"]> & { readonly relation: NonNullable<Scene["values"]> },
) {
  const { box, relation } = props;
  const { x, y, width, height } = props.place;
  return (
    <div
      className={cx(styles["box"], styles[stemVerdicts[relation]], styles[box.form])}
      style={{ left: x - width / 2, top: y - height / 2, width, height }}
    >
      {relation === "repaired" && <small className={styles["before"]}>before the repair</small>}
      <KeyValues box={box} relation={relation} />
    </div>
  );
}

/** A repaired box is drawn like one that differs, in another colour. */
function classesOf({ treeNodes, verdict }: TreeBox): (string | undefined)[] {
  const alike = treeNodes.filter((each) => each.verdict === verdict);
  const tone = alike.every((each) => each.tone === alike[0]!.tone) ? alike[0]!.tone : undefined;
  return [
    styles[tone === undefined ? verdict : "differs"],
    tone && styles[tone === "repaired" ? "past" : tone],
  ];
}

function Edges({ row, above }: { readonly row: Row; readonly above: Row }) {
  const parent = above.boxes.find(({ isOnPath }) => isOnPath);
  if (parent === undefined) return null;
  return row.boxes.map((box) => (
    <path
      key={`${box.treeNodes[0]!.name} ${box.verdict}`}
      className={cx(styles[box.isOnPath ? "way" : "edge"], ...classesOf(box))}
      pathLength={box.isOnPath ? 1 : undefined}
      d={`M${parent.x} ${parent.y + box.height / 2}L${box.x} ${box.y - box.height / 2}`}
    />
  ));
}

function HashBox({ level, box }: { readonly level: Level; readonly box: TreeBox }) {
  const { x, y, width, height, treeNodes, verdict } = box;
  const isEmpty = !box.isOnPath && verdict === "equal" && treeNodes.every((treeNode) => treeNode.isEmpty);
  return (
    <g className={cx(styles["treeNode"], ...classesOf(box), isEmpty && styles["empty"])}>
      <title>{treeNodes.map((treeNode) => describeTreeNode(level, treeNode)).join("\n")}</title>
      <rect
        className={cx(treeNodes.some((each) => "carriedFrom" in each) && styles["carried"])}
        x={x - width / 2}
        y={y - height / 2}
        width={width}
        height={height}
        rx={height / 5}
      />
      <text className={cx(box.isHash && styles["hash"])} x={x} y={y}>
        {box.text}
      </text>
    </g>
  );
}
