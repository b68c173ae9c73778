import { Ellipsis } from "lucide-react";
import { useShallow } from "zustand/react/shallow";
import { laneName } from "../../shared/trace/imported/sketched.ts";
import { useAnnotations } from "../base/session/annotations.ts";
import { commandItem, findCommand } from "../base/commands.ts";
import { type LabStore, labStore, useLab } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { plural } from "../base/format.ts";
import { toggleHidden } from "./lanes/lane-commands.ts";
import { goToNote, noteTitle } from "./notes.ts";

const items = (...ids: readonly string[]): MenuEntry[] =>
  ids.map((id) => commandItem(id, labStore.getState()));

const ofLane = ["lane.up", "lane.down", "lane.pin", "lane.hide", "lanes.group", "lane.collapse"];

/** The menu entries for the lane of a node, which need not be selected. */
export function laneEntries(node: string): MenuEntry[] {
  const state = (): LabStore => ({ ...labStore.getState(), selection: { kind: "node", node } });
  return ofLane.map((id) => ({ ...commandItem(id, state()), run: () => void findCommand(id)!.run(state()) }));
}

/** The menu above the timeline: its axis, its lanes, and its notes. */
export function TimelineMenu() {
  const { lanes, notes } = useAnnotations();
  // The titles of the entries depend on these.
  const [nodes, isStory] = useLab(
    useShallow(
      ({ eventLog, detail, selection, loading }) =>
        [eventLog.lanes, detail === "story", selection, loading === null] as const,
    ),
  );
  const shown = nodes.map((node) => ({
    label: laneName(labStore.getState().eventLog, node),
    checked: !lanes.hidden.includes(node),
    run: () => toggleHidden(node),
  }));
  const hidden = shown.filter(({ checked }) => !checked).length;
  const counts = [
    ...(hidden > 0 ? [`${hidden} hidden`] : []),
    ...(notes.length > 0 ? [plural(notes.length, "note")] : []),
  ].join(", ");
  return (
    <Menu
      entries={[
        ...items("timeline.zoom-in", "timeline.zoom-out", "timeline.fit"),
        ...(isStory ? [] : items("fold.idle", "fold.chains")),
        "separator",
        {
          label: "Lanes",
          entries: [...items(...ofLane), "separator", ...items("lanes.show", "lanes.fit", "lanes.reset")],
        },
        { label: "Visible lanes", entries: shown },
        "separator",
        ...items("note", "note.bookmark", "note.next", "note.previous"),
        "separator",
        { heading: notes.length === 0 ? "Your notes and bookmarks will be listed here" : "In this session" },
        ...notes.map((note, index) => ({
          label: `${index + 1}. ${noteTitle(note)}`,
          run: () => goToNote(note),
        })),
      ]}
    >
      <Button
        variant="quiet"
        icon={Ellipsis}
        title="Zoom, lanes and notes"
        aria-label={`Zoom, lanes and notes${counts && `: ${counts}`}`}
      >
        {counts}
      </Button>
    </Menu>
  );
}
