/**
 * `npm run -s bench -- [name…]`: measures and prints one JSON line per result. Without names it runs all but the long
 * ones. Numbers are never asserted: the machine may be shared.
 */
import setup from "../setup.ts";
import { checkKvSound, checkKvUnsound, checkRegister } from "./check.ts";
import { checkMillion, checkMillionKeyValue } from "./check-million.ts";
import { checkPorcupine } from "./check-porcupine.ts";
import { checkPublic } from "./check-public.ts";
import { clockSave, clockSaveBatch, clockSize } from "./clocks.ts";
import { largeValues, smallKeys } from "./data/data.ts";
import { explore } from "./explore.ts";
import { exploreBesideSpin } from "./explore-spin.ts";
import { faults } from "./faults.ts";
import { fidelity } from "./fidelity.ts";
import { handContinue } from "./hand-continue.ts";
import { hotIdempotent, hotSiblings } from "./hot-key.ts";
import { huntAlgorithm, huntPublished } from "./hunt.ts";
import { fourHours, liveMinute, liveTenMinutes } from "./feeding.ts";
import { importGrowth } from "./import.ts";
import { joinedLab } from "./joined-lab.ts";
import { labHeap } from "./lab-heap.ts";
import { fullFlush, logAppend, logAppendGroup, logAppendSync, logReplay, logValidate } from "./log.ts";
import { longLoad } from "./long-load.ts";
import { busy, calm, detectKill, formFive } from "./membership.ts";
import { merkle, merkleUpdate } from "./merkle.ts";
import { killDrawn, pictureAgeBusy } from "./overload.ts";
import { htmlPage } from "./page.ts";
import { reportPage } from "./report-page.ts";
import { proofs } from "./proofs.ts";
import { programLatency, programMessages } from "./program.ts";
import { put1, put64, strongGet64, strongPut1, strongPut64 } from "./put.ts";
import { put64WithTls } from "./put-shares.ts";
import { failover, raftCore, splitVotes } from "./raft.ts";
import { clusterSnapshot } from "./snapshots.ts";
import { chartMillion, foreignMillion, million, millionAsStory, tenMillion } from "./recording.ts";
import { recorder } from "./recorder.ts";
import { recoverFive, recoverMillion, recoverTail } from "./recover.ts";
import { allDemonstrations, simulateFive, simulateForAnHour, thousandMembers } from "./simulate.ts";
import { firstLesson, siteSize } from "./site.ts";
import { sizeOfCluster, sizeOfStore, sizeOfValues } from "./size.ts";
import { shortCommands, startToAddress, startToCluster } from "./start.ts";
import { storageMillion } from "./storage-view.ts";
import { systemEtcd, systemLatency } from "./system.ts";
import { eventToScreen, frames, framesSlow } from "./window.ts";
import { waits } from "./waits/waits.ts";
import { digests } from "./digests.ts";
import { causes } from "./causes.ts";
import { loadedCode } from "./loaded-code.ts";

const benches: Record<string, () => Promise<void>> = {
  "form-5": formFive,
  "detect-kill": detectKill,
  "put-64": put64,
  "put-1": put1,
  "strong-put-64": strongPut64,
  "strong-put-1": strongPut1,
  "strong-get-64": strongGet64,
  "hot-idempotent": hotIdempotent,
  "hot-siblings": hotSiblings,
  "raft-core": raftCore,
  "raft-failover": failover,
  "raft-split-votes": splitVotes,
  "cluster-snapshot": clusterSnapshot,
  "size-values": sizeOfValues,
  recorder,
  "program-messages": programMessages,
  "program-latency": programLatency,
  "system-latency": systemLatency,
  "system-etcd": systemEtcd,
  causes,
  merkle,
  "merkle-update": merkleUpdate,
  digests,
  "recover-5": recoverFive,
  "recover-1m": recoverMillion,
  "recover-tail": recoverTail,
  "log-append-sync": logAppendSync,
  "log-append-group": logAppendGroup,
  "log-append": logAppend,
  "full-flush": fullFlush,
  "log-validate": logValidate,
  "log-replay": logReplay,
  "event-to-screen": eventToScreen,
  frames,
  "frames-slow": framesSlow,
  "open-million": million,
  "open-million-story": millionAsStory,
  "chart-million": chartMillion,
  "open-foreign-million": foreignMillion,
  "start-to-cluster": startToCluster,
  "start-to-address": startToAddress,
  "start-commands": shortCommands,
  "loaded-code": loadedCode,
  "live-5000": liveMinute,
  "html-page": htmlPage,
  "report-page": reportPage,
  import: importGrowth,
  "site-size": siteSize,
  "site-first-lesson": firstLesson,
  "check-kv-sound": checkKvSound,
  "check-kv-unsound": checkKvUnsound,
  "check-register": checkRegister,
  "check-porcupine": checkPorcupine,
  "check-public": checkPublic,
  "sim-5": simulateFive,
  fidelity,
  "hand-continue": handContinue,
  "hunt-algorithm": huntAlgorithm,
  explore,
  "sim-memory": simulateForAnHour,
  "swim-1000": thousandMembers,
  demonstrations: allDemonstrations,
  "clock-size": clockSize,
  "clock-save-batch": clockSaveBatch,
  "clock-save": clockSave,
};
/** Several minutes each: only when named. */
const longBenches: Record<string, () => Promise<void>> = {
  "put-64-tls": put64WithTls,
  "hunt-published": huntPublished,
  proofs,
  "storage-1m": storageMillion,
  "check-million": checkMillion,
  "check-million-kv": checkMillionKeyValue,
  "explore-spin": exploreBesideSpin,
  "data-200k": smallKeys,
  "data-1gb": largeValues,
  "size-keys": sizeOfStore,
  "size-nodes": sizeOfCluster,
  "calm-10min": calm,
  "busy-10min": busy,
  "faults-30min": faults,
  "kill-drawn": killDrawn,
  "long-load": longLoad,
  "picture-age-busy": pictureAgeBusy,
  "open-10-million": tenMillion,
  "live-5000-10min": liveTenMinutes,
  "four-hours": fourHours,
  "lab-heap": labHeap,
  waits,
  "joined-lab-hour": joinedLab,
};

setup();
const all = { ...benches, ...longBenches };
const names = process.argv.slice(2);
const unknown = names.find((name) => !Object.hasOwn(all, name));
if (unknown !== undefined) {
  process.stderr.write(`There is no bench "${unknown}". There are: ${Object.keys(all).join(", ")}.\n`);
  process.exit(2);
}
for (const name of names.length > 0 ? names : Object.keys(benches)) {
  await all[name]!().catch((error: unknown) => {
    process.stderr.write(`${name}: ${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 1;
  });
}
