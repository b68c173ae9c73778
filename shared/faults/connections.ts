/** The faults of real servers' connections: a reset, and the loss of the answer to a request that was carried out. */
import { z } from "zod";
import { label, nodeId, share } from "../text/settings/terms.ts";
import { listed } from "../text/listed.ts";
import { plural } from "../text/phrases.ts";
import type { Path, Problem } from "../text/settings/problem.ts";
import type { DetailOf } from "../events/typed.ts";
import { termsOf } from "./describe-network.ts";
import { linksText, pairProblems, someLinks } from "./network.ts";
import { action, type MenuCall, row } from "./row.ts";
import { drawLinks, onCluster, onLinks, type StormContext } from "./storm.ts";

export const answerLossSchema = z.strictObject({
  from: nodeId
    .optional()
    .describe("The node that opened the connection, or the location of the client. By default any."),
  to: nodeId.optional().describe("The node that responds. By default any."),
  callers: z
    .enum(["clients", "nodes"])
    .optional()
    .describe("Limits the fault to connections from clients, or from nodes. By default both."),
  after: label
    .optional()
    .describe(
      'Words in the request, such as "COMMIT" or "POST /pay|POST /book". By default any request that writes.',
    ),
  writes: z
    .array(z.string().regex(/^\s*[A-Za-z]/u, 'must begin with a verb, as in "INSERT INTO refunds"'))
    .min(1)
    .optional()
    .describe(
      'Limits the fault to these writes, each named by verb and target: "INSERT INTO refunds", "INCR balance:*" or "POST /accounts/*/pay". "A; B" is a transaction with both.',
    ),
  share: share
    .optional()
    .describe(
      "The share of matching responses that is lost: 1 by default. 0 ends an earlier fault with the same `from` and `to`.",
    ),
  times: z
    .number()
    .int()
    .min(1)
    .optional()
    .describe(
      "The fault ends after this many lost responses to writes, or to the requests that `after` names. Without `after`, each request that may write, such as a script, also loses up to this many responses.",
    ),
  as: z
    .enum(["reset", "timeout"])
    .optional()
    .describe("What the caller sees: a reset of its connection, which is the default, or silence."),
});
export type AnswerLoss = Omit<z.infer<typeof answerLossSchema>, "from" | "to"> & {
  readonly [End in "from" | "to"]?: string | undefined;
};

/** A recording may have any text in these fields. */
export type RecordedLoss = Pick<AnswerLoss, "share" | "times"> & {
  readonly [Field in "from" | "to" | "callers" | "after"]?: string | undefined;
} & { readonly writes?: readonly string[] | undefined };

const writesNamedMax = 3;

function requestsText({ after, writes }: RecordedLoss): string {
  if (writes === undefined) return after ?? "a write";
  const more = writes.length - writesNamedMax;
  const named = listed([...writes.slice(0, writesNamedMax), ...(more > 0 ? [`${more} more`] : [])], "or");
  return after === undefined ? named : `${after} (${named})`;
}

function callersText({ from, callers }: RecordedLoss): string {
  if (from === undefined) return callers === undefined ? "" : ` to ${callers}`;
  if (callers === undefined) return ` to ${from} and its clients`;
  return ` to ${callers === "clients" ? "the clients at " : ""}${from}`;
}

const waysText = (loss: RecordedLoss): string =>
  `${loss.to === undefined ? "" : ` of ${loss.to}`}${callersText(loss)}`;

/** "lose 30 % of the answers of db to app-1 after COMMIT". */
export function describeAnswerLoss(loss: RecordedLoss, noun = "response"): string {
  const { share: part = 1, times } = loss;
  if (part === 0) return `stop losing the ${noun}s${waysText(loss)}`;
  const amount = part === 1 ? "" : `${Number((100 * part).toFixed(2))} % of `;
  const which = times === undefined ? `${noun}s` : times === 1 ? `next ${noun}` : `next ${times} ${noun}s`;
  const limit = part < 1 && times !== undefined;
  return `lose ${amount}the ${limit ? `${noun}s` : which}${waysText(loss)} after ${requestsText(loss)}${limit ? `, at most ${times}` : ""}`;
}

function problems({ from, to, callers, after }: AnswerLoss, path: Path): Problem[] {
  if (callers === "nodes" && from !== undefined && from === to)
    return [
      {
        path: [...path, "to"],
        message: `only a client at ${from} connects to ${from}: write callers: clients`,
      },
    ];
  return after?.split("|").some((words) => words.trim() === "")
    ? [{ path: [...path, "after"], message: '"after" needs words on both sides of each |' }]
    : [];
}

/**
 * It names no receiver, because only the run knows which node takes the writes. A caller that waits for its time-out
 * sends nothing meanwhile, so most losses are resets.
 */
function planAnswerLoss({ draw, hasClients, instances }: StormContext) {
  const ways: z.infer<typeof answerLossSchema>[] = [
    {},
    ...(hasClients ? [{ callers: "clients" as const }] : []),
    ...(instances.length > 0 ? [{ callers: "nodes" as const, from: draw.one(instances) }] : []),
  ];
  const as: AnswerLoss["as"] = draw.below(5) === 0 ? "timeout" : "reset";
  return {
    places: ["answers"],
    begin: [action("lose-answers", { ...draw.one(ways), share: draw.between(3, 7) / 10, as })],
    end: [action("lose-answers", { share: 0 })],
  };
}

function resetSentence({ from, to, connections = 0 }: DetailOf<"reset">): string {
  const ends = termsOf({ from, to });
  const links = ends.length === 0 ? "all links" : `the link${ends.length === 1 ? "s" : ""}${ends.join("")}`;
  return `The lab reset ${plural(connections, "connection")} on ${links}.`;
}

/** Each connection carries bytes both ways, so one direction reaches all of them. */
const resetCall = (target: string, params: object): MenuCall => ({
  title: `Reset the connections of ${target}`,
  label: "Reset its connections",
  params,
});

export const connectionFaults = {
  reset: row(
    someLinks.describe(
      "Resets the TCP connections that carry bytes on a link. If `from` or `to` is omitted, it matches any node.",
    ),
    {
      needs: ["system"],
      onlyServersHave: "connections to reset",
      family: "link",
      commands: ["link.reset"],
      isInstant: true,
      aim: { isAtAll: ({ from, to }) => from === undefined && to === undefined, at: (from) => ({ from }) },
      describe: (links) => `reset the connections of ${linksText(links)}`,
      problems: pairProblems,
      storms: {
        reset: onLinks("The connections between two nodes, or between all, are reset.", (storm) => ({
          places: [],
          begin: [action("reset", drawLinks(storm))],
          end: [],
        })),
      },
      menu: {
        name: "reset",
        heading: "Reset connections",
        keywords: "tcp rst drop close sockets",
        keys: "Shift+X",
        node: (node) => resetCall(node, { from: node }),
        link: (from, to) => resetCall(`${from} – ${to}`, { from, to }),
        network: { title: "Reset all connections", label: "Reset all connections", params: {} },
      },
      events: {
        reset: {
          sentence: (_, reset) => resetSentence(reset),
          flag: (_, { from, to }) => `reset ${from ?? "all"} → ${to ?? "all"}`,
          isMomentary: true,
        },
      },
    },
  ),
  "lose-answers": row(
    answerLossSchema.describe(
      "Requests arrive and are executed, but their responses are lost, until everything is healed.",
    ),
    {
      needs: ["system"],
      onlyServersHave: "responses to lose",
      family: "link",
      commands: ["answers.lose"],
      isEnd: (loss) => loss.share === 0,
      chance: {
        decides: ({ share: part = 1 }) => part > 0 && part < 1,
        without: ({ share: _share, ...loss }, callers, request) => ({
          ...(request !== undefined && { after: request }),
          ...loss,
          callers: loss.callers ?? callers,
          times: 1,
        }),
      },
      // A scenario's steps are recorded in these words.
      describe: (loss) => describeAnswerLoss(loss, "answer"),
      problems,
      storms: {
        "lose-answers": {
          ...onCluster("Writes are executed, but a share of their responses is lost.", planAnswerLoss),
          worksOnOneNode: true,
        },
      },
      menu: {
        name: "lose-answer",
        heading: "Lose a node’s next response",
        keywords: "drop reply answer commit retry twice",
        node: (node) => ({
          title: `Lose the next response of ${node} to a write`,
          label: "Lose its next response to a write",
          params: { to: node, times: 1 },
        }),
      },
      events: {
        "lose-answers": {
          sentence: (_, loss) => `The lab began to ${describeAnswerLoss(loss)}.`,
          flag: (_, loss) => `lose responses${waysText(loss)}`,
          outline: ({ id }) => ({ begins: `answers ${id}` }),
          phase: "responses lost",
        },
        "end-answer-loss": {
          sentence: () => "The lab stopped losing responses.",
          flag: () => "responses pass again",
          outline: ({ ids = [] }) => ({ ends: ids.map((id) => `answers ${id}`) }),
        },
      },
    },
  ),
};
