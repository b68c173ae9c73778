/** Both trees as one tree of boxes: equal subtrees grey, the differing path red, and the values at its end. */
import type { Level, TreeNode } from "../../../../shared/kinds/store/trace/divergence/levels.ts";
import type { Focus } from "../../../../shared/kinds/store/trace/divergence/focus.ts";
import type { TimeMs } from "../../../../shared/ids.ts";
import { cx } from "../../../base/ui/cx.ts";
import { useSize } from "../../../base/ui/use-size.ts";
import { groupedCount } from "../../../base/format.ts";
import { type Layout, layoutOf, type Row, type TreeBox } from "./layout.ts";
import { describeLevel, type Scene } from "./scene.ts";
import { KeyValues, useCompared } from "./key-values.tsx";
import styles from "./tree.module.css";

export function TreeFigure(props: {
  readonly scene: Scene;
  readonly focus: Focus;
  readonly now: TimeMs;
  readonly isLarge: boolean;
}) {
  const { scene, focus, isLarge } = props;
  const compared = useCompared(focus, props.now);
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

function Edges({ row, above }: { readonly row: Row; readonly above: Row }) {
  const parent = above.boxes.find(({ isOnPath }) => isOnPath);
  if (parent === undefined) return null;
  return row.boxes.map(({ x, y, height, verdict, isOnPath, treeNodes }) => (
    <path
      key={`${treeNodes[0]!.name} ${verdict}`}
      className={cx(styles[isOnPath ? "way" : "edge"], styles[verdict])}
      pathLength={isOnPath ? 1 : undefined}
      d={`M${parent.x} ${parent.y + height / 2}L${x} ${y - height / 2}`}
    />
  ));
}

function HashBox({ level, box }: { readonly level: Level; readonly box: TreeBox }) {
  const { x, y, width, height, treeNodes, verdict } = box;
  const isEmpty = !box.isOnPath && verdict === "equal" && treeNodes.every((treeNode) => treeNode.isEmpty);
  return (
    <g className={cx(styles["treeNode"], styles[verdict], isEmpty && styles["empty"])}>
      <title>{treeNodes.map((treeNode) => describeTreeNode(level, treeNode)).join("\n")}</title>
      <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={height / 5} />
      <text className={cx(box.isHash && styles["hash"])} x={x} y={y}>
        {box.text}
      </text>
    </g>
  );
}

const verdictLabels: Readonly<Record<TreeNode["verdict"], string>> = {
  equal: "equal",
  differs: "differs",
  open: "not compared yet",
  unknown: "not known",
};

function describeTreeNode({ kind }: Level, { name, verdict, isEmpty, differing, hashes }: TreeNode): string {
  const range = `The key range of ${name.replaceAll(",", ", ")}`;
  const what = { root: "The root", ranges: range, branches: `Subtree ${name}`, keys: name }[kind];
  const count = differing > 0 && kind !== "keys" ? ` in ${groupedCount(differing)} of its keys` : "";
  const sent = hashes === undefined ? "" : ` (${hashes.map((hash) => hash || "empty").join(", ")})`;
  return isEmpty && verdict === "equal"
    ? `${what}: empty`
    : `${what}: ${verdictLabels[verdict]}${count}${sent}`;
}
