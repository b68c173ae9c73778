import { type ComponentProps, type ReactNode, useId } from "react";
import { cx } from "./cx.ts";
import styles from "./field.module.css";

interface Labelled {
  readonly label: string;
  readonly hint?: ReactNode;
  readonly error?: string | null | undefined;
}

/** A form control with its label, and a hint or an error below. */
export function Field(
  props: Labelled & {
    readonly children: (control: { readonly id: string; readonly "aria-describedby": string }) => ReactNode;
  },
) {
  const id = useId();
  const noteId = `${id}-note`;
  const error = props.error ?? null;
  return (
    <div className={styles["field"]}>
      <label htmlFor={id} className={styles["label"]}>
        {props.label}
      </label>
      {props.children({ id, "aria-describedby": noteId })}
      <p
        id={noteId}
        className={cx(styles["note"], error !== null && styles["error"])}
        role={error === null ? undefined : "alert"}
      >
        {error ?? props.hint}
      </p>
    </div>
  );
}

type Plain<Tag extends "input" | "select" | "textarea"> = Omit<ComponentProps<Tag>, "className">;

export function Input({ mono, ...rest }: Plain<"input"> & { readonly mono?: boolean }) {
  return (
    <input className={cx(styles["control"], mono === true && styles["mono"])} spellCheck={false} {...rest} />
  );
}

export function TextArea(props: Plain<"textarea">) {
  return <textarea className={cx(styles["control"], styles["area"])} {...props} />;
}

export function InputField(
  props: Labelled & ComponentProps<typeof Input> & { readonly onValue?: (text: string) => void },
) {
  const { label, hint, error, onValue, ...rest } = props;
  return (
    <Field {...{ label, hint, error }}>
      {(control) => <Input {...control} onChange={({ target }) => onValue?.(target.value)} {...rest} />}
    </Field>
  );
}

interface Choices<Value> {
  readonly value: Value;
  /** Values with their labels, after the options that are children. */
  readonly options?: readonly (readonly [value: string | number, label: ReactNode])[];
  readonly onValue?: (value: NoInfer<Value> & string) => void;
}

type SelectProps<Value> = Omit<Plain<"select">, "value"> & Choices<Value>;

export function Select<Value extends string | number>(props: SelectProps<Value>) {
  const { options = [], onValue, children, ...rest } = props;
  return (
    <select
      className={cx(styles["control"], styles["select"])}
      onChange={({ target }) => onValue?.(target.value as Value & string)}
      {...rest}
    >
      {children}
      {options.map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}

export function SelectField<Value extends string | number>(props: Labelled & SelectProps<Value>) {
  const { label, hint, error, ...rest } = props;
  return <Field {...{ label, hint, error }}>{(control) => <Select<Value> {...control} {...rest} />}</Field>;
}
