/** The forms for the load's client and for the nodes' capacity. */
import { useState } from "react";
import { z } from "zod";
import { openRequestsMax } from "../../shared/lab/load-limits.ts";
import { capacityCaveat, capacitySchema, hotKeyCaveat, queueMax } from "../../shared/overload/capacity.ts";
import { clientSchema, typicalDriver } from "../../shared/overload/client-settings.ts";
import { loadRate } from "../../shared/overload/load-rate.ts";
import { retryCost, standardTokens } from "../../shared/overload/retry-budget.ts";
import { capitalised, withCommas } from "../../shared/text/phrases.ts";
import { formatDuration } from "../../shared/text/settings/phrases.ts";
import { parseBySchema } from "../../shared/text/settings/shape.ts";
import { closeOverlay, labStore } from "../base/store.ts";
import { Button } from "../base/ui/button.tsx";
import styles from "../base/ui/dialog-form.module.css";
import { InputField, SelectField } from "../base/ui/field.tsx";
import { FormDialog } from "../base/ui/form.tsx";
import { sendLoad } from "./set-load.ts";

/** Keeps the texts of a form, and reads them with a schema. `value` is null while a field has an error. The `optional` fields may be empty. */
function useFields<Schema extends z.ZodType, Name extends string>(
  schema: Schema,
  first: Record<Name, string>,
  optional: readonly NoInfer<Name>[] = [],
) {
  const [texts, setTexts] = useState(first);
  const source = Object.fromEntries(
    Object.entries<string>(texts)
      .filter(([name, text]) => text.trim() !== "" || !optional.includes(name as Name))
      .map(([name, text]) => [name, /^\s*-?[\d.]+\s*$/.test(text) ? Number(text) : text]),
  );
  const parsed = parseBySchema(schema, { source }, "the form");
  const problems = "problems" in parsed ? parsed.problems : [];
  const field = (name: Name) => {
    const problem = problems.find(({ path }) => path[0] === name)?.message.replace(`"${name}"`, "it");
    return {
      value: texts[name],
      onValue: (text: string) => setTexts({ ...texts, [name]: text }),
      error: problem === undefined ? null : `${capitalised(problem)}.`,
    };
  };
  return { value: "value" in parsed ? parsed.value : null, field };
}

const loadSchema = clientSchema.extend({
  rate: loadRate,
  idempotent: z.enum(["sent", "omitted"]),
});

export function ClientDialog() {
  const [{ load, pace }] = useState(() => labStore.getState().lab!);
  const client = load.client ?? typicalDriver;
  const { value, field } = useFields(
    loadSchema,
    {
      rate: String(load.opsPerSecond),
      timeout: formatDuration(client.timeout),
      retries: String(client.retries),
      backoff: formatDuration(client.backoff),
      retryOn: client.retryOn,
      keys: client.keys,
      budget: String(client.budget ?? ""),
      deadline: client.deadline === undefined ? "" : formatDuration(client.deadline),
      idempotent: client.idempotent === false ? "omitted" : "sent",
    },
    ["budget", "deadline"],
  );
  const submit = async ({ rate, idempotent, ...others }: z.output<typeof loadSchema>): Promise<void> => {
    const chosen = { ...others, ...(idempotent === "omitted" && { idempotent: false }) };
    if (await sendLoad({ running: true, opsPerSecond: rate, client: chosen })) closeOverlay();
  };
  return (
    <FormDialog
      title="Load client"
      className={styles["form"]}
      onClose={closeOverlay}
      submitLabel={load.running ? "Apply" : "Start the load"}
      onSubmit={value && (() => submit(value))}
    >
      <div className={styles["pair"]}>
        <InputField label="Requests a second" data-focus inputMode="decimal" {...field("rate")} />
        <SelectField
          label="Keys"
          options={[
            ["uniform", "uniform"],
            ["zipfian", "Zipfian: a few hot keys"],
          ]}
          hint={hotKeyCaveat}
          {...field("keys")}
        />
        <InputField label="Timeout" hint="Of each attempt, such as 500 ms." {...field("timeout")} />
        <InputField
          label="Deadline"
          hint="Of all attempts together."
          placeholder="none"
          {...field("deadline")}
        />
        <InputField
          label="Retries"
          hint="Of each request, at most."
          inputMode="numeric"
          {...field("retries")}
        />
        <InputField
          label="Retry budget"
          hint={`In tokens: a retry costs ${retryCost}. AWS's SDKs have ${standardTokens}.`}
          placeholder="none"
          inputMode="numeric"
          {...field("budget")}
        />
        <InputField
          label="Backoff"
          hint="It doubles with each retry, with full jitter."
          {...field("backoff")}
        />
        <SelectField
          label="Retry on"
          options={[
            ["other-node", "another node"],
            ["same-node", "the same node"],
          ]}
          {...field("retryOn")}
        />
        <SelectField
          label="Idempotency keys"
          hint="Without one, a retried write may apply twice."
          options={[
            ["sent", "sent with each write"],
            ["omitted", "omitted"],
          ]}
          {...field("idempotent")}
        />
      </div>
      <p className={styles["hint"]}>
        Requests keep their rate however slow the cluster is, up to {withCommas(openRequestsMax)} in flight.
        {pace === "slow" &&
          " The lab is in slow motion, where the timeout and the deadline are at least 10 s."}
      </p>
    </FormDialog>
  );
}

async function setCapacity(capacity: z.output<typeof capacitySchema> | null): Promise<void> {
  if ((await labStore.getState().run("capacity.set", { capacity })) !== undefined) closeOverlay();
}

export function CapacityDialog() {
  const [{ capacity, nodes, load }] = useState(() => labStore.getState().lab!);
  const { value, field } = useFields(capacitySchema, {
    rate: String(capacity?.rate ?? 20),
    queue: String(capacity?.queue ?? queueMax),
  });
  const total = value && withCommas(Math.round(10 * value.rate * nodes.length) / 10);
  const hints = [
    total && `${total} a second in all.`,
    load.running && `The load sends ${load.opsPerSecond}.`,
  ];
  return (
    <FormDialog
      title="Node capacity"
      className={styles["form"]}
      onClose={closeOverlay}
      submitLabel="Apply"
      onSubmit={value && (() => setCapacity(value))}
      beforeCancel={capacity && <Button onClick={() => void setCapacity(null)}>Remove the limit</Button>}
    >
      <div className={styles["pair"]}>
        <InputField
          label="Requests a second per node"
          hint={hints.filter(Boolean).join(" ")}
          data-focus
          inputMode="decimal"
          {...field("rate")}
        />
        <InputField
          label="Queue length"
          hint="A full queue rejects with 503 busy."
          inputMode="numeric"
          {...field("queue")}
        />
      </div>
      <p className={styles["hint"]}>
        {capacityCaveat} A node admits client requests in their order of arrival, also those that their
        clients have abandoned. Capacity is charged only where a request enters: replica work, hints and
        repair are free. Ending the faults leaves the limit in place.
      </p>
    </FormDialog>
  );
}
