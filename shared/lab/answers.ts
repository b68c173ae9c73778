/** The answers and refusals of a node in the form of the contract. */
import type { DataAnswer } from "../contract/contract.ts";
import { LabError, type LabErrorCode } from "../contract/errors.ts";
import type { Shortfall } from "../shortfall.ts";

/** The node's error codes that mean the same here. Any other refusal is "refused". */
const codes: Readonly<Record<string, LabErrorCode>> = {
  bad_input: "bad_input",
  bad_quorum: "bad_input",
  bad_context: "bad_input",
  bad_value: "bad_input",
  too_large: "bad_input",
  timed_out: "timed_out",
  compare_failed: "compare_failed",
  not_leader: "not_leader",
  internal: "internal",
};

export interface Refusal {
  readonly code: string;
  readonly message: string;
  /** True when absent. */
  readonly definite?: boolean | undefined;
  readonly shortfall?: Shortfall | undefined;
}

/** The lab's client has given up, or its connection has failed. */
export class NoAnswer extends LabError {
  readonly #waitedMs: number;

  constructor(
    { code, message, definite, shortfall }: Pick<LabError, "code" | "message" | "definite" | "shortfall">,
    waitedMs: number,
  ) {
    super(code, message, definite, undefined, shortfall);
    this.#waitedMs = waitedMs;
  }

  get waitedMs(): number {
    return this.#waitedMs;
  }
}

/** A node has responded with an error. */
export class NodeRefusal extends LabError {
  readonly #nodeCode: string;

  constructor({ code, message, definite, shortfall }: Refusal) {
    super(codes[code] ?? "refused", message, definite, undefined, shortfall);
    this.#nodeCode = code;
  }

  /** The code of the HTTP API, of which the lab's contract has only some. */
  get nodeCode(): string {
    return this.#nodeCode;
  }
}

export const refusalOf = (refusal: Refusal): LabError => new NodeRefusal(refusal);

/** The field `shown`, if readers see other values than the stored versions. */
export function shownBeside(
  versions: DataAnswer["values"],
  shown: readonly string[],
): Pick<DataAnswer, "shown"> {
  const areSame =
    shown.length === versions.length && versions.every(({ value }, index) => value === shown[index]);
  return areSame ? {} : { shown };
}

/** The answer of a kind that has keys, but neither dots nor a ring. */
export const plainAnswer = (
  node: string,
  key: string,
  values: readonly string[],
  latencyMs: number,
): DataAnswer => ({
  key,
  values: values.map((value) => ({ value, dot: "" })),
  context: {},
  coordinator: node,
  replicas: [],
  successful: [],
  failed: [],
  latencyMs,
});
