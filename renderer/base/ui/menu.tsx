import { Check, ChevronRight, type LucideIcon } from "lucide-react";
import { ContextMenu as Context, DropdownMenu as Dropdown } from "radix-ui";
import { type ReactElement, useState } from "react";
import { createPortal } from "react-dom";
import { isSupported, type Needing } from "../features.ts";
import type { KeyText } from "../keys.ts";
import { keepFocus } from "../pointer-focus.ts";
import { cx } from "./cx.ts";
import { onEscape } from "./escape.ts";
import { Kbd } from "./kbd.tsx";
import styles from "./menu.module.css";
import { ProblemTip, refusing } from "./refusal.tsx";

export interface MenuItem extends Needing {
  readonly label: string;
  /** A warning in a few words, after the label. */
  readonly note?: string | undefined;
  readonly icon?: LucideIcon | undefined;
  /** A dot of this colour stands in place of the icon, for an item that is a node. */
  readonly colour?: string | undefined;
  readonly keys?: KeyText | undefined;
  readonly danger?: boolean;
  readonly disabled?: boolean;
  /** Why it cannot work. It is then greyed out, and says so when it is pointed at or chosen. */
  readonly problem?: string | null | undefined;
  /** For items that can be switched on, or that are one of several options: whether the item is chosen. */
  readonly checked?: boolean;
  readonly run: () => void;
}

/** An entry of a menu: an item, a "separator" line, a heading or a submenu. */
export type MenuEntry =
  | MenuItem
  | "separator"
  | { readonly heading: string }
  | (Pick<MenuItem, "label" | "icon" | "colour" | "needs"> & { readonly entries: readonly MenuEntry[] });

/** A function is called only while the menu is open. */
type LazyEntries = readonly MenuEntry[] | (() => readonly MenuEntry[]);

/** Both kinds of menu have the same parts. `Parts` is the kind that is being drawn. */
type Parts = typeof Dropdown | typeof Context;

function Face(props: Pick<MenuItem, "label" | "icon" | "colour">) {
  const Icon = props.icon;
  return (
    <>
      <span className={styles["slot"]}>
        {Icon !== undefined && <Icon className={styles["icon"]} aria-hidden />}
        {props.colour !== undefined && (
          <span className={styles["dot"]} style={{ background: props.colour }} />
        )}
      </span>
      <span className={styles["label"]}>{props.label}</span>
    </>
  );
}

function Item({ parts: Parts, item }: { readonly parts: Parts; readonly item: MenuItem }) {
  const { problem = null } = item;
  const shared = {
    className: cx(styles["item"], item.danger === true && styles["danger"]),
    disabled: item.disabled === true,
    onSelect: () => item.run(),
    "aria-description": item.note,
    ...(problem !== null && { ...refusing(problem), disabled: false }),
  };
  const inside = (
    <>
      <Face label={item.label} icon={item.icon} colour={item.colour} />
      {item.note !== undefined && (
        <span className={styles["note"]} aria-hidden>
          {item.note}
        </span>
      )}
      {item.keys !== undefined && <Kbd keys={item.keys} />}
      {item.checked === true && <Check className={styles["icon"]} aria-hidden />}
    </>
  );
  const element =
    item.checked === undefined ? (
      <Parts.Item {...shared}>{inside}</Parts.Item>
    ) : (
      <Parts.CheckboxItem {...shared} checked={item.checked}>
        {inside}
      </Parts.CheckboxItem>
    );
  if (problem === null) return element;
  return (
    <ProblemTip problem={problem} label={item.label} side="right">
      {element}
    </ProblemTip>
  );
}

/** The reason that all items have in common, also those of submenus. Then nobody needs to open the menu to learn it. */
export function commonProblem(entries: readonly MenuEntry[]): string | null {
  const problems = entries.flatMap((entry) => {
    if (entry === "separator" || "heading" in entry) return [];
    return ["entries" in entry ? commonProblem(entry.entries) : (entry.problem ?? null)];
  });
  return problems.every((problem) => problem === problems[0]) ? (problems[0] ?? null) : null;
}

/** Leaves out what the cluster's kind of node does not have, and the lines that then separate nothing. */
const supported = (entries: readonly MenuEntry[]): readonly MenuEntry[] =>
  entries
    .filter((entry) => entry === "separator" || "heading" in entry || isSupported(entry))
    .filter((entry, index, all) => entry !== "separator" || (all[index + 1] ?? entry) !== entry);

function Entries({ parts: Parts, entries }: { readonly parts: Parts; readonly entries: LazyEntries }) {
  return supported(typeof entries === "function" ? entries() : entries).map((entry, index) => {
    if (entry === "separator") return <Parts.Separator key={`line-${index}`} className={styles["line"]} />;
    if ("heading" in entry) {
      return (
        <Parts.Label key={entry.heading} className={styles["heading"]}>
          {entry.heading}
        </Parts.Label>
      );
    }
    if (!("entries" in entry)) return <Item key={entry.label} parts={Parts} item={entry} />;
    const problem = commonProblem(entry.entries);
    if (problem !== null)
      return <Item key={entry.label} parts={Parts} item={{ ...entry, problem, run: () => undefined }} />;
    return (
      <Parts.Sub key={entry.label}>
        <Parts.SubTrigger className={styles["item"]}>
          <Face label={entry.label} icon={entry.icon} colour={entry.colour} />
          <ChevronRight className={styles["icon"]} aria-hidden />
        </Parts.SubTrigger>
        <Parts.Portal>
          <Parts.SubContent className={styles["menu"]} sideOffset={4} collisionPadding={8}>
            <Entries parts={Parts} entries={entry.entries} />
          </Parts.SubContent>
        </Parts.Portal>
      </Parts.Sub>
    );
  });
}

const dropdownLook = {
  className: styles["menu"],
  sideOffset: 5,
  align: "start",
  collisionPadding: 8,
} as const;

// Menus are not modal. For modal ones, Radix locks the page with a <style> element, which the window's content security
// policy forbids.

/** A menu that opens below the button inside of it. */
export function Menu(props: { readonly entries: LazyEntries; readonly children: ReactElement }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <Dropdown.Root modal={false} open={isOpen} onOpenChange={setOpen}>
      <Dropdown.Trigger asChild>{props.children}</Dropdown.Trigger>
      <Dropdown.Portal>
        <Dropdown.Content
          onCloseAutoFocus={keepFocus}
          onKeyDown={onEscape(() => setOpen(false))}
          {...dropdownLook}
        >
          <Entries parts={Dropdown} entries={props.entries} />
        </Dropdown.Content>
      </Dropdown.Portal>
    </Dropdown.Root>
  );
}

/** A menu that is open at a place of the window for as long as it is mounted. */
export function MenuAt(props: {
  readonly x: number;
  readonly y: number;
  readonly label: string;
  readonly entries: LazyEntries;
  readonly onClose: () => void;
}) {
  // An element around it may be the frame of fixed positions, so the place is marked in the body.
  const place = createPortal(
    <Dropdown.Trigger asChild>
      <span aria-hidden style={{ position: "fixed", left: props.x, top: props.y }} />
    </Dropdown.Trigger>,
    document.body,
  );
  return (
    <Dropdown.Root modal={false} open onOpenChange={props.onClose}>
      {place}
      <Dropdown.Portal>
        <Dropdown.Content
          aria-label={props.label}
          aria-labelledby={undefined}
          onKeyDown={onEscape(props.onClose)}
          {...dropdownLook}
        >
          <Entries parts={Dropdown} entries={props.entries} />
        </Dropdown.Content>
      </Dropdown.Portal>
    </Dropdown.Root>
  );
}

/** A menu that opens at the pointer with a right click or the menu key, anywhere on the element inside of it. */
export function ContextMenu(props: {
  readonly entries: readonly MenuEntry[];
  readonly children: ReactElement;
}) {
  const [isOpen, setOpen] = useState(false);
  return (
    <Context.Root modal={false} open={isOpen} onOpenChange={setOpen}>
      <Context.Trigger asChild>{props.children}</Context.Trigger>
      <Context.Portal>
        <Context.Content
          onCloseAutoFocus={keepFocus}
          onKeyDown={onEscape(() => setOpen(false))}
          className={styles["menu"]}
          collisionPadding={8}
        >
          <Entries parts={Context} entries={props.entries} />
        </Context.Content>
      </Context.Portal>
    </Context.Root>
  );
}
