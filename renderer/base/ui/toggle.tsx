import { Switch, ToggleGroup } from "radix-ui";
import { type ReactNode, useId } from "react";
import styles from "./toggle.module.css";

/** A switch that takes effect at once. */
export function Toggle(props: {
  readonly label: string;
  readonly checked: boolean;
  readonly onChange: (checked: boolean) => void;
}) {
  const id = useId();
  return (
    <span className={styles["toggle"]}>
      <Switch.Root
        id={id}
        className={styles["track"]}
        checked={props.checked}
        onCheckedChange={props.onChange}
      >
        <Switch.Thumb className={styles["thumb"]} />
      </Switch.Root>
      <label htmlFor={id}>{props.label}</label>
    </span>
  );
}

/** A choice between a few options side by side. */
export function Choice<Name extends string>(props: {
  readonly label: string;
  readonly options: readonly {
    readonly name: Name;
    readonly label: ReactNode;
    /** The full name of the option, when its label is short. */
    readonly title?: string;
    /** One sentence that explains the option. */
    readonly about?: string;
    readonly isDisabled?: boolean;
  }[];
  readonly value: Name;
  readonly onChange: (name: Name) => void;
}) {
  return (
    <ToggleGroup.Root
      type="single"
      className={styles["choice"]}
      aria-label={props.label}
      value={props.value}
      onValueChange={(name) => {
        if (name !== "") props.onChange(name as Name);
      }}
    >
      {props.options.map((option) => (
        <ToggleGroup.Item
          key={option.name}
          value={option.name}
          className={styles["option"]}
          disabled={option.isDisabled}
          aria-label={option.title}
          title={option.about ?? option.title}
        >
          {option.label}
        </ToggleGroup.Item>
      ))}
    </ToggleGroup.Root>
  );
}

/** A choice in plain words behind its label, for places where buttons would compete with a picture. */
export function WordChoice<Name extends string>(
  props: Parameters<typeof Choice<Name>>[0] & { readonly isLabelHidden?: boolean },
) {
  return (
    <span className={styles["text"]}>
      {props.isLabelHidden !== true && <span aria-hidden>{props.label}:</span>}
      <Choice {...props} />
    </span>
  );
}
