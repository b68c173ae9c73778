/** Sends any JSON body to a node of a program. */
import { create } from "zustand";
import { parseJson } from "../../../shared/text/json.ts";
import { isRecord } from "../../../shared/events/detail.ts";
import type { Json } from "../../../shared/events/event.ts";
import { Field, TextArea } from "../../base/ui/field.tsx";
import { requestKinds } from "../../hosting/actions.ts";
import { RequestForm } from "../../hosting/request-form.tsx";

/** What was typed stays while the form is closed. */
const useTyped = create<{ readonly text: string | null }>()(() => ({ text: null }));

/** Returns a sentence when the text is not a body. */
function requestIn(text: string): { readonly kind: string } | string {
  const body = parseJson(text) as Json | undefined;
  if (!isRecord(body)) return 'A body is a JSON object, such as {"type": "read"}.';
  const { type, ...fields } = body;
  if (typeof type !== "string" || type === "") return 'A body needs a "type", such as "read".';
  if ("kind" in fields) return 'The lab cannot send a field named "kind": rename it.';
  return { kind: type, ...fields };
}

export function BodyForm() {
  const text = useTyped().text ?? `{"type": "${requestKinds()[0]}"}`;
  return (
    <RequestForm request={requestIn(text)} nodeLabel="To node">
      <Field
        label="Body"
        hint="The lab adds the “msg_id” field. If a workload request has only a “type” field, the lab also adds the next value."
      >
        {(control) => (
          <TextArea
            {...control}
            data-focus
            spellCheck={false}
            value={text}
            onChange={({ target }) => useTyped.setState({ text: target.value })}
          />
        )}
      </Field>
    </RequestForm>
  );
}
