/**
 * The tabs below the timeline. They stay in place while the view changes, so that they keep the focus. A view that
 * fills the room starts its title row with a gap for them, and so they need no row of their own.
 */
import { Tabs } from "radix-ui";
import type { CSSProperties, ReactNode } from "react";
import { labStore } from "../base/store.ts";
import { useSize } from "../base/ui/use-size.ts";
import type { View } from "../base/view.ts";
import styles from "./view-tabs.module.css";
import { overviewId } from "./views.ts";

export type Tab = Pick<View, "id" | "title">;

export function ViewTabs(props: {
  /** The first one is shown while no view is open. */
  readonly tabs: readonly Tab[];
  readonly shown: Tab;
  /** True for several views side by side, whose titles stand below the tabs. */
  readonly hasOwnRow: boolean;
  readonly children: ReactNode;
}) {
  const { tabs, shown } = props;
  const [list, size] = useSize<HTMLDivElement>();
  const choose = (id: string) => {
    const { closeView, openView, enlarged } = labStore.getState();
    if (id === tabs[0]!.id) closeView();
    else openView(id, { isEnlarged: enlarged === "view" && id !== overviewId });
  };
  return (
    <Tabs.Root
      className={styles["tabs"]}
      style={
        {
          "--lc-tabs-width": `${size?.width ?? 0}px`,
          "--lc-tabs-height": `${size?.height ?? 0}px`,
        } as CSSProperties
      }
      data-own-row={props.hasOwnRow}
      value={shown.id}
      onValueChange={choose}
    >
      <Tabs.List ref={list} className={styles["list"]} aria-label="Views">
        {tabs.map(({ id, title }) => (
          <Tabs.Trigger key={id} value={id} className={styles["tab"]}>
            {title}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      <Tabs.Content value={shown.id} className={styles["content"]} tabIndex={-1}>
        {props.children}
      </Tabs.Content>
    </Tabs.Root>
  );
}
