import { SquareArrowOutUpRight } from "lucide-react";
import { useEffect, useMemo, useRef } from "react";
import type { Side } from "../../shared/trace/compare/comparison.ts";
import { frameAround } from "../../shared/trace/compare/frame.ts";
import { valuesOf } from "../../shared/trace/compare/likeness.ts";
import { showEvent } from "../base/show-event.ts";
import { Button } from "../base/ui/button.tsx";
import { openSession } from "../scenarios/open.ts";
import { Diagram } from "../timeline/diagram.tsx";
import type { TimelineHandle, TimelineSelection } from "../timeline/types.ts";
import { useTokens } from "../timeline/paint/use-tokens.ts";
import styles from "./compare.module.css";
import { closeComparison, type Shown, useComparing, walkedOf } from "./comparing.ts";

const ignore = () => undefined;

/** The timeline of one run. Events that differ have a ring, and the view follows the chosen row. */
export function RunDiagram({ shown, side }: { readonly shown: Shown; readonly side: Side }) {
  const { comparison, hasBackground } = shown;
  const { title, session, eventLog, causality, dataOrder } = shown.runs[side];
  const { row, kind } = useComparing();
  const handle = useRef<TimelineHandle>(null);
  const tokens = useTokens();
  const id = row?.[side]?.id;
  const selection = useMemo(
    (): TimelineSelection | null => (id === undefined ? null : { kind: "event", id }),
    [id],
  );
  const membership = hasBackground || row?.kind === "membership";
  const filter = useMemo(() => ({ membership }), [membership]);
  const matches = useMemo(
    () => new Set(walkedOf(comparison, kind).flatMap((each) => each[side]?.id ?? [])),
    [comparison, kind, side],
  );
  useEffect(() => {
    const frame = row && frameAround(comparison.rows, row);
    if (frame) handle.current?.showSpan(...frame[side]);
  }, [comparison, row, side]);

  function select(next: TimelineSelection | null) {
    const found = next?.kind === "event" && comparison.rows.find((each) => each[side]?.id === next.id);
    useComparing.setState({ row: found || null });
  }
  function open() {
    closeComparison();
    void openSession(session, () => id !== undefined && void showEvent(id));
  }
  return (
    <section aria-label={`The ${side} run`}>
      <header className={styles["bar"]}>
        <h2>{title}</h2>
        <code className={styles["rest"]}>{valuesOf(comparison.settings, side).join(", ")}</code>
        <Button variant="quiet" icon={SquareArrowOutUpRight} onClick={open}>
          Open
        </Button>
      </header>
      <div className={styles["diagram"]}>
        <Diagram
          ref={handle}
          session={session}
          eventLog={eventLog}
          causality={causality}
          cones={membership ? causality : dataOrder}
          tokens={tokens}
          live={false}
          follow={false}
          onFollowChange={ignore}
          axis={1}
          filter={filter}
          selection={selection}
          onSelect={select}
          cursor={null}
          onCursor={ignore}
          matches={matches}
          onContextMenu={ignore}
        />
      </div>
    </section>
  );
}
