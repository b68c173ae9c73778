/** Programs as the lab knows them. */
import { parsedOrRefused } from "../../../contract/handlers.ts";
import { type KindLab, type NamedSettings, plainLab, usualNodes } from "../../../lab/kind-lab.ts";
import type { SimulatedKind } from "../../../simulation/lab/kind.ts";
import type { KindSaving } from "../../../formats/saved-scenario/types.ts";
import type { DetailOf } from "../../../events/typed.ts";
import {
  programKind,
  programNodes,
  type ProgramSettings,
  programSettingsSchema,
  programTraits,
} from "../settings.ts";

export const programLab: KindLab<NamedSettings> = {
  ...plainLab(() => programTraits),
  owns: ({ kind }) => kind === programKind,
  nodesFor: ({ nodes = usualNodes }) => (typeof nodes === "number" ? programNodes(nodes) : nodes),
};

export const simulatedProgram: SimulatedKind = {
  owns: ({ kind }) => kind === programKind,
  refusal: () => "This lab cannot start programs: install Lightcone on your computer to run yours.",
};

/** Undefined for the other kinds. Throws LabError when the settings are not valid. */
export const programOf = (given: {
  readonly kind?: string | undefined;
  readonly settings?: unknown;
}): ProgramSettings | undefined =>
  given.kind === programKind
    ? parsedOrRefused(programSettingsSchema, given.settings, "the settings of a program")
    : undefined;

const unsaveable =
  'A session of programs cannot be saved as a scenario, because it cannot be tried in the simulator: start from the scenario.yaml that "lightcone maelstrom test" leaves, and add your steps.';

export const programSaving = ({ kind }: DetailOf<"cluster">): KindSaving | undefined =>
  kind === programKind ? { refusal: unsaveable } : undefined;
