/** A small form that opens below a button, and leaves the rest of the window usable. */
import { Popover as Radix } from "radix-ui";
import type { ReactElement, ReactNode } from "react";
import { keepFocus } from "../pointer-focus.ts";
import { onEscape } from "./escape.ts";
import styles from "./popover.module.css";

/** The element with `data-focus` gets the focus. The children are rendered only while it is open. */
export function Popover(props: {
  readonly label: string;
  readonly button: ReactElement;
  readonly isOpen: boolean;
  readonly onOpenChange: (isOpen: boolean) => void;
  readonly children: ReactNode;
}) {
  return (
    <Radix.Root open={props.isOpen} onOpenChange={props.onOpenChange}>
      <Radix.Trigger asChild>{props.button}</Radix.Trigger>
      <Radix.Portal>
        <Radix.Content
          asChild
          align="start"
          sideOffset={6}
          collisionPadding={8}
          onOpenAutoFocus={focusWanted}
          onCloseAutoFocus={keepFocus}
          onKeyDown={onEscape(() => props.onOpenChange(false))}
        >
          {/* In a dialog element, the window's one-letter keys are off. */}
          <dialog open className={styles["popover"]} aria-label={props.label}>
            {props.children}
          </dialog>
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

function focusWanted(event: Event): void {
  const wanted = (event.target as HTMLElement).querySelector<HTMLElement>("[data-focus]");
  if (wanted === null) return;
  event.preventDefault();
  wanted.focus({ preventScroll: true });
  if (wanted instanceof HTMLInputElement) wanted.select();
}
