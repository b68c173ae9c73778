/** The views below the timeline: their tabs, and the usual ones side by side or the one that was opened. */
import { Maximize2, Minimize2, X } from "lucide-react";
import { type CSSProperties, type FocusEvent, useEffect, useRef } from "react";
import { AsOfNote } from "../base/as-of-note.tsx";
import { showsDemonstration } from "../base/demonstration.ts";
import { Lagging } from "../base/lagging.tsx";
import { usedPointer } from "../base/pointer-focus.ts";
import { labStore, useLab } from "../base/store.ts";
import { IconButton } from "../base/ui/button.tsx";
import { Panel } from "../base/ui/panel.tsx";
import { Choice } from "../base/ui/toggle.tsx";
import { useScrollFocus } from "../base/ui/use-scroll-focus.ts";
import type { Part, View, ViewId } from "../base/view.ts";
import { BackToPresent } from "../session/transport.tsx";
import { WaitingPanel } from "../waiting/panel.tsx";
import type { Contents } from "./contents.ts";
import { LabGuard } from "./lab-guard.tsx";
import { type Tab, ViewTabs } from "./view-tabs.tsx";
import styles from "./lab-views.module.css";
import { shrink } from "./view-commands.ts";
import { hasTab, type OpenView, overviewId, shownAlone, tabViews, usualViews } from "./views.ts";
import { zonesOf } from "../../shared/trace/zones.ts";

const enlarge = (id: ViewId) => labStore.getState().openView(id, { isEnlarged: true });

/** A button that gets the focus back by itself shows no tooltip, because the next Escape would only close that. */
function withoutTooltip(event: FocusEvent): void {
  if (event.relatedTarget === null) event.preventDefault();
}

function Enlarge({ view, id = view.id }: { readonly view: View; readonly id?: ViewId }) {
  return (
    <IconButton
      icon={Maximize2}
      label={`Enlarge ${view.named}`}
      data-enlarges={view.id}
      onFocus={withoutTooltip}
      onClick={() => enlarge(id)}
    />
  );
}

/** The boxes of zones need a wider cluster picture. */
const sharesWithZones = [11.5, 11, 11.5];

function UsualViews({ views }: { readonly views: readonly View[] }) {
  const hasZones = useLab(({ eventLog }) => zonesOf(eventLog).size > 0);
  const usual = hasZones && views.length === 3 && views[0]!.id === "cluster" ? sharesWithZones : undefined;
  const shares = (views[1]?.shares ?? usual)?.map((share) => `minmax(0, ${share}fr)`).join(" ");
  return (
    <div className={styles["row"]} style={{ "--lc-shares": shares } as CSSProperties}>
      <Lagging>
        {views.map((view) => {
          const { id, title, Subtitle } = view;
          const Content = shownAlone(id);
          return (
            <Panel
              key={id}
              name={id}
              title={title}
              subtitle={Subtitle && <Subtitle />}
              toolbar={<Enlarge view={view} />}
            >
              <Content />
            </Panel>
          );
        })}
      </Lagging>
    </div>
  );
}

/** The button that enlarged or closed a view is gone afterwards. The keyboard goes on from the one that undoes it. */
function useFocusKept(view: View, isEnlarged: boolean) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const focusIfLost = (button: HTMLElement | null | undefined) => {
      const { activeElement, body } = document;
      if (!usedPointer() && (activeElement === body || activeElement?.closest("[inert]"))) button?.focus();
    };
    box.current?.scrollIntoView({ block: "nearest" });
    if (isEnlarged) focusIfLost(box.current?.querySelector<HTMLElement>("[data-shrinks]"));
    return () => {
      if (isEnlarged)
        requestAnimationFrame(() => focusIfLost(document.querySelector(`[data-enlarges="${view.id}"]`)));
    };
  }, [view, isEnlarged]);
  return box;
}

function Beside({ part }: { readonly part: Part }) {
  const box = useScrollFocus<HTMLDivElement>();
  return (
    <div ref={box} className={styles["part"]}>
      <part.Content isLarge />
    </div>
  );
}

/** `isUsual`: it has a place among the usual views, so that shrinking it is the same as closing it. */
export function OpenedView({ open, isUsual }: { readonly open: OpenView; readonly isUsual: boolean }) {
  const { view, parts, part } = open;
  const { id, title, named, Subtitle, Content } = view;
  const isEnlarged = useLab((state) => state.enlarged === "view");
  const isPast = useLab((state) => state.cursor !== null);
  const { openView, closeView } = labStore.getState();
  const box = useFocusKept(view, isEnlarged);
  const tools = (
    <>
      {isEnlarged && isPast && <BackToPresent />}
      {isEnlarged && !isPast && <AsOfNote />}
      {part !== undefined && parts.length > 1 && (
        <Choice
          label={`Parts of ${named}`}
          options={parts.map((each) => ({ name: each.id, label: each.title }))}
          value={part.id}
          onChange={(next) => openView(next, { isEnlarged })}
        />
      )}
      {isEnlarged ? (
        <IconButton
          icon={Minimize2}
          label={`Shrink ${named}`}
          keys="Escape"
          data-shrinks
          onFocus={withoutTooltip}
          onClick={() => shrink(labStore.getState())}
        />
      ) : (
        <Enlarge view={view} id={part?.id ?? id} />
      )}
      {!hasTab(view) && !(isEnlarged && isUsual) && (
        <IconButton
          icon={X}
          label={`Close ${named}`}
          keys={isEnlarged ? undefined : "Escape"}
          onClick={closeView}
        />
      )}
    </>
  );
  return (
    <div ref={box} className={styles["opened"]}>
      <Panel name={id} title={title} subtitle={Subtitle && <Subtitle />} toolbar={tools}>
        {part === undefined ? (
          Content && <Content isLarge />
        ) : Content === undefined ? (
          <part.Content isLarge />
        ) : (
          <div className={styles["pair"]} data-enlarged={isEnlarged}>
            <div className={styles["own"]}>
              <Content isLarge={isEnlarged} />
            </div>
            <Beside part={part} />
          </div>
        )}
      </Panel>
    </div>
  );
}

const overview: Tab = { id: overviewId, title: "Overview" };
const waiting: Tab = { id: "waiting", title: "Messages" };

/** `usual`: the views of the overview. A view without a tab gets one while it is open. */
export function LabViews(props: {
  readonly contents: Contents;
  readonly usual: readonly View[];
  readonly open: OpenView | null;
}) {
  const { contents, usual, open } = props;
  const hasWaiting = useLab(showsDemonstration);
  const isWaiting = useLab(({ view }) => hasWaiting && open === null && view !== overviewId);
  const isInSight = useLab((state) => state.place === "lab");
  // An overview of one view is that view.
  const [only] = usual.length === 1 ? usual : [];
  const first = only === undefined || hasWaiting ? overview : { ...overview, title: only.title };
  const shown = open?.view ?? (isWaiting ? waiting : first);
  const others = tabViews(contents).filter((view) => (hasWaiting ? view.id !== "chart" : view !== only));
  const fixed = hasWaiting ? [waiting, first, ...others] : [shown === only ? only : first, ...others];
  return (
    <ViewTabs
      tabs={fixed.includes(shown) ? fixed : [...fixed, shown]}
      shown={shown}
      hasOwnRow={shown === overview}
    >
      <LabGuard subject="view">
        {isInSight &&
          (open !== null ? (
            <OpenedView open={open} isUsual={usualViews(contents).includes(open.view)} />
          ) : isWaiting ? (
            <WaitingPanel views={usual} />
          ) : (
            <UsualViews views={usual} />
          ))}
      </LabGuard>
    </ViewTabs>
  );
}
