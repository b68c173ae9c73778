import { describe, expect, it } from "vitest";
import { playByHand } from "../../../../../shared/kinds/algorithm/by-hand/play.ts";
import { choicesIn } from "../../../../../shared/kinds/algorithm/by-hand/scenario.ts";
import { algorithm } from "../../../../../shared/kinds/algorithm/define.ts";
import type { Variant } from "../../../../../shared/contract/variant.ts";
import { follow } from "../../../../../shared/kinds/algorithm/search/follow.ts";
import { withModel } from "../../../../../shared/kinds/algorithm/search/model.ts";
import { rulesOf } from "../../../../../shared/kinds/algorithm/search/rules.ts";
import { storyOf as tell } from "../../../../../shared/kinds/algorithm/search/story.ts";
import { Searcher } from "../../../../../shared/kinds/algorithm/search/searcher.ts";
import { Verdicts } from "../../../../../shared/kinds/algorithm/search/verdicts.ts";
import type { LoadedAlgorithm } from "../../../../../shared/kinds/algorithm/types.ts";
import { parseScenario } from "../../../../../shared/scenario/parse.ts";
import { scenarioSchema } from "../../../../../shared/scenario/schema.ts";
import { scenarioToYaml } from "../../../../../shared/scenario/write.ts";
import { simulate } from "../../../../../shared/simulation/simulate.ts";
import { algorithmNamed, rulesFor } from "../../../../published/published.ts";
import { loaded } from "../play.ts";
import { sweepOver } from "../../../../sweep.ts";

/** Seeds with a short search. */
const seeds = [13, 26, 39, 52, 65, 78];

/** The story of the first of the seeds that fails, as Step by hand plays its file. */
function storyOf(played: LoadedAlgorithm, variant: Variant = {}, tried = seeds) {
  const rules = rulesFor(played, variant);
  const searcher = new Searcher(rules);
  for (const seed of tried) {
    const storm = simulate({
      scenario: rules.scenario,
      algorithm: played,
      seed,
      version: "",
      buggify: true,
      hasher: null,
    });
    const story = searcher.story(seed, storm, 2_000);
    if (story === null) continue;
    const choices = choicesIn(parseScenario(scenarioToYaml(story.scenario), "story.yaml"));
    const run = playByHand(played, played.kind, {
      ...choices,
      variant,
      steps: choices.steps.map(({ step }) => step),
    });
    expect(run.stuck).toBeNull();
    expect(run.played.flatMap(({ breaks }) => breaks ?? [])).toEqual([]);
    const broken = run.properties.filter(({ state }) => state === "broken").map(({ name }) => name);
    return { ...story, broken, failure: run.failure, words: run.played.map(({ words }) => words) };
  }
  return null;
}

/** The story of a run of chord.js in which one node joins, and its only successor crashes. */
function chordStory(joiner: string, joinAt: string, fault: { at: string; do: object }) {
  const rules = rulesFor(algorithmNamed("chord.js"));
  const { planned } = scenarioSchema.parse({
    name: "chord",
    cluster: { kind: "chord.js", nodes: rules.nodes },
    planned: {
      faults: [fault],
      operations: [{ at: joinAt, client: "client", do: { act: { node: joiner, action: "join" } } }],
      until: "1s",
      restarts: false,
    },
  });
  const { load: _load, storm: _storm, ...calm } = rules.scenario;
  const scenario = { ...calm, planned };
  const run = simulate({
    scenario,
    algorithm: rules.algorithm,
    seed: 2,
    version: "",
    buggify: false,
    hasher: null,
  });
  expect(run.verdict.results[0]!.verdict).toBe("violated");
  return { events: run.record.events, story: new Searcher(rules).story(1, run, 2_000) };
}

describe("a story opens in Step by hand, breaks its property and keeps the assumptions", () => {
  it.each(
    sweepOver<[string, Variant, number, string]>([
      ["three-phase-commit.js", {}, 9, "one outcome"],
      ["raft-double-count.js", {}, 10, "one leader in a term"],
      ["chain-no-resend.js", {}, 11, expect.any(String)],
      ["chandy-lamport", { links: "unordered" }, 9, "the snapshot adds up"],
      ["byzantine-generals", { nodes: 3 }, 7, "loyal nodes agree"],
    ]),
  )("%s with %j, in at most %i steps", (name, variant, most, property) => {
    const { steps, broken } = storyOf(algorithmNamed(name), variant)!;
    expect(steps[1]).toBeLessThanOrEqual(most);
    expect(broken).toContainEqual(property);
  });

  it("of a run whose nodes' timers are a few milliseconds apart", () => {
    const { events, story } = chordStory("B", "690ms", { at: "735ms", do: { kill: "C" } });
    // In the model, all nodes start at once, so their timers fire in the order of their names.
    const order = events
      .filter(({ name }) => name === "timer")
      .slice(0, 3)
      .map(({ node }) => node);
    expect(order).not.toEqual(order.toSorted());
    expect(story?.steps[1]).toBeLessThan(8);
  });

  it("of a crash between two sends, of which a plain kill is enough", () => {
    const { story } = chordStory("D", "14ms", { at: "10ms", do: { crash: { node: "E", sends: 1 } } });
    const actions = story!.scenario.steps.flatMap((step) => step.do);
    expect(actions).toHaveLength(4);
    expect(actions.at(-1)).toEqual({ name: "kill", value: "E" });
  });
});

it("timers that a run fired in another order than the model are each followed once", () => {
  const rules = rulesFor(algorithmNamed("chord.js"));
  withModel(rules, 1, (model) => {
    const join = model.reactions.input("action", 1, "join");
    const [tickOfA, tickOfB] = [0, 1].map((node) => model.reactions.input("timer", node, "tick"));
    // A's timer is due before B's, so it stands in the way, and is taken early.
    const { steps } = follow(model, new Verdicts(rules), [join, tickOfB!, tickOfA!]);
    expect(steps.filter((step) => step === tickOfA || step === tickOfB)).toEqual([tickOfA, tickOfB]);
  });
});

const relay = (more: object) =>
  loaded(
    algorithm<{ GO: { left: number } }>()({
      nodes: ["A", "B"],
      state: () => ({ isBad: false }),
      inputs: { go: { nodes: ["A"], times: 1 } },
      actions: { go: ({ send, after }) => [send("B", "GO", { left: 2 }), after(100, "late")] },
      timers: { late: ({ send }) => send("B", "GO", { left: -2 }) },
      on: {
        GO({ state, send, cancel }, { left }, from) {
          cancel("late");
          if (left === -4) state.isBad = true;
          else if (left !== 0) send(from, "GO", { left: left - 1 });
        },
      },
      always: { "all is well": (all) => all.every(({ state }) => !state.isBad) },
      ...more,
    }),
  );

it("a story has only its steps, and no note that guesses which of them decides", () => {
  expect(
    storyOf(relay({}))!
      .words.slice(1)
      .filter((words) => !/^(deliver|fire) /.test(words)),
  ).toEqual([]);
});

const courseOf = (searcher: Searcher) => {
  const labels: string[] = [];
  searcher.search(39, ({ locals }) => labels.push(locals.map(({ seen }) => seen.label).join()));
  return labels;
};

describe("a search", () => {
  it("takes the same course after other searches as alone", () => {
    const rules = rulesFor(algorithmNamed("raft-figure-8.js"));
    const used = new Searcher(rules);
    for (const seed of sweepOver([26, 13])) used.search(seed);
    const alone = courseOf(new Searcher(rules));
    expect(alone.length).toBeGreaterThan(1_000);
    expect(courseOf(used)).toEqual(alone);
  });

  it("finds a handler that throws after a rare order", () => {
    const definition = algorithm<{ N: { n: number } }>()({
      nodes: ["A", "B"],
      links: "unordered",
      state: () => ({ got: "" }),
      start: ({ id, send }) => id === "A" && [1, 2, 3, 4, 5].forEach((n) => send("B", "N", { n })),
      on: {
        N({ state }, { n }) {
          state.got += n;
          if (state.got === "53142") throw new Error("Not this order");
        },
      },
    });
    expect(storyOf(loaded(definition))!.failure).toContain("Not this order");
  });

  it("tells its story although another order meets a handler that reads the clock", () => {
    const definition = algorithm<{ GOOD: object; BAD: object }>()({
      nodes: ["A", "B"],
      links: "unordered",
      state: () => ({ isBad: false, seenAt: 0 }),
      start: ({ id, send }) => id === "A" && [send("B", "GOOD", {}), send("B", "BAD", {})],
      on: {
        GOOD: ({ state, now }) => void (state.seenAt = now()),
        BAD: ({ state }) => void (state.isBad = state.seenAt === 0),
      },
      always: { "all is well": (all) => all.every(({ state }) => !state.isBad) },
    });
    withModel(rulesFor(loaded(definition)), 1, (model) => {
      if (model.detail.hasTime) throw new Error("The story has asked for another model.");
      const steps = model.deliveries(model.first).filter(({ name }) => name === "BAD");
      expect(tell({ model, steps, broken: "all is well" }, 100)!.steps).toEqual([1, 1]);
    });
  });

  it("does not take two random numbers for the same, also after a restart", () => {
    const definition = algorithm()({
      nodes: ["A", "B"],
      crashes: 2,
      start: ({ output, random }) => output(random()),
      actions: { draw: ({ output, random }) => output(random()) },
      always: {
        "all differ": (all) => {
          const drawn = all.flatMap(({ outputs }) => outputs);
          return new Set(drawn).size === drawn.length;
        },
      },
    });
    expect(storyOf(loaded(definition), {}, [13, 26])).toBeNull();
  });

  it("crashes no node when the faults of the storm have no crash", () => {
    const rules = rulesFor(algorithmNamed("two-phase-commit"), { disk: false });
    const { algorithm: played, scenario } = rules;
    const calmer = rulesOf(played, { ...scenario, storm: { ...scenario.storm!, faults: ["delay"] } })!;
    const searchers = [rules, calmer].map((each) => new Searcher(each));
    expect(searchers.map((each) => seeds.some((seed) => each.search(seed) !== null))).toEqual([true, false]);
  });

  it("does not compare each of thousands of numbers in a state with each other", () => {
    const definition = algorithm()({
      nodes: ["A", "B", "C"],
      state: () => ({ numbers: Array.from({ length: 9_000 }, (_, at) => at) }),
      actions: { add: ({ state }) => void (state.numbers[0]! += 1) },
    });
    const before = process.cpuUsage();
    new Searcher(rulesFor(loaded(definition))).search(13);
    expect(process.cpuUsage(before).user).toBeLessThan(2e6);
  });

  it("lets no timer overtake an earlier one of another node when the file has maxDelay", () => {
    const lease = algorithmNamed("lease-restart.js");
    expect(storyOf(lease, { options: { bug: false } })).toBeNull();
    expect(storyOf(lease, { options: { bug: false }, maxDelay: null })!.broken).toHaveLength(1);
  });
});
