/** Sends any operation of a system's driver, from a client at a node. */
import { create } from "zustand";
import { withoutAbsent } from "../../../shared/fields.ts";
import { keyByHand, takesKey } from "../../../shared/kinds/system/live-operations.ts";
import { parseJson } from "../../../shared/text/json.ts";
import { InputField, SelectField } from "../../base/ui/field.tsx";
import { requestKinds } from "../../hosting/actions.ts";
import { RequestForm } from "../../hosting/request-form.tsx";

/** What was typed stays while the form is closed. */
const useTyped = create(() => ({ operation: "", key: "", value: "" }));

const valueHints: ReadonlyMap<string, string> = new Map([
  ["put", "Any text. Leave it empty for the next number."],
  ["add", "A number. Leave it empty for the next number."],
  ["cas", 'The old and the new value, as in ["1", "2"].'],
]);

export function OperationForm() {
  const { operation, key, value } = useTyped();
  const operations = requestKinds();
  const kind = operations.find((each) => each === operation) ?? operations[0] ?? "";
  const hasKey = !["add", "read"].includes(kind);
  const hasValue = !["get", "read", "delete"].includes(kind);
  const fields = withoutAbsent({
    key: hasKey && key !== "" ? key : undefined,
    value: !hasValue || value === "" ? undefined : kind === "put" ? value : (parseJson(value) ?? value),
  });
  return (
    <RequestForm request={{ kind, ...fields }} nodeLabel="Client at node">
      <SelectField
        label="Operation"
        data-focus
        value={kind}
        onValue={(next) => useTyped.setState({ operation: next })}
        options={operations.map((each) => [each, each])}
      />
      {hasKey && (
        <InputField
          label="Key"
          placeholder={takesKey(kind) ? keyByHand : "none"}
          value={key}
          onValue={(next) => useTyped.setState({ key: next })}
        />
      )}
      {hasValue && (
        <InputField
          label="Value"
          hint={valueHints.get(kind) ?? "JSON or a text, if the operation takes one."}
          value={value}
          onValue={(next) => useTyped.setState({ value: next })}
        />
      )}
    </RequestForm>
  );
}
