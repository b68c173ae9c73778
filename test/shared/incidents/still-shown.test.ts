import { expect, it } from "vitest";
import type { RecordedEvent } from "../../../shared/events/event.ts";
import { sweepOver } from "../../sweep.ts";
import { incidentOf, incidents } from "./incidents.ts";
import { pairs } from "./pairs.ts";
import { stillShown } from "./still-shown.ts";

/** In these, the views have shown a failed leave, a join that was given up, and a repair before a wipe or a write. */
const telling = [
  ["album", "menu"],
  ["street", "menu"],
  ["basket", "invoice"],
  ["draft", "cart"],
] as const;

/** About one round of pairs. `test:long` plays all. */
const round = pairs.slice(-incidents.length).map(([earlier, later]) => [earlier.key, later.key] as const);

it.each(sweepOver([...telling, ...round]))(
  "nothing of “%s” is still shown during “%s”",
  async (earlier, later) => {
    expect(await stillShown(incidentOf(earlier), incidentOf(later))).toEqual([]);
  },
);

type Hidden = readonly [
  view: string,
  what: string,
  earlier: string,
  isHidden: (event: RecordedEvent) => boolean,
];

const planted: readonly Hidden[] = [
  ["Merkle diff", "a later write", "draft", ({ key }) => key === "menu"],
  ["ring", "the end of a leave", "album", ({ name }) => ["stop", "start", "restart"].includes(name)],
  ["chips", "a heal", "basket", ({ name }) => name === "heal"],
  ["lanes", "a removal", "film", ({ name }) => name === "node-removed"],
];

it.each(sweepOver(planted))(
  "%s: the check fails if the view misses %s",
  async (view, _what, earlier, isHidden) => {
    const findings = await stillShown(incidentOf(earlier), incidentOf("menu"), (event) =>
      isHidden(event) ? { ...event, name: "hidden", detail: {} } : event,
    );
    expect(findings).toContainEqual(expect.stringMatching(`^${view}: `));
  },
);
