/** What a test (`lightcone/test`) and the process of its lab say to each other. */
import type { Evidence } from "../../../shared/checks/types.ts";
import type { Json } from "../../../shared/events/event.ts";

/**
 * With this argument and a channel to its parent, the `lightcone` command is the lab of a test. If the test has a process
 * of its own, the id of its runner's process follows.
 */
export const testLabFlag = "--lab-of-a-test";

/** With this message, the test ends the run and still hears where it was kept. */
export const cancellation = "cancel";

/** The verdict of a run. */
export interface Outcome {
  readonly verdict: "holds" | "violated" | "unknown";
  /** The report as `lightcone run` prints it: the verdict, its proof and its evidence. */
  readonly text: string;
  /** What each check of the history rests on. */
  readonly evidence: readonly Evidence[];
  /** The full path of the run's folder. A run that holds has one only with `keep`. */
  readonly folder: string | null;
  /** The full path of report.html in that folder. */
  readonly page: string | null;
}

/** What a client has learnt of its operation. "fail": it certainly had no effect. "unknown": it may have had one. */
export type Answer =
  | { readonly outcome: "ok"; readonly value: Json }
  | { readonly outcome: "fail" | "unknown"; readonly value?: undefined; readonly error: string };

/** The first message. */
export type Opening = {
  readonly seed?: number | undefined;
  readonly out?: string | undefined;
  readonly keep?: boolean | undefined;
} & (
  | {
      readonly kind: "scenario";
      readonly file: string;
      readonly allowCode?: boolean | undefined;
      readonly simulate?: boolean | undefined;
    }
  /** `source` is a scenario as a file has it, without steps. Its load may lack `for`. */
  | { readonly kind: "system"; readonly source: Readonly<Record<string, unknown>> }
);

/** Each value is as the test wrote it, so the lab must check it. */
export type Request =
  | { readonly kind: "act"; readonly name: string; readonly value: unknown }
  | { readonly kind: "call"; readonly node: unknown; readonly request: object; readonly client: unknown }
  | { readonly kind: "wait"; readonly duration: unknown }
  | { readonly kind: "wait-for"; readonly condition: unknown; readonly within: unknown }
  /** Unless it is refused, it is answered by the end of the run. */
  | { readonly kind: "verify" };

export interface Asked {
  readonly id: number;
  readonly request: Request;
}

export interface Ready {
  readonly nodes: readonly string[];
  /** By node and name, the ports that the servers bind. */
  readonly ports: Readonly<Record<string, Readonly<Record<string, { readonly listen: number }>>>>;
  readonly password: string;
  /** The names of the actions that become methods. */
  readonly actions: readonly string[];
}

/** The opening is the request 0. "end" or "failure" is the last message, after which the test closes the channel. */
export type FromLab =
  | { readonly kind: "reply"; readonly id: number; readonly result?: Ready | Answer | undefined }
  | { readonly kind: "refusal"; readonly id: number; readonly message: string }
  /** Before the last message, if that makes no error which would show them. */
  | { readonly kind: "warnings"; readonly warnings: readonly string[] }
  | { readonly kind: "end"; readonly outcome: Outcome }
  /** `page`: the report of a run that was cancelled, and kept. */
  | { readonly kind: "failure"; readonly message: string; readonly page?: string | null };
