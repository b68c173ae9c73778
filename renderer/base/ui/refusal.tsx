/** How a control that cannot work says why: beside it for the pointer and the focus, and as a message when pressed. */
import { Ban } from "lucide-react";
import type { ReactElement, ReactNode, SyntheticEvent } from "react";
import { showToast } from "../toasts.ts";
import styles from "./tooltip.module.css";
import { Tooltip } from "./tooltip.tsx";

export const tellProblem = (problem: string): void => showToast({ level: "info", text: problem });

/** The attributes of such a control. `disabled` would hide it from the keyboard, and its reason with it. */
export const refusing = (problem: string) => ({
  "aria-disabled": true,
  "aria-description": problem,
  onClick(event: SyntheticEvent) {
    event.preventDefault();
    tellProblem(problem);
  },
});

export function ProblemTip(props: {
  readonly problem: string;
  /** The label of the control, if it is text. */
  readonly label?: ReactNode;
  readonly side?: "bottom" | "right";
  readonly children: ReactElement;
}) {
  const text = (
    <span className={styles["problem"]}>
      <Ban aria-hidden />
      <span>
        <b>
          {typeof props.label === "string" ? `“${props.label.replace(/…$/, "")}” is` : "This is"} not possible
        </b>
        {props.problem}
      </span>
    </span>
  );
  return (
    <Tooltip text={text} side={props.side ?? "bottom"}>
      {props.children}
    </Tooltip>
  );
}
