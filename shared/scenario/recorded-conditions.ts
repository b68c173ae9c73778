/** What a run records of its scenario's load and timing, so that its figures can name them. */
import type { Detail } from "../events/event.ts";
import { withoutAbsent } from "../fields.ts";
import type { ScenarioConditions } from "../trace/conditions.ts";
import { type Scenario, scenarioSchema } from "./schema.ts";

const usual: Readonly<Record<string, unknown>> = scenarioSchema.shape.cluster.parse({});

const unusual = (given: object): Detail =>
  Object.fromEntries(
    Object.entries(given).filter(([name, value]) => value !== undefined && value !== usual[name]),
  );

function loadOf({ load, planned }: Scenario): ScenarioConditions {
  // The run records each of them at its time.
  if (planned?.loads !== undefined) return {};
  if (load === undefined || planned !== undefined || load.replay !== undefined) {
    const requests = (load?.replay ?? planned?.operations ?? []).length;
    return requests === 0 ? {} : { requests };
  }
  const { rate, clients, for: ms, n, r, w, sloppy, consistency } = load;
  return rate === 0
    ? {}
    : {
        load: {
          rate,
          ...(load.actions === undefined && load.client === undefined && { clients }),
          ms,
          options: unusual({ n, r, w, sloppy, consistency }),
        },
      };
}

/** Undefined when it has no load, and the usual timing. */
export function recordedConditions(scenario: Scenario): ScenarioConditions | undefined {
  const { requestTimeout, gossip, membership, clocks } = scenario.cluster;
  const clockStore = clocks === "memory" ? clocks : undefined;
  const settings = unusual({ requestTimeout, gossip, ...membership, clockStore });
  const { client } = scenario.planned ?? scenario.load ?? {};
  const conditions = {
    ...loadOf(scenario),
    ...(client && { client: withoutAbsent(client) }),
    ...(Object.keys(settings).length > 0 && { settings }),
  };
  return Object.keys(conditions).length === 0 ? undefined : conditions;
}
