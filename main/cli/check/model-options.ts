/** The flags that say how a history is judged. `check` and `maelstrom test` both have them. */
import { Option } from "commander";
import { consistencyDefault, consistencyModels } from "../../../shared/checks/transactions/consistency.ts";
import { choiceOf } from "../arguments.ts";
import { listOf } from "../typed-values.ts";

export const consistencyModelsOption = (): Option =>
  new Option(
    "--consistency-models <names>",
    `the consistency models that transactions must satisfy, comma-separated (default: ${consistencyDefault})`,
  ).argParser(listOf(choiceOf(consistencyModels)));

export const maelstromRulesOption = (): Option =>
  new Option(
    "--maelstrom-rules",
    "judge by Maelstrom's rules, which require less evidence, so more histories pass",
  );
