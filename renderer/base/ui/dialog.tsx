import { X } from "lucide-react";
import { type ReactNode, useEffect, useId, useRef } from "react";
import { listenOn } from "../listen.ts";
import { IconButton } from "./button.tsx";
import { cx } from "./cx.ts";
import styles from "./dialog.module.css";
import { useScrollFocus } from "./use-scroll-focus.ts";

/** The last one is on top. */
const openDialogs: HTMLDialogElement[] = [];

/**
 * A modal dialog of the browser. The browser keeps the focus inside, disables the rest of the page, and closes the
 * dialog with Escape. Mount it only while it is open. The element with `data-focus` gets the focus.
 */
export function Dialog(props: {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** The buttons, with the main one last. They stay in view while the content scrolls. */
  readonly actions?: ReactNode;
  readonly size?: "small" | "large";
  /** True when the content has its own heading, such as a search field. The title is then only for screen readers. */
  readonly bare?: boolean;
}) {
  const element = useRef<HTMLDialogElement>(null);
  const body = useScrollFocus<HTMLDivElement>();
  const titleId = useId();
  const { onClose } = props;
  useEffect(() => {
    const dialog = element.current!;
    dialog.showModal();
    openDialogs.push(dialog);
    const wanted = dialog.querySelector<HTMLElement>("[data-focus]");
    (wanted ?? dialog).focus();
    if (wanted instanceof HTMLInputElement) wanted.select();
    const ending = new AbortController();
    const on = listenOn(dialog, ending.signal);
    on("cancel", (event) => {
      event.preventDefault();
      onClose();
    });
    const closeOnEscape = (event: KeyboardEvent) => {
      if (event.key !== "Escape") return;
      // Otherwise the browser would go on to close the dialog below this one.
      event.preventDefault();
      onClose();
    };
    // A tooltip inside of the dialog would handle the first Escape, and the dialog would stay open.
    on("keydown", closeOnEscape);
    // When the focused control is removed or disabled, keys go to the body, and would act on the window behind.
    const takeStrayKey = (event: KeyboardEvent) => {
      if (openDialogs.at(-1) !== dialog || event.composedPath().includes(dialog)) return;
      event.stopImmediatePropagation();
      dialog.focus();
      closeOnEscape(event);
    };
    window.addEventListener("keydown", takeStrayKey, { capture: true, signal: ending.signal });
    on("pointerdown", (event) => {
      if (event.target === dialog) onClose();
    });
    return () => {
      ending.abort();
      openDialogs.splice(openDialogs.indexOf(dialog), 1);
      dialog.close();
    };
  }, [onClose]);
  const bare = props.bare === true;
  return (
    <dialog
      ref={element}
      tabIndex={-1}
      className={cx(styles["dialog"], props.size === "large" && styles["large"])}
      aria-labelledby={bare ? undefined : titleId}
      aria-label={bare ? props.title : undefined}
    >
      <div className={styles["frame"]}>
        {!bare && (
          <header className={styles["head"]}>
            <h2 id={titleId} className={styles["title"]}>
              {props.title}
            </h2>
            <IconButton icon={X} label="Close" onClick={onClose} />
          </header>
        )}
        <div ref={body} className={bare ? styles["bare"] : styles["body"]}>
          {props.children}
        </div>
        {props.actions !== undefined && <footer className={styles["actions"]}>{props.actions}</footer>}
      </div>
    </dialog>
  );
}
