/** What programs add to the checking, playing and judging of scenarios. */
import type { Dialect } from "../../../scenario/dialect.ts";
import { withProgramDefaults } from "./defaults.ts";
import { fatalIn } from "../../../scenario/misbehaviour.ts";
import { programMistake } from "./mistake.ts";
import { nemesisOf } from "./nemesis.ts";
import { programProblems } from "./problems.ts";
import { programClient } from "./client.ts";

export const programDialect: Dialect = {
  withDefaults: withProgramDefaults,
  problems: programProblems,
  faults: nemesisOf,
  client: programClient,
  fatalIn,
  mistakeIn: programMistake,
};
