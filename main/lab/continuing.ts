/** What an installed lab gives to continuing a demonstration (shared/lab/hand/continue): recordings, and a second cluster. */
import { LabError } from "../../shared/contract/errors.ts";
import type { ExperimentSource } from "../../shared/contract/experiment.ts";
import { usualSeed } from "../../shared/contract/runs.ts";
import { demonstrationOf } from "../../shared/formats/saved-scenario/demonstration.ts";
import type {
  Attempt,
  ContinuingLab,
  Demonstration,
  Repetition,
} from "../../shared/lab/hand/continue/types.ts";
import { isCodeFile } from "../../shared/text/code-file.ts";
import { updated } from "../../shared/trace/outline/revisions.ts";
import { emptyOutline } from "../../shared/trace/outline/types.ts";
import type { Sessions } from "../sessions/sessions.ts";
import type { Cluster } from "./cluster.ts";
import type { ClusterMaker, Prepared } from "./cluster-maker.ts";
import type { Studio, StudioTools } from "./studio.ts";

interface LabParts extends Pick<StudioTools, "check" | "onChange"> {
  readonly sessions: Sessions;
  readonly maker: ClusterMaker;
  readonly studio: Studio;
  /** Throws LabError while a cluster is being started. */
  live(): Cluster | null;
  /** Ends the live cluster, puts this one in its place, and then calls `start`. */
  replace(prepared: Prepared): Promise<void>;
}

export const continuingLab = (parts: LabParts): ContinuingLab => ({
  live: () => parts.live(),
  onChange: () => parts.onChange(),
  read: (from, allowCode) => read(parts, from, allowCode),
  prepare: (cluster, allowCode) => prepare(parts, cluster, allowCode),
});

async function read(
  parts: LabParts,
  from: ExperimentSource | undefined,
  allowCode: readonly string[] | undefined,
): Promise<Demonstration> {
  const { sessions, check } = parts;
  const session = await sessionOf(parts, from, allowCode);
  await sessions.prepare(session, check);
  const outline = updated(emptyOutline, await sessions.outline(session));
  return demonstrationOf({
    session,
    outline,
    source: sessions.source(session),
    pages: () => sessions.pages(session),
  });
}

/** A scenario is simulated first, so that there is a recording to compare with. */
async function sessionOf(
  parts: LabParts,
  from: ExperimentSource | undefined,
  allowCode: readonly string[] | undefined,
): Promise<string> {
  if (from !== undefined && "scenario" in from)
    return (await parts.studio.handlers["scenario.record"]({ ...from, seed: usualSeed, allowCode })).session;
  const live = parts.live();
  const recorded = live?.recorder.file.meta.id;
  const session = from?.session ?? recorded;
  if (session === undefined)
    throw new LabError("wrong_state", "No cluster is running: start a new one first.");
  if (session === recorded) await live!.recordAll();
  return session;
}

async function prepare(
  parts: LabParts,
  params: Repetition["cluster"],
  allowCode: readonly string[],
): Promise<Attempt> {
  const { clockStore = "" } = params;
  const isAllowed = [parts.live()?.settings.clockStore, ...allowCode].includes(clockStore);
  if (isCodeFile(clockStore) && !isAllowed)
    throw new LabError(
      "needs_agreement",
      `The recording names code, which would run with all your rights: ${clockStore}. If you trust it, list it in allowCode.`,
    );
  const { cluster, start, events, show, discard } = await parts.maker.prepareUnseen(params);
  return {
    cluster,
    start,
    events: () => cluster.recordAll().then(() => events),
    adopt: () => parts.replace({ cluster, start: async () => show() }),
    discard,
  };
}
