/** Predicted fingerprints against those of the built states, along random walks. */
import { expect, it } from "vitest";
import { drawFrom } from "../../../../../shared/draw.ts";
import { algorithm } from "../../../../../shared/kinds/algorithm/define.ts";
import { Fingerprints } from "../../../../../shared/kinds/algorithm/explore/fingerprints.ts";
import type { Point } from "../../../../../shared/kinds/algorithm/explore/point.ts";
import { Symmetry } from "../../../../../shared/kinds/algorithm/explore/symmetry.ts";
import type { Variant } from "../../../../../shared/kinds/algorithm/scenario/default.ts";
import { leastDetail, Model } from "../../../../../shared/kinds/algorithm/search/model.ts";
import type { LoadedAlgorithm } from "../../../../../shared/kinds/algorithm/types.ts";
import { algorithmNamed, rulesFor } from "../../../../published/published.ts";
import { loaded } from "../play.ts";

/** It sends several messages on one link at once, equal ones, and some to itself. */
const chatter = loaded(
  algorithm<{ SAY: { left: number } }>()({
    nodes: ["A", "B"],
    state: () => ({ heard: 0 }),
    actions: { begin: ({ send, all }) => send(all, "SAY", { left: 3 }) },
    on: {
      SAY({ state, send, all }, { left }) {
        state.heard = left;
        for (let count = 0; count < left; count++) send(all, "SAY", { left: count });
      },
    },
  }),
);

it.each<[string, LoadedAlgorithm, Variant]>([
  ["ordered links", chatter, { links: "fifo", crashes: 1 }],
  ["unordered links", chatter, { links: "unordered", crashes: 1 }],
  ["timers", algorithmNamed("ricart-agrawala"), {}],
  ["traitors", algorithmNamed("byzantine-generals"), { maxDelay: null }],
])("a predicted fingerprint is that of the successor, with %s", (_, played, variant) => {
  const rules = rulesFor(played, variant);
  const model = new Model(rules, leastDetail(rules));
  const prints = new Fingerprints(model, new Symmetry(model, null, false));
  const draw = drawFrom(1);
  let predictions = 0;
  for (let walk = 0; walk < 50; walk++) {
    let point: Point = { state: model.first, timeouts: 0, crashes: 0, asleep: 0, mover: 0 };
    for (let depth = 0; depth < 20; depth++) {
      const { state } = point;
      const inputs = [...model.deliveries(state), ...model.timers(state), ...model.actions(state)];
      prints.takeParent(point);
      for (const input of inputs) {
        const next = model.next(state, input);
        const timeouts = Number(input.kind === "timer");
        if (!prints.predict(point, input, next.last!, timeouts, Infinity)) continue;
        const predicted = [prints.low, prints.high];
        prints.take({ ...point, state: next, timeouts });
        expect(predicted).toEqual([prints.low, prints.high]);
        predictions += 1;
      }
      const steps = [...inputs, ...model.kills(state), ...model.restarts(state), ...model.betrayals(state)];
      if (steps.length === 0) break;
      point = { ...point, state: model.next(state, draw.one(steps)) };
    }
  }
  expect(predictions).toBeGreaterThan(100);
});
