/** Draws the roles of Raft on the lanes of a story. */
import type { RoleBand } from "../types.ts";
import { either, type Places } from "./labels.ts";
import type { Sheet } from "./sheet.ts";

/** A role is a strip under the lane, so that it leaves room for the values. */
export function drawRole(sheet: Sheet, role: RoleBand): void {
  const { em, half } = sheet;
  const [row, span] = [sheet.rows.rowOf.get(role.node), sheet.spanOf(role)];
  const isOnSlide = sheet.frame.slide !== undefined;
  if (row === undefined || span === null || (isOnSlide && isWon(sheet, role))) return;
  const y = row.y + half + em * 0.2;
  sheet.layers.bands.push({
    kind: "path",
    points: span.map((x) => [x, y]),
    stroke: "consensus",
    width: role.isLeader ? em * (isOnSlide ? 0.18 : 0.28) : sheet.thin,
    ...(!role.isLeader && { dash: [em * 0.3, em * 0.3] }),
  });
  const along =
    (top: (height: number) => number): Places =>
    (width, height) =>
      (isOnSlide ? Array.from({ length: 30 }, (_, step) => step / 2) : [0, 1, 2, 3, 4, 6, 8])
        .map((step) => [span[0] + em * 0.6 + step * em * 2, top(height)] as const)
        .filter(([x], index) => index === 0 || x + width < span[1]);
  const below = along(() => y + em * 0.25);
  // On a slide the words stand in the band of the lane, so that it is clear whose role they are.
  const isInBand = isOnSlide && isOverValues(sheet, role);
  const within = along((height) => row.y - height / 2);
  sheet.labels.push({
    lines: [
      {
        text: role.text,
        fill: "consensus",
        font: sheet.font(isOnSlide ? 1.05 : 0.95, role.isLeader ? 650 : 450),
      },
    ],
    importance: role.isLeader ? 72 : 20,
    places: isInBand ? either(within, below) : below,
    ...(isInBand && { halo: null }),
  });
}

/** A slide leaves out a candidacy that ended in a win: the leader's strip says enough. */
const isWon = ({ story }: Sheet, { node, isLeader, to }: RoleBand): boolean =>
  !isLeader && story.roles.some((next) => next.node === node && next.isLeader && next.from === to);

const isOverValues = ({ story }: Sheet, { node, from }: RoleBand): boolean =>
  story.bands.some((band) => band.node === node && band.from <= from && from < (band.to ?? Infinity));
