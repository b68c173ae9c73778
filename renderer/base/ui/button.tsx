import type { LucideIcon } from "lucide-react";
import type { ComponentProps, ReactNode } from "react";
import type { KeyText } from "../keys.ts";
import styles from "./button.module.css";
import { cx } from "./cx.ts";
import { ProblemTip, refusing } from "./refusal.tsx";
import { Tooltip } from "./tooltip.tsx";

type NativeProps = Omit<ComponentProps<"button">, "className" | "type">;

export interface ButtonProps extends NativeProps {
  /** `primary` for the most important action, `danger` for destructive ones, `quiet` inside of bars and rows. */
  readonly variant?: "plain" | "primary" | "danger" | "quiet";
  readonly icon?: LucideIcon | undefined;
  readonly type?: "button" | "submit";
  /** Why it cannot work. It is then greyed out, but takes the focus, and says so when it is pointed at or pressed. */
  readonly problem?: string | null | undefined;
  readonly children?: ReactNode;
}

export function Button(props: ButtonProps) {
  const { variant = "plain", icon: Icon, type = "button", problem = null, children, ...rest } = props;
  const button = (
    <button
      type={type}
      className={cx(styles["button"], styles[variant], problem !== null && styles["refused"])}
      {...rest}
      {...(problem !== null && { ...refusing(problem), disabled: false })}
    >
      {Icon !== undefined && <Icon className={styles["icon"]} aria-hidden />}
      {children}
    </button>
  );
  return problem === null ? (
    button
  ) : (
    <ProblemTip problem={problem} label={children}>
      {button}
    </ProblemTip>
  );
}

export interface IconButtonProps extends NativeProps {
  readonly icon: LucideIcon;
  /** The name for screen readers, also shown as a tooltip. */
  readonly label: string;
  readonly keys?: KeyText | undefined;
  /** For buttons that switch something on and off: whether it is on. */
  readonly pressed?: boolean;
  readonly variant?: "quiet" | "plain";
}

export function IconButton({
  icon: Icon,
  label,
  keys,
  pressed,
  variant = "quiet",
  ...rest
}: IconButtonProps) {
  return (
    <Tooltip text={label} keys={keys}>
      <button
        type="button"
        aria-label={label}
        aria-pressed={pressed}
        className={cx(styles["button"], styles["square"], styles[variant])}
        {...rest}
      >
        <Icon className={styles["icon"]} aria-hidden />
      </button>
    </Tooltip>
  );
}
