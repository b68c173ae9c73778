/** Says which trace of an imported file the timeline shows, and leads to the others. */
import { ChevronLeft, ChevronRight } from "lucide-react";
import { tracesOf } from "../../shared/trace/imported/traces.ts";
import { traceName } from "../../shared/trace/imported/written.ts";
import type { WindowCommand } from "../base/commands.ts";
import {
  followedTrace,
  followTrace,
  isImported,
  traceBeside,
  useFollowedTrace,
  useImportVersion,
} from "../base/session/imported.ts";
import { labStore, type LabStore, useLab } from "../base/store.ts";
import { Button, IconButton } from "../base/ui/button.tsx";
import { groupedCount } from "../base/format.ts";
import styles from "./timeline.module.css";

const hasTraces = (state: LabStore): boolean => isImported(state) && tracesOf(state.eventLog).length > 1;

const stepping = (id: string, title: string, key: string, step: 1 | -1): WindowCommand => ({
  id: `trace.${id}`,
  title,
  group: "Timeline",
  keys: [key],
  keywords: "import spans request",
  enabled: (state) => hasTraces(state) && traceBeside(state, step) !== undefined,
  run: (state) => followTrace(traceBeside(state, step)!),
});

export const traceCommands: readonly WindowCommand[] = [
  stepping("previous", "Previous trace", "{", -1),
  stepping("next", "Next trace", "}", 1),
  {
    id: "trace.all",
    title: "Show all traces together",
    group: "Timeline",
    keywords: "import spans",
    enabled: (state) => hasTraces(state) && followedTrace(state) !== null,
    run: () => followTrace(null),
  },
];

export function TraceSteps() {
  const followed = useFollowedTrace();
  const eventLog = useLab((state) => state.eventLog);
  useImportVersion();
  const all = tracesOf(eventLog);
  if (all.length < 2) return null;
  const [previous, next] = ([-1, 1] as const).map((step) => traceBeside(labStore.getState(), step));
  const count = `${groupedCount(all.length)}${eventLog.isPart ? " here" : ""}`;
  return (
    <div className={styles["traces"]}>
      <IconButton
        icon={ChevronLeft}
        label="Previous trace"
        keys="{"
        disabled={previous === undefined}
        onClick={() => followTrace(previous!)}
      />
      <IconButton
        icon={ChevronRight}
        label="Next trace"
        keys="}"
        disabled={next === undefined}
        onClick={() => followTrace(next!)}
      />
      <output>
        {followed === null
          ? `all ${count} traces`
          : `trace ${groupedCount(all.indexOf(followed) + 1)} of ${count}: ${traceName(followed)}`}
      </output>
      {followed !== null && (
        <Button variant="quiet" onClick={() => followTrace(null)}>
          Show all
        </Button>
      )}
    </div>
  );
}
