/** The commands of the mode Step by hand, for its buttons, keys and the palette. */
import { codeLengthMax } from "../../../../shared/contract/algorithm.ts";
import type { Variant } from "../../../../shared/contract/variant.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { readText } from "../../../base/bytes.ts";
import type { WindowCommand } from "../../../base/commands.ts";
import { saveText } from "../../../base/host/save.ts";
import { showToast } from "../../../base/toasts.ts";
import { pickFiles } from "../../../transfer/import.ts";
import { listKeys } from "../../../waiting/keys.ts";
import { algorithmPlace, openAlgorithm } from "../door.ts";
import { runJob } from "../place/jobs.ts";
import { runWith } from "../place/running.ts";
import { useAlgorithm } from "../place/store.ts";
import { choose, goBy, goTo, playWith, replaceSteps } from "./stepping.ts";
import { keyedChoices, readyChoices, useHand } from "./store.ts";

type Declared = Omit<WindowCommand, "group" | "place">;

const hand = () => useHand.getState();
const mayRun = () => useAlgorithm.getState().opened?.isAgreed === true;
const isStepping = () => useAlgorithm.getState().mode === "hand" && hand().run !== null;

// These stay enabled at both ends of the run, so that their keys never reach the timeline.
const moves: readonly Declared[] = [
  { id: "back", title: "Go back one step", keys: ["ArrowLeft", "PageUp"], run: () => goBy(-1) },
  { id: "forward", title: "Go forward one step", keys: ["ArrowRight", "PageDown"], run: () => goBy(1) },
  { id: "first", title: "Go to before the first step", keys: ["Home"], run: () => goTo(0) },
  { id: "last", title: "Go to the last step", keys: ["End"], run: () => goTo(hand().steps.length) },
];

const choices: readonly Declared[] = [
  ...listKeys({ drop: ["X"], duplicate: ["C"] }),
  ...Array.from({ length: keyedChoices }, (_, index): Declared => ({
    id: `take.${index + 1}`,
    title: `Take message or timer ${index + 1}`,
    keys: [String(index + 1)],
    run() {
      const choice = readyChoices(hand().run!)[index];
      if (choice !== undefined) choose(choice);
    },
  })),
].map((command) => ({ ...command, keyOnly: true }));

const others: readonly Declared[] = [
  {
    id: "run",
    title: "Let it run",
    keywords: "finish release atEnd",
    refusal: () =>
      isStepping() && hand().run!.letRun === null ? "The run is over. Go back to take more steps." : null,
    run: () => choose(hand().run!.letRun!),
  },
  { id: "save", title: "Save the steps as a scenario", keywords: "yaml hand", run: saveScenario },
  {
    id: "clear",
    title: "Remove all steps",
    keywords: "reset start again",
    harms: () => true,
    run: () => replaceSteps({ steps: [], position: 0, exact: undefined }, hand().steps.length),
  },
  {
    id: "all",
    title: "Also choose timers of 0 ms and messages to oneself",
    checked: () => hand().holdsAll,
    run: () => playWith({ holdsAll: !hand().holdsAll }),
  },
  {
    id: "code",
    title: "Show the code beside the steps",
    checked: () => hand().showsCode,
    run: () => useHand.setState({ showsCode: !hand().showsCode }),
  },
];

const entries: readonly Declared[] = [
  { id: "begin", title: "Step by hand", keywords: "choose messages", run: () => runWith({ mode: "hand" }) },
  { id: "open", title: "Open a scenario by hand…", keywords: "yaml steps", run: openScenario },
  {
    id: "failure",
    title: "Step through the failure by hand",
    keywords: "hunt minimised",
    refusal: () =>
      useAlgorithm.getState().minimised?.isByHand
        ? null
        : "Hunt first. This command needs a run that violates an “always” property.",
    run() {
      const { minimised, variant } = useAlgorithm.getState();
      return openSteps("The failure", minimised!.scenario, variant);
    },
  },
];

const declared = (commands: readonly Declared[], enabled: () => boolean): WindowCommand[] =>
  commands.map((command) => ({
    ...command,
    enabled,
    id: `hand.${command.id}`,
    group: "Algorithm",
    place: algorithmPlace,
  }));

/** The ways into the mode. */
export const handEntries = declared(entries, mayRun);
/** They exist while the mode is shown. */
export const handCommands = declared([...moves, ...choices, ...others], isStepping);

const refuse = (text: string) => showToast({ level: "error", text });
const withoutEnding = (file: string) => file.replace(/\.\w+$/, "");

/** Saves a run by hand as a scenario. */
function saveScenario(): void {
  const { opened, checked } = useAlgorithm.getState();
  const { file } = opened!;
  const more = typeof checked?.code === "string" ? "" : `It needs the code as ${file} in the same folder.`;
  saveText(useHand.getState().run!.scenario, `${withoutEnding(file)}-by-hand.yaml`, more);
}

/** The steps are played with the code that is open. A scenario never makes a user's file run by naming it. */
async function openScenario(): Promise<void> {
  const [file] = await pickFiles(".yaml,.yml,.json");
  if (file === undefined) return;
  await readText(file, "a scenario", codeLengthMax).then(
    (scenario) => openSteps(file.name, scenario),
    (error: unknown) => refuse(messageOf(error)),
  );
}

/** `file` is what errors call the scenario. `assumed` has the assumptions that a scenario by hand does not state. */
async function openSteps(file: string, scenario: string, assumed: Variant = {}): Promise<void> {
  const { checked, opened } = useAlgorithm.getState();
  if (checked === null) return;
  const read = await runJob("algorithm.steps", { code: checked.code, file, scenario });
  if (read === undefined) return;
  if ("problem" in read) return refuse(read.problem);
  const { kind, variant, holdsAll, exact, steps } = read;
  const name = kind.split(/[/\\]/).at(-1)!;
  if (withoutEnding(name) !== withoutEnding(opened!.file)) {
    if (name !== withoutEnding(name)) return refuse(`${file} is a run of ${name}. Open that file first.`);
    openAlgorithm({ kind: "shipped", name });
  }
  useHand.setState({ steps, position: steps.length, holdsAll, exact });
  runWith({ mode: "hand", variant: { ...assumed, ...variant } });
}
