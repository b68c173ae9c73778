/** The entry `lightcone/test`: real systems in a test of vitest, `node:test` or any other runner. */
import { fileURLToPath } from "node:url";
import type { Answer, Opening, Outcome, Ready, Request } from "../cli/test-lab/messages.ts";
import { LabProcess, type Reply } from "./test/lab-process.ts";
import type { RunOptions, ScenarioOptions, System, SystemOptions } from "./test/types.ts";

export type { Answer, Outcome } from "../cli/test-lab/messages.ts";
export type { RunOptions, ScenarioOptions, System, SystemOptions } from "./test/types.ts";

/** A run is violated, or its verdict is unknown. The message is its report, with the path of its page. */
export class VerdictError extends Error {
  override readonly name: string = "VerdictError";
  readonly #outcome: Outcome;

  constructor(outcome: Outcome) {
    super(outcome.text);
    this.#outcome = outcome;
  }

  // Runners print the fields of an error, and would show the report twice.
  get outcome(): Outcome {
    return this.#outcome;
  }
}

/** Resolves when every node is ready. Rejects with a VerdictError when a server does not start. */
export async function startSystem(options: SystemOptions): Promise<System> {
  const { signal, seed, out, keep, system, nodes, settings, ...parts } = options;
  const kind = pathOf(system);
  if (typeof kind !== "string")
    throw new TypeError('startSystem needs "system": a name, or the path of a system file.');
  const source = {
    name: `A test of ${kind.split(/[\\/]/).at(-1)!}`,
    cluster: { kind, nodes, settings },
    ...(JSON.parse(JSON.stringify(parts, withPaths)) as object),
  };
  const lab = await LabProcess.start(signal);
  const reply = await opened(lab, { kind: "system", source, ...runFieldsOf({ seed, out, keep }) });
  return systemOf(lab, resultOf(reply) as Ready);
}

/** Plays a scenario's file, or a shipped scenario, as `lightcone run` does. Rejects with a VerdictError unless it holds. */
export async function verifyScenario(file: string | URL, options: ScenarioOptions = {}): Promise<Outcome> {
  const { signal, allowCode, simulate } = options;
  const opening = {
    kind: "scenario",
    file: pathOf(file),
    allowCode,
    simulate,
    ...runFieldsOf(options),
  } as const;
  return heldOutcomeOf(await opened(await LabProcess.start(signal), opening));
}

/** A lab that has got no opening would keep the runner alive. */
async function opened(lab: LabProcess, opening: Opening): Promise<Reply> {
  try {
    return await lab.open(opening);
  } catch (error) {
    await lab.close();
    throw error;
  }
}

function systemOf(lab: LabProcess, { nodes, ports, password, actions }: Ready): System {
  const ask = async (request: Request) => resultOf(await lab.ask(request));
  const faults = actions.map((name) => [
    name.replaceAll(/-(.)/g, (_, letter: string) => letter.toUpperCase()),
    async (value: unknown = {}) => void (await ask({ kind: "act", name, value })),
  ]);
  const own: Pick<
    System,
    "nodes" | "password" | "address" | "call" | "wait" | "waitFor" | "verify" | "close"
  > &
    AsyncDisposable = {
    nodes,
    password,
    address: (node, port) => addressIn(ports, node, port),
    call: async (node, kind, { client, ...argument } = {}) =>
      (await ask({ kind: "call", node, client, request: { ...argument, kind } })) as Answer,
    wait: async (duration) => void (await ask({ kind: "wait", duration })),
    waitFor: async (condition, { within } = {}) => void (await ask({ kind: "wait-for", condition, within })),
    verify: async () => heldOutcomeOf(await lab.ask({ kind: "verify" })),
    close: () => lab.close(),
    [Symbol.asyncDispose]: () => lab.close(),
  };
  return { ...Object.fromEntries(faults), ...own } as System;
}

function addressIn(ports: Ready["ports"], node: string, port: string): ReturnType<System["address"]> {
  if (!Object.hasOwn(ports, node))
    throw new TypeError(`There is no node "${node}": name one of ${Object.keys(ports).join(", ")}.`);
  const own = ports[node]!;
  if (!Object.hasOwn(own, port))
    throw new TypeError(`${node} has no port "${port}": it has ${Object.keys(own).join(", ") || "none"}.`);
  return { host: "127.0.0.1", port: own[port]!.listen };
}

function resultOf(reply: Reply): Ready | Answer | undefined {
  if (reply.kind === "reply") return reply.result;
  heldOutcomeOf(reply);
  throw new Error("The system has ended with its verdict: await each step before verify().");
}

function heldOutcomeOf(reply: Reply): Outcome {
  if (reply.kind === "abort") throw reply.reason;
  if (reply.kind === "reply") throw new Error("The lab has answered without a verdict.");
  if (reply.kind !== "end") throw new Error(reply.message);
  if (reply.outcome.verdict !== "holds") throw new VerdictError(reply.outcome);
  return reply.outcome;
}

const runFieldsOf = ({ seed, out, keep }: RunOptions) => ({ seed, keep, out: out && pathOf(out) });

/** A runner that imitates a browser has a class URL of its own. */
const isUrl = (value: unknown): value is URL =>
  typeof value === "object" && value !== null && "href" in value;

const pathOf = (path: string | URL): string => (isUrl(path) ? fileURLToPath(path.href) : path);

/** For `JSON.stringify`, which has turned a URL into its text already. */
function withPaths(this: Record<string, unknown>, key: string, value: unknown): unknown {
  const written = this[key];
  return isUrl(written) && typeof value === "string" ? pathOf(written) : value;
}
