/** Draws the roles of Raft on the lanes of a story. */
import type { RoleBand } from "../types.ts";
import type { Sheet } from "./sheet.ts";

/** A role is a strip under the lane, so that it leaves room for the values. */
export function drawRole(sheet: Sheet, role: RoleBand): void {
  const { em, half } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(role.node), sheet.spanOf(role)];
  if (row === undefined || span === null) return;
  const y = row.y + half + em * 0.2;
  sheet.layers.bands.push({
    kind: "path",
    points: span.map((x) => [x, y]),
    stroke: "consensus",
    width: role.isLeader ? em * 0.28 : sheet.thin,
    ...(!role.isLeader && { dash: [em * 0.3, em * 0.3] }),
  });
  sheet.labels.push({
    lines: [{ text: role.text, fill: "consensus", font: sheet.font(0.95, role.isLeader ? 650 : 450) }],
    importance: role.isLeader ? 72 : 20,
    places: (width) =>
      [0, 1, 2, 3, 4, 6, 8]
        .map((step) => [span[0] + em * 0.6 + step * em * 2, y + em * 0.25] as const)
        .filter(([x], index) => index === 0 || x + width < span[1]),
  });
}
