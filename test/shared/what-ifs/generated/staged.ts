/** Generated lessons whose steps bring about one mechanism of the store. Random requests alone seldom reach these. */
import type { Draw } from "../../../../shared/draw.ts";

interface Lesson {
  readonly cluster: object;
  readonly steps: readonly object[];
  readonly [field: string]: unknown;
}

const values = ["tea", "milk", "rice", "salt"];
const quiet = { antiEntropyInterval: 0, readRepair: "off", hints: false };

const step = (action: object, after = "40ms"): object => ({ after, caption: "A step.", do: action });
const pause = (after: string): object => step({ note: "Later." }, after);
const some = <Item>(count: number, make: (index: number) => Item): Item[] =>
  Array.from({ length: count }, (_, index) => make(index));

/** `as` tells two requests apart that ask the same. */
const writes = (draw: Draw, count: number, nodes: readonly string[], keys: readonly string[], as = "write") =>
  some(count, (index) => {
    const request = { node: draw.one(nodes), key: draw.one(keys), as: `${as}${index}` };
    return step(draw.chance(0.15) ? { delete: request } : { put: { ...request, value: draw.one(values) } });
  });

function hints(draw: Draw): Lesson {
  const nodes = ["A", "B", "C", "D"].slice(0, draw.between(3, 4));
  const absent = draw.one(nodes);
  const others = nodes.filter((node) => node !== absent);
  return {
    cluster: { nodes, n: 3, r: 2, w: 2, requestTimeout: "300ms", replication: { ...quiet, hints: true } },
    steps: [
      step({ kill: absent }),
      pause("1s"),
      ...writes(draw, draw.between(2, 4), others, ["cart", "seat"]),
      step({ restart: absent }, "400ms"),
      pause("1500ms"),
    ],
  };
}

function repairs(draw: Draw): Lesson {
  const nodes = ["A", "B", "C"];
  const [node, other] = draw.two(nodes);
  const keys = ["cart", "seat", "note"];
  const cut = (blocked: boolean) => step({ link: { from: node, to: other, blocked } });
  const read = (index: number) =>
    step({ get: { node: draw.one(nodes), key: draw.one(keys), as: `read${index}` } });
  return {
    cluster: {
      nodes,
      n: 3,
      r: 3,
      w: 1,
      requestTimeout: "300ms",
      replication: { antiEntropyInterval: 0, hints: false },
    },
    steps: [
      cut(true),
      ...writes(draw, draw.between(3, 4), [node], keys),
      cut(false),
      ...some(2, read),
      step({ compare: { node, with: other } }),
      pause("500ms"),
    ],
  };
}

function handovers(draw: Draw): Lesson {
  const nodes = ["A", "B", "C"];
  const node = draw.one(nodes);
  const change = draw.one([
    [{ add: "D" }],
    [{ remove: node }],
    [{ kill: node }, { wipe: node }, { restart: node }],
  ]);
  return {
    cluster: { nodes, n: 2, r: 1, w: 1, virtualNodes: 4, requestTimeout: "300ms", replication: quiet },
    steps: [
      ...writes(
        draw,
        5,
        nodes,
        some(8, (index) => `key-${index}`),
      ),
      ...change.map((each) => step(each)),
      pause("1s"),
    ],
  };
}

function broadcasts(draw: Draw): Lesson {
  const nodes = ["A", "B", "C"];
  const order = draw.one(["fifo", "causal", "total"]);
  const [from, to] = draw.two(nodes);
  const act = (): object => {
    const [node, other] = draw.two(nodes);
    const text = draw.one(["yes", "no"]);
    const kind = draw.weighted({ broadcast: 5, tell: 1, mint: 1 });
    return {
      [kind]: { broadcast: { node, text, order }, tell: { node, to: other, text }, mint: { node } }[kind],
    };
  };
  return {
    cluster: { nodes, replication: quiet },
    steps: [
      step({ rule: { do: "delay", from, to, by: "80ms" } }),
      ...some(draw.between(4, 6), () => step(act())),
      ...(draw.chance(0.3) ? [step({ kill: to }), step({ restart: to })] : []),
    ],
  };
}

/** A has declared B dead before the first slide. */
const beliefs = (draw: Draw): Lesson => ({
  cluster: { nodes: ["A", "B", "C"], replication: quiet },
  steps: [
    { do: { kill: "B" } },
    {
      when: { event: { node: "A", name: "member", about: "B", status: "dead" } },
      within: "30s",
      do: { note: "B is dead." },
    },
    ...writes(draw, 1, ["A", "C"], ["cart"]),
    ...(draw.chance(0.5) ? [step({ restart: "B" })] : []),
    pause("1s"),
  ],
  label: { killed: { action: "kill", node: "B" } },
  expect: [
    { "same-view": { node: "A", about: "B", statuses: ["suspect", "dead"], after: ["killed", "killed"] } },
  ],
});

function transactions(draw: Draw): Lesson {
  const nodes = ["A", "B", "C"];
  const keys = ["cart", "seat"];
  return {
    cluster: { nodes, requestTimeout: "2s", replication: { consistency: "strong" } },
    steps: some(3, (index) =>
      step({ append: { node: draw.one(nodes), keys: [draw.one(keys)], value: values[index] } }),
    ),
  };
}

const families = [hints, repairs, handovers, broadcasts, beliefs, transactions];

/** The seeds take the families in turn. */
export function stagedLesson(draw: Draw, seed: number): string {
  const lesson = families[(seed - 1) % families.length]!(draw);
  return JSON.stringify({ name: "A generated lesson", rarePaths: false, end: "300ms", ...lesson });
}
