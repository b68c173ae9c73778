/** A button of the lab's bar that opens a menu, and shows that by its arrow. */
import { ChevronDown } from "lucide-react";
import type { ReactNode } from "react";
import { Button } from "../base/ui/button.tsx";
import { Menu, type MenuEntry } from "../base/ui/menu.tsx";
import styles from "./lab-bar.module.css";

export function MenuButton(props: {
  readonly entries: () => readonly MenuEntry[];
  readonly children: ReactNode;
}) {
  return (
    <Menu entries={props.entries}>
      <Button>
        <span className={styles["face"]}>{props.children}</span>
        <ChevronDown className={styles["chevron"]} aria-hidden />
      </Button>
    </Menu>
  );
}
