import { ChevronsUpDown, type LucideIcon } from "lucide-react";
import { Tabs as Radix } from "radix-ui";
import { useEffect, useLayoutEffect, useRef, useState } from "react";
import { IconButton } from "./button.tsx";
import { Menu } from "./menu.tsx";
import styles from "./tabs.module.css";

export interface Tab<Name extends string> {
  readonly name: Name;
  readonly label: string;
  readonly icon?: LucideIcon;
  /** A number that needs attention. 0 is not shown. */
  readonly badge?: number;
}

/** The id of the chosen tab. `controls` is the id of the part of the page that the tabs change. */
export const chosenTabOf = (controls: string) => `${controls}-tab`;

/** Tabs in one row. If they do not all fit, a menu beside them lists them all. */
export function Tabs<Name extends string>(props: {
  readonly label: string;
  readonly tabs: readonly Tab<Name>[];
  readonly value: Name;
  readonly onChange: (name: Name) => void;
  /** Id of the part of the page that the tabs change. */
  readonly controls: string;
}) {
  const { controls, value } = props;
  const list = useRef<HTMLDivElement>(null);
  const isCrowded = useCrowded(list);
  // This must also run when the tabs have changed, not only when another one is chosen.
  useEffect(() => showChosen(list.current));
  return (
    <Radix.Root
      className={styles["tabs"]}
      value={value}
      onValueChange={(name) => props.onChange(name as Name)}
    >
      <Radix.List
        ref={list}
        className={styles["list"]}
        aria-label={props.label}
        onFocus={({ target, currentTarget }) => {
          // After a click, the focus would be on the list itself, which is an extra and invisible tab stop.
          if (target === currentTarget)
            currentTarget.querySelector<HTMLElement>("[data-state=active]")?.focus();
        }}
      >
        {props.tabs.map(({ name, label, icon: Icon, badge }) => (
          <Radix.Trigger
            key={name}
            value={name}
            id={name === value ? chosenTabOf(controls) : undefined}
            aria-controls={controls}
            data-tab={name}
            className={styles["tab"]}
          >
            {Icon !== undefined && <Icon className={styles["icon"]} aria-hidden />}
            {label}
            {badge !== undefined && badge > 0 && <span className={styles["badge"]}>{badge}</span>}
          </Radix.Trigger>
        ))}
      </Radix.List>
      {isCrowded && (
        <Menu
          entries={props.tabs.map(({ name, label }) => ({
            label,
            checked: name === value,
            run: () => props.onChange(name),
          }))}
        >
          <IconButton icon={ChevronsUpDown} label={`${props.label}: all tabs`} />
        </Menu>
      )}
    </Radix.Root>
  );
}

function showChosen(list: HTMLElement | null): void {
  list?.querySelector("[data-state=active]")?.scrollIntoView({ block: "nearest" });
}

/** True when some tabs are in a row that is not visible. */
function useCrowded(list: { readonly current: HTMLElement | null }): boolean {
  const [isCrowded, setCrowded] = useState(false);
  useLayoutEffect(() => {
    const element = list.current!;
    const measure = () => {
      setCrowded(element.scrollHeight > element.clientHeight + 1);
      showChosen(element);
    };
    const sizes = new ResizeObserver(measure);
    sizes.observe(element);
    return () => sizes.disconnect();
  }, [list]);
  return isCrowded;
}
