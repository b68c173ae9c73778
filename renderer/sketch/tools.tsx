/** Present and Export in the top bar, while the place is Sketch. The place registers their commands when it is loaded. */
import { FileCheck, FileImage, FilePen, FileText, Globe, Image, Microscope, Shapes } from "lucide-react";
import { exportFormatNames } from "../../shared/contract/transfer.ts";
import { formats, isInstalledFormat } from "../../shared/formats/export/formats.ts";
import { commandItem, runCommand } from "../base/commands.ts";
import { labStore } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import { Tooltip } from "../base/ui/tooltip.tsx";
import { sheetFormats } from "../transfer/sheet-formats.ts";

export const figureFormats = ["pdf", "svg", "png", "tikz"] as const;

/** A sketch has no clients and no cluster, so it makes no Jepsen history and no scenario. TikZ is a figure. */
export const sessionFormats = exportFormatNames.filter(
  (name) => !["edn", "knossos", "scenario", "tikz"].includes(name),
);

function exportEntries(): readonly MenuEntry[] {
  const state = labStore.getState();
  const item = (id: string, label: string, icon?: typeof Image) =>
    commandItem(`sketch.${id}`, state, icon, label);
  const figure = (id: string, label: string, icon: typeof Image) => ({
    label,
    icon,
    entries: figureFormats.map((format) => item(`${id}.${format}`, sheetFormats[format].title)),
  });
  const pictures = [
    item("slides.pdf", "Slides as PDF", FileText),
    item("slides.svg", "Slides as SVG", FileImage),
    item("slides.png", "Slides as PNG", FileImage),
    figure("picture", "Only this picture", Image),
    figure("exam", "Exam", FilePen),
    figure("solution", "Solution", FileCheck),
  ];
  const offered = sessionFormats.filter((name) => !state.isSite || !isInstalledFormat(name));
  const others = offered.filter((name) => name !== "html");
  return [
    ...pictures,
    "separator",
    ...(offered.includes("html") ? [item("export.html", "Web page", Globe)] : []),
    {
      label: "Other formats",
      icon: Shapes,
      entries: others.map((name) => item(`export.${name}`, formats[name].title)),
    },
    item("record", "Keep as a recording", Microscope),
  ];
}

export function SketchTools() {
  return (
    <>
      <Tooltip text="Play the sketch as slides: question, steps and answer" keys="Ctrl+Enter">
        <Button onClick={() => runCommand("sketch.present")}>Present</Button>
      </Tooltip>
      <Menu entries={exportEntries}>
        <Button variant="primary">Export</Button>
      </Menu>
    </>
  );
}
