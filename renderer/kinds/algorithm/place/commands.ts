/** The commands of the place Algorithm, for its buttons, keys and the palette. */
import { handSeed } from "../../../../shared/contract/by-hand.ts";
import { messageOf } from "../../../../shared/text/phrases.ts";
import { algorithmPlace, slots } from "../door.ts";
import type { WindowCommand } from "../../../base/commands.ts";
import { saveText } from "../../../base/host/save.ts";
import { recordingOfRun } from "../../../base/session/page-runs.ts";
import { labStore } from "../../../base/store.ts";
import { showToast } from "../../../base/toasts.ts";
import { importFiles, pickFiles } from "../../../transfer/import.ts";
import { editor } from "./editor.ts";
import { runJob } from "./jobs.ts";
import { resetDraft } from "./opening.ts";
import { runAsProcesses } from "./real.tsx";
import { cancel, checkForSearch, hunt, runWith, simulate } from "./running.ts";
import { useAlgorithm } from "./store.ts";

type Declared = Omit<WindowCommand, "group" | "place">;

const state = () => useAlgorithm.getState();
const mayRun = () => state().opened?.isAgreed === true;

function saveCode(): void {
  const { slot, text, file } = state().opened!;
  if (slot !== slots.watched) return saveText(text, file);
  showToast({ level: "info", text: "Edit and save this file in your own editor. It then runs again here." });
}

async function keep(): Promise<void> {
  const { connection, openRecorded } = labStore.getState();
  try {
    const session = await recordingOfRun(connection!);
    const action = { label: "Open it", run: () => openRecorded(session) };
    showToast({ level: "info", text: `“${session.name}” is kept under Recordings.`, action });
  } catch (error) {
    showToast({ level: "error", text: messageOf(error) });
  }
}

const files: readonly Declared[] = [
  {
    id: "open",
    title: "Open a file…",
    keys: ["Ctrl+O"],
    everywhere: true,
    run: async () => importFiles(await pickFiles(".ts,.js,.mts,.mjs")),
  },
  {
    id: "save",
    title: "Save the code as a file",
    keys: ["Ctrl+S"],
    everywhere: true,
    enabled: () => state().opened !== null,
    run: saveCode,
  },
  {
    id: "reset",
    title: "Reset the code",
    keywords: "original discard draft",
    enabled: () => ![null, undefined, state().opened?.text].includes(state().opened?.shipped),
    run: resetDraft,
  },
  // Always enabled, so that the key does not reach the lab and undo a fault there.
  { id: "undo", title: "Undo in the code", keys: ["Ctrl+Z"], run: () => editor.undo() },
  { id: "redo", title: "Redo in the code", keys: ["Ctrl+Shift+Z", "Ctrl+Y"], run: () => editor.redo() },
];

/** Explore: every order of the algorithm's steps within bounds. Its counterexample opens like the failure of a hunt. */
async function explore(): Promise<void> {
  const { text } = useAlgorithm.getState().opened!;
  if (!(await checkForSearch())) return;
  const { checked, variant, bounds } = useAlgorithm.getState();
  const params = { code: checked!.code, variant, bounds };
  let answer = await runJob("algorithm.explore", params, { kind: "explore", last: null });
  while (answer?.isOver === false)
    answer = await runJob("algorithm.explore", params, { kind: "explore", last: { ...answer, text } });
  if (answer === undefined) return;
  const { scenario } = answer;
  const minimised = scenario === null ? null : { scenario, seed: handSeed, isByHand: true };
  useAlgorithm.setState({
    explored: { ...answer, text },
    ...(minimised && { seed: handSeed, choice: "minimised", minimised }),
  });
  await simulate();
}

const runs: readonly Declared[] = [
  {
    id: "run",
    title: "Run the algorithm",
    keys: ["Ctrl+Enter"],
    everywhere: true,
    keywords: "simulate",
    enabled: mayRun,
    run: () => runWith({}),
  },
  {
    id: "next",
    title: "Run the next seed",
    enabled: mayRun,
    run: () => runWith({ mode: "run", choice: "random", seed: (state().seed + 1) % 2 ** 53 }),
  },
  {
    id: "hunt",
    title: "Hunt for a seed that breaks the algorithm",
    keys: ["Ctrl+Shift+Enter"],
    everywhere: true,
    enabled: mayRun,
    run: hunt,
  },
  {
    id: "explore",
    title: "Explore all states of the algorithm within bounds",
    keywords: "model check prove counterexample",
    enabled: mayRun,
    run: explore,
  },
  {
    id: "real",
    title: "Run the algorithm as real processes",
    keywords: "cluster lab",
    needsInstall: true,
    enabled: mayRun,
    run: runAsProcesses,
  },
  {
    id: "cancel",
    title: "Cancel the run, hunt or exploration",
    enabled: () => state().work !== null,
    run: cancel,
  },
  {
    id: "scenario",
    title: "Save the run’s scenario as a file",
    keywords: "yaml minimised",
    enabled: () => state().mode === "run" && state().outcome !== null,
    run: () => {
      const { opened, outcome } = state();
      saveText(outcome!.scenario, `${opened!.file.replace(/\.\w+$/, "")}-seed-${outcome!.seed}.yaml`);
    },
  },
  {
    id: "record",
    title: "Keep the run as a recording",
    keywords: "session lab",
    enabled: () => state().session !== null,
    run: keep,
  },
];

export const algorithmCommands: readonly WindowCommand[] = [...files, ...runs].map((command) => ({
  ...command,
  id: `algorithm.${command.id}`,
  group: "Algorithm",
  place: algorithmPlace,
}));
