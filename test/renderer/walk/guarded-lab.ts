/** The lab of a walk. It notes each command of the window, and refuses those that would reach beyond the walk. */
import type { CommandName, CommandParams } from "../../../shared/contract/contract.ts";
import { badInput } from "../../../shared/contract/errors.ts";
import type { LabService } from "../../../shared/contract/server.ts";

export interface Sent {
  readonly name: CommandName;
  readonly params: Readonly<Record<string, unknown>>;
}

const nodesMax = 8;
/** These would keep both cores busy for minutes. */
const cancels: Partial<Record<CommandName, CommandName>> = {
  "hunt.start": "hunt.cancel",
  "algorithm.hunt": "algorithm.cancel",
  "algorithm.explore": "algorithm.cancel",
  "check.run": "check.cancel",
  "speed.start": "speed.cancel",
  "experiment.run": "experiment.cancel",
};
const cancelMs = 3_000;

/** Typed text must not become an address, a path or a program. */
function refusalOf({ name, params }: Sent, ownAddresses: readonly string[]): string | null {
  if (name === "cluster.join")
    return (params["addresses"] as string[]).every((each) => ownAddresses.includes(each))
      ? null
      : "A walk joins only its own nodes.";
  if (name === "clients.locate") return "A walk has no outside clients.";
  if (name !== "cluster.new") return null;
  const { kind = "store", nodes, storage } = params as CommandParams<"cluster.new">;
  if (/^(program|system)$|[/\\.]/.test(kind) || "logDir" in (storage ?? {}))
    return "A walk starts no other programs, and stays in its data directory.";
  return typeof nodes === "number" && nodes > nodesMax ? `A walk starts at most ${nodesMax} nodes.` : null;
}

export class GuardedLab implements LabService {
  readonly sent: Sent[] = [];
  readonly on: LabService["on"];
  readonly #lab: LabService;
  readonly #ownAddresses: readonly string[];

  constructor(lab: LabService, ownAddresses: readonly string[]) {
    [this.#lab, this.#ownAddresses] = [lab, ownAddresses];
    this.on = (name, listener) => lab.on(name, listener);
  }

  async dispatch(name: CommandName, params: unknown): Promise<unknown> {
    const sent = { name, params: params as Sent["params"] };
    const refusal = refusalOf(sent, this.#ownAddresses);
    if (refusal !== null) throw badInput(refusal);
    this.sent.push(sent);
    const cancel = cancels[name];
    // The work may be over by then, or the lab closed.
    if (cancel) setTimeout(() => void this.#lab.dispatch(cancel, {}).catch(() => null), cancelMs).unref();
    return this.#lab.dispatch(name, params);
  }
}
