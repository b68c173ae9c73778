/** A short notation for histories of transactions. */
import type { Step, Txn } from "./twin.ts";

/**
 * "wx1 ry-" writes 1 to x and finds y empty; "ax1 rx[1,2]" appends and reads a list; "!" fails, "?" gets no answer.
 * Transactions overlap across "|", and follow each other across ";". Each place between two ";" is one client.
 */
export const told = (text: string): Txn[] =>
  text.split(";").flatMap((round, at) =>
    round.split("|").map((txn, client): Txn => ({
      process: String(client),
      steps: [...txn.matchAll(/([arw])([xyz])(\S+)/g)].map(([, kind, key, value]): Step => [
        kind === "a" ? "append" : (kind as "r" | "w"),
        key!,
        value === "-" ? null : JSON.parse(value!),
      ]),
      invoked: 100 * at + client,
      returned: 100 * at + 50 + client,
      outcome: txn.includes("!") ? "fail" : txn.includes("?") ? "unknown" : "ok",
    })),
  );
