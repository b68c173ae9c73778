/** The settings of a kind of node, as it describes them itself: a list for choices, a switch for a boolean, and a field for any other. */
import type { ReactNode } from "react";
import type { CommandParams } from "../../../shared/contract/contract.ts";
import type { KindInfo } from "../../../shared/contract/state.ts";
import { InputField, SelectField } from "./field.tsx";
import { Toggle } from "./toggle.tsx";

/** A kind's part of the dialog New cluster. */
export interface KindForm {
  readonly params: Omit<CommandParams<"cluster.new">, "nodes">;
  /** The number of nodes that is filled in when the kind is chosen. */
  readonly nodes?: string;
  /** Starts the cluster, for a form that shows a failure itself. Resolves to false then. */
  readonly start?: (params: CommandParams<"cluster.new">) => Promise<boolean>;
  readonly problem?: string | null;
  /** It stands between `besideNodes` and the other `fields`. */
  readonly hint: string | undefined;
  readonly aboveNodes?: ReactNode;
  readonly besideNodes?: ReactNode;
  readonly fields: ReactNode;
}

type Values = Readonly<Record<string, unknown>>;

export interface SettingsProps {
  readonly values: Values;
  readonly onChange: (values: Values) => void;
}

export function KindFields(props: SettingsProps & { readonly fields: KindInfo["settings"] }) {
  return props.fields.map(({ name, about, choices, default: usual }) => {
    const value = props.values[name] ?? usual;
    const set = (next: unknown) => props.onChange({ ...props.values, [name]: next });
    if (choices !== undefined) {
      const options = choices.map((choice) => [choice, choice] as const);
      return (
        <SelectField
          key={name}
          label={name}
          hint={about}
          value={value as string}
          onValue={set}
          options={options}
        />
      );
    }
    return typeof usual === "boolean" ? (
      <Toggle key={name} label={`${name}: ${about}`} checked={value === true} onChange={set} />
    ) : (
      <InputField
        key={name}
        label={name}
        hint={about}
        defaultValue={typeof value === "string" ? value : JSON.stringify(value)}
        onValue={(next) => set(parsed(next, usual))}
      />
    );
  });
}

/** An empty field means the default. The lab refuses a text where a number belongs, and says so. */
function parsed(typed: string, usual: unknown): unknown {
  if (typed.trim() === "") return usual;
  return typeof usual === "string" || Number.isNaN(Number(typed)) ? typed : Number(typed);
}
