/** How the events of the store are read. Imports and sketches are read in the same way. */
import { storeDiagramRules } from "./diagram-rules.ts";
import { glossary } from "./glossary.ts";
import { plainReader, type TraceReader } from "../../../trace/reader.ts";
import { cutsIn } from "./cuts.ts";
import { eventualDecisions } from "./decisions/decisions.ts";
import { sessionOfRequest } from "./decisions/sessions.ts";
import { numbersOfVersion, versionsCarried } from "./decisions/version-numbers.ts";
import { roleSpans, startsWithLog } from "./raft/role-spans.ts";
import { raftLabel } from "./raft/sentences.ts";
import { importedMessage } from "../../../trace/imported/imported.ts";
import { dottedVersionsAt } from "./replicas/key-history.ts";
import { ledgerOf } from "./replicas/ledger.ts";
import { isStrongIn, ringOwners } from "./owners.ts";
import { describeLedGroups, groupOfKey, groupsOf, isStaleLeaderIn } from "./raft/groups.ts";
import { raftDecisionsIn } from "./raft/decisions/decisions.ts";
import { carriedByRaft, strongNumbersOf } from "./raft/numbers.ts";
import { entriesOfKey } from "./raft/logged.ts";
import { strongCopies, knownStrongVersions } from "./raft/versions.ts";
import { storeSentence } from "./sentences.ts";
import { detailOf } from "../../../events/typed.ts";
import { needOf } from "./need.ts";
import { unusualSettings } from "./unusual-settings.ts";

/** The messages that belong to no request, but carry data or messages of an application. */
const carriers = new Set([
  "HANDOVER",
  "HINTS",
  "REPAIR",
  "REPAIRED",
  "CATCH_UP",
  "TELL",
  "BROADCAST",
  "ORDER",
]);

/** Further events that no other event of the same step comes before. */
const beginners = new Set(["raft-request", "event", "minted", "broadcast", "TELL", "snapshot-cut"]);

export const storeReader: TraceReader = {
  ...plainReader,
  beginsStep: (event, before) => beginners.has(event.name) || plainReader.beginsStep(event, before),
  diagramRules: storeDiagramRules,
  carriesData: ({ op, name, message }) =>
    op === "internal"
      ? carriers.has(name) || message?.startsWith(importedMessage) === true
      : op !== "membership",
  sentence: storeSentence,
  sessionOf: sessionOfRequest,
  chosenName: (event) => detailOf(event, "TELL").text,
  label: raftLabel,
  refusals: new Map([["STALE", "the ring had changed"]]),
  decisionsIn: (eventLog, step) => [...raftDecisionsIn(step), ...eventualDecisions(eventLog, step)],
  carriedBy: (eventLog, send, at) => [...carriedByRaft(send), ...versionsCarried(eventLog, send, at)],
  numbersOf: (eventLog, version) => strongNumbersOf(eventLog, version) ?? numbersOfVersion(eventLog, version),
  needOf,
  roles(eventLog, node) {
    const { hasGroups, spans } = roleSpans(eventLog, node);
    return spans.map(({ group, role, term, from, to }) => {
      const text = role === "leader" ? `leader${hasGroups ? ` of group ${group}` : ""}, term ${term}` : role;
      return { text, isLeader: role === "leader", from, to };
    });
  },
  cuts: (eventLog) =>
    [...cutsIn(eventLog)]
      .sort(([a], [b]) => a - b)
      .map(([epoch, events]) => ({
        text: `snapshot ${epoch}`,
        events,
        precedesMessage: (cut) => detailOf(cut, "snapshot-cut").from !== null,
      })),
  kept: (eventLog, node, at) => (startsWithLog(eventLog, node, at) ? "Raft log as on disk" : null),
  versionsAt: dottedVersionsAt,
  strongCopiesAt: (eventLog, { raft }, key, at) =>
    strongCopies(raft, key, knownStrongVersions(eventLog, key, at), () => entriesOfKey(eventLog, key, at)),
  isStrong: ({ replication }, key, consistency) =>
    replication !== null && (consistency === "" ? isStrongIn(replication, key) : consistency === "strong"),
  ownersOf: ringOwners,
  carrierOf: (eventLog, key, { name, node, at }) =>
    name === "raft-apply" ? "log" : (ledgerOf(eventLog).changeAt(key, node, at)?.by ?? "other"),
  leaderOf: (model, key) =>
    groupsOf(model).find(({ number }) => number === groupOfKey(model.raft, key))?.leader ?? null,
  describeLead: (model, node) => describeLedGroups(groupsOf(model), node),
  isStaleLeader: (model, node) => groupsOf(model).some((group) => isStaleLeaderIn(group, node)),
  glossary,
  unusualSettings,
  describeSettings({ replication }) {
    if (replication === null) return [];
    const { n, r, w } = replication;
    return [isStrongIn(replication, "") ? "Raft" : `N ${n}, R ${r}, W ${w}`];
  },
  updateIndexes: (eventLog) => void ledgerOf(eventLog),
};
