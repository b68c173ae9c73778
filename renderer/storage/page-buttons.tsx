import { ChevronFirst, ChevronLast, ChevronLeft, ChevronRight } from "lucide-react";
import type { NodeStorage } from "../../shared/contract/storage.ts";
import { IconButton } from "../base/ui/button.tsx";
import styles from "./log.module.css";
import { hasNewer, hasOlder } from "./pager.ts";
import type { Records } from "./use-records.ts";

/** Turns the pages of a log that has several. */
export function PageButtons({
  view,
  records: { shown, pager },
}: {
  readonly view: NodeStorage;
  readonly records: Records;
}) {
  const [isBackOpen, isForthOpen] = [hasOlder(shown, view), !shown.follows && hasNewer(shown, view)];
  const [first, last] = [shown.page.records[0], shown.page.records.at(-1)];
  if (shown.file === null || (!isBackOpen && !isForthOpen)) return null;
  return (
    <div className={styles["pages"]}>
      <IconButton
        icon={ChevronFirst}
        label="First records"
        disabled={!isBackOpen}
        onClick={() => void pager.toStart()}
      />
      <IconButton
        icon={ChevronLeft}
        label="Older records"
        disabled={!isBackOpen}
        onClick={() => void pager.older()}
      />
      <output aria-live={shown.follows ? "off" : "polite"}>
        {first && last
          ? `${first.position} to ${last.position} of ${Math.max(last.position, view.log.last)}`
          : "no records"}
      </output>
      <IconButton
        icon={ChevronRight}
        label="Newer records"
        disabled={!isForthOpen}
        onClick={() => void pager.newer()}
      />
      <IconButton
        icon={ChevronLast}
        label="Follow the newest records"
        pressed={shown.follows}
        onClick={() => void pager.toEnd()}
      />
    </div>
  );
}
