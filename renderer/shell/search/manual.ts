/** The manual in the window. Only the two hosts have it: the site and exported pages do not call `offerManual`. */
import { useEffect, useState } from "react";
import { manualFolder, type ManualSection, sectionsModule } from "../../../shared/contract/manual.ts";
import { findCommand, registerCommands } from "../../base/commands.ts";
import type { KeyText } from "../../base/keys.ts";
import type { Offer } from "./offers.ts";

let show: (id: string) => void;

/** `showAt` opens the manual at the chapter or heading with this id. */
export function offerManual(showAt: (id: string) => void, keys: readonly KeyText[] = []): void {
  show = showAt;
  registerCommands([
    {
      id: "manual",
      title: "Manual",
      group: "Help",
      keys,
      keywords: "documentation docs handbook guide",
      slides: "too",
      everywhere: true,
      run: () => show("README"),
    },
  ]);
}

export const hasManual = (): boolean => findCommand("manual") !== undefined;

export function sectionOffer({ id, heading, chapter }: ManualSection): Offer {
  const title = `Manual: ${chapter === "" ? "" : `${chapter} › `}${heading}`;
  return {
    command: { id: `manual.${id}`, title, group: "Help", run: () => show(id) },
    title,
    isHarmful: false,
  };
}

/** Empty until they are first wanted, and have loaded. They are a module because the desktop's page may not fetch. */
export function useSections(isWanted: boolean): readonly ManualSection[] {
  const [sections, setSections] = useState<readonly ManualSection[]>([]);
  useEffect(() => {
    if (!isWanted || !hasManual()) return;
    import(/* @vite-ignore */ new URL(`${manualFolder}/${sectionsModule}`, document.baseURI).href).then(
      (module: { readonly default: readonly ManualSection[] }) => setSections(module.default),
      // The lab may be out of reach. The commands are found all the same.
      () => undefined,
    );
  }, [isWanted]);
  return sections;
}
