/** What the store adds to the checking, playing and judging of scenarios. */
import type { Dialect } from "../../../scenario/dialect.ts";
import { upgradedDemonstration } from "./earlier-writes.ts";
import { applicationIn } from "./expectations/application.ts";
import { reducerMistake, storeJudges } from "./expectations/judges.ts";
import { storeLoad } from "./plan/load.ts";
import { Majority } from "./plan/majority.ts";
import { operatorFault } from "./plan/operators.ts";
import { isRaftFault, raftFault } from "./plan/raft.ts";
import { storeProblems } from "./problems.ts";
import { storeRecording } from "./recording.ts";
import { repeatableWrites } from "./retry-once.ts";
import { StoreWatch } from "./watch.ts";
import { storeClient } from "./client.ts";
import { checkedCalls, storePromises } from "./promises.ts";
import type { StoreFault } from "./format.ts";

export const storeDialect: Dialect = {
  problems: storeProblems,
  upgraded: upgradedDemonstration,
  watch: (cluster) => new StoreWatch(cluster),
  load: storeLoad,
  repeatableWrites,
  storm({ cluster }, draw, repairMs) {
    const majority = new Majority(cluster, repairMs);
    return {
      faultOf: (kind: StoreFault, nodes) =>
        isRaftFault(kind) ? raftFault(kind, nodes, cluster, draw) : operatorFault(kind, nodes, cluster, draw),
      allows: (fault, at) => majority.allows(fault, at),
      note: (fault, at, end) => majority.note(fault, at, end),
    };
  },
  client: () => storeClient,
  promises: storePromises,
  checked: checkedCalls,
  judges: storeJudges,
  mistakeIn: reducerMistake,
  nameOf(request) {
    if (request.kind === "steer") return request.order.kind;
    return request.kind === "act" ? request.act.kind : request.kind;
  },
  /** For two events of the application, only its own messages count. */
  causalityOf({ eventLog }, a, b) {
    const application = applicationIn(eventLog);
    return application.has(a.id) && application.has(b.id) ? application.causality : undefined;
  },
  recording: storeRecording,
};
