/** A what-if tells and draws the deciding cause, and nothing that a reader could take for another one. */
import { expect, it } from "vitest";
import type { RunDiagram } from "../../../shared/pictures/slides/what-if/run-diagram.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { lessonFiles, offersOf, tried } from "./offers.ts";

function wordsOf(lesson: number, change: string): string {
  const { deck } = tried(lesson, change);
  return deck.slides
    .flatMap(({ caption, text }, slide) => [caption, text, ...wordsOn(deck, slide)])
    .join("|");
}

it.each([
  [26, "crash:A:347.98", /a TCP reset from A's machine/],
  [13, "delay:REPLICATE_ACK:D:A:1:1500", /A and D each keep a hint/],
  [41, "delay:ACK:B:A:1:100", /arrives before a timeout changes any node's role/],
  [28, "drop:APPEND:C:B:2", /B detects the damage and withdraws.*only C stores it/],
  [28, "delay:COMMIT:A:B:2:6000", /only tells B what A has committed/],
  [30, "crash:B:790.216", /keeps asking for pre-votes/],
  [35, "crash:Coordinator:3033.804", /crashes again, but by then/],
  [37, "delay:ACCEPT:A:B:2:6000", /lacks B's answer to accept 4/],
  [41, "delay:BEAT:A:B:1:100", /The same outcome\. /],
  [41, "delay:BEAT:A:B:1:1500", /assumes that messages arrive within 250\sms/],
  [16, "crash:C:49.025", /none has moved/],
  [20, "crash:node-23:22058.244", /The others hear it in the same rounds/],
  [5, "crash:C:46.234", /“post 1”, “post 2” and “comment” all come too late for C/],
  [28, "crash:A:832.783", /C has heard of term 3, so it stands in term 4/],
  [13, "drop:REPLICATE_ACK:D:A:1", /each keep a hint for C, and hand it over/],
  [29, "crash:S2:2798.632", /In term 3, S1 backs up/],
  [49, "drop:APPEND_ACK:C:B:2", /C confirms the entry once more/],
  [20, "crash:newcomer:22058.244", /hears only that newcomer is suspected or dead/],
  [33, "drop:APPEND_ACK:B:A:2", /so C saves its own before it takes the message/],
  [34, "delay:READ:A:B:2:1500", /read at B returns “v0”. As before, client 3's read at C returns “v0”/],
  [44, "crash:A:32.725", /A retreats, against the order of a loyal general.*A crashes only after that/],
  [34, "drop:READ_REPLY:A:B:1", /Unlike in the lesson, “v1” has already reached/],
  [23, "delay:REPLICATE:A:C:1:1500", /wipes the copies at A and B, and C gets its copy only later/],
  [29, "delay:VOTE:S5:S1:1:100", /still takes itself for the leader/],
  [29, "delay:VOTE:S5:S3:1:100", /It has got the write from S1 in term 3/],
  [17, "delay:TOPOLOGY:A:B:5:100", /who owns which keys/],
  [19, "delay:REPLICATE:A:B:1:100", /The message still reaches B in time, but its answer is lost/],
  [29, "crash:S3:2796.614", /S3 is down; S1 and S2 hold a newer log/],
  [31, "crash:C:1150.639", /\|then fails.*4 more fail/],
  [40, "crash:N2:1142.203", /Until the restart nobody leads: N1 still waits for its timeout/],
  [6, "delay:COMPARE_KEYS:B:A:2:100", /A read brings[^|]*find no difference/],
  [13, "crash:A:873.541", /before it gets “ack” from B/],
  [11, "delay:REPLICATE:A:B:2:1500", /B stays behind until the read repairs it/],
  [24, "crash:C:1106.174", /no majority: steps down/],
  [34, "crash:A:439.107", /sent “copy”, and before it gets “ok”/],
  [15, "delay:REPAIR:A:B:1:100", /\|done\|.*\|done\b/],
  [25, "delay:VOTE:C:B:1:6000", /A catches up from a snapshot that B makes/],
  [32, "delay:NOT_LEADER:A:hub:1:100", /only tells hub that A does not lead/],
  [33, "crash:B:815.174", /only when a majority has stored the request/],
  [37, "drop:PROMISE:B:A:2", /promise \(7, \(6, eggs\)\)/],
  [49, "drop:APPEND:B:A:2", /A has not confirmed x = tea, so.*\|alive\|/],
  [37, "delay:PREPARE:C:B:1:100", /Prepare 3 still reaches B before accept 1/],
  [35, "crash:A:31.68", /A has voted yes, so it must follow the decision/],
  [42, "crash:C:632.486", /only survivor, B delivers hello.*A and C deliver hello before crashing/],
  [17, "delay:JOIN_REPLY:A:B:1:100", /B reads nothing and answers no ping while it is paused/],
  [17, "delay:PING:A:B:6:1500", /(\|“B is dead”.*){3}/],
  [19, "crash:B:38.001", /^In the end, A holds “tea”. But the write/],
  [19, "crash:A:538.216", /“coffee” has no quorum, but is not undone/],
  [29, "drop:VOTE:S1:S5:2", /In the lesson, S5 goes on to win term 4. Here it still takes itself/],
  [28, "drop:VOTE_REPLY:B:C:1", /votes twice in term 3, but its vote for C elects nobody/],
  [31, "delay:PRE_VOTE:D:B:1:1500", /it needs 3, and can reach only B/],
  [24, "crash:C:1097.376", /B steps down as the leader, then keeps asking/],
  [29, "delay:APPEND:S1:S3:4:6000", /repair of S3's log does not get that far/],
  [37, "delay:PREPARE:C:B:1:6000", /ballot 3 does not finish in time, so it starts ballot 6/],
  [23, "delay:REPLICATE_ACK:C:A:1:1500", /As before, the read at A returns nothing: the power cut/],
  [50, "crash:A:130.559", /before it gets “accepted” from B/],
  [48, "delay:VOTE:B:A:1:1500", /By the time the request arrives, A holds a newer log/],
  [32, "delay:PROPOSE:hub:A:1:6000", /A does not get to commit it. hub does so later/],
  [40, "delay:ELECT:N1:N2:2:1500", /Without an answer, N1 times out/],
  [28, "crash:A:866.162", /because B forgets its vote and entries/],
  [21, "crash:A:77.769", /passes reads on until.*asks for its keys/],
  [34, "delay:WRITE:A:C:2:1500", /That result is settled before this message would reach C/],
  [29, "crash:S5:3302.515", /refuse S5's entry, as their logs do not match S5's/],
  [44, "crash:General:30.577", /^The same answer\. A retreats/],
  [36, "drop:PREPARE:A:B:1", /A cannot reach C, lacks B's answer to prepare 1, and retries/],
  [29, "drop:VOTE:S5:S4:2", /Without S4's vote, S5/],
  [
    28,
    "crash:C:859.853",
    /B still votes twice in term 3, but C crashes before the second vote arrives. Later/,
  ],
  [29, "delay:APPEND:S5:S4:2:100", /tries again with index 4.*messages of S3 not drawn.*S4 catches up later/],
  [34, "delay:READ:A:C:2:1500", /What if “timestamp\?” from A to C/],
  [29, "delay:VOTE_REPLY:S3:S5:2:6000", /S2 wins term 5[^|]*\(not drawn\)/],
  [37, "delay:PREPARE:A:B:1:6000", /\|In ballot 4, A must propose “eggs”.*accept \(4, eggs\)/],
  [25, "drop:APPEND_ACK:A:B:1,", /committed already.*confirms the snapshot once more/],
  [37, "drop:PREPARE:C:B:1", /Only now does C learn/],
  [14, "crash:B:42.227", /TCP reset.*overtakes B's answer/],
  [12, "delay:READ:B:A:1:6000", /what they held before “v1” arrived/],
  [32, "crash:C:1645.081", /\|hub has won C's vote before the crash, and keeps it/],
  [15, "delay:REPAIR:A:B:1:1500", /^A and B compare hashes, and find that 1 key differs.*still reaches B/],
  [32, "delay:PROPOSE:hub:A:3:1500", /hub's log already.*no effect, because A no longer leads/],
  [34, "delay:READ_REPLY:B:A:2:100", /No answer from C arrives sooner, so it waits/],
])("lesson %i with %s has %s", (lesson, change, words) => {
  expect(wordsOf(lesson, change)).toMatch(words);
});

it.each([
  [5, "crash:B:43.529", /C shows the messages in the order of their arrival/],
  [7, "drop:READ_REPLY:B:A:1", /This one|instead of/],
  [29, "delay:APPEND_ACK:S2:S5:1:6000", /older entry/],
  [29, "crash:S1:3302.515", /4\sof\s5.*4\sof\s5/],
  [20, "crash:node-23:22058.244", /by chance/],
  [19, "delay:REPLICATE:A:B:1:100", /fault/],
  [20, "crash:newcomer:22058.244", /same rounds/],
  [29, "drop:APPEND_ACK:S4:S5:1", /is settled/],
  [25, "crash:B:1245.333", /raft hello/],
  [28, "drop:COMMIT:A:B:2", /acknowledged\.\|B learns/],
  [29, "crash:S2:3305.937", /lost: no-op|log differs/],
  [35, "crash:Coordinator:31.68", /output: abort/],
  [29, "delay:VOTE:S1:S5:2:100", /log differs/],
  [33, "crash:B:815.174", /^([^|]*\|)?[^|]*payment/],
  [17, "delay:PING:A:B:7:6000", /adds to the delay/],
  [19, "crash:B:38.001", /timeout/],
  [40, "delay:LEADER:N2:N1:1:1500", /still arrives before/],
  [29, "delay:APPEND:S5:S3:3:1500", /(entry|no-op) \(term 2\)/],
  [29, "crash:S1:2792.769", /The read at S1 fails/],
  [32, "delay:APPEND:hub:C:2:6000", /vote: yes|backs up/],
  [20, "crash:node-12:22058.244", /rounds vary/],
  [32, "drop:PROPOSE:hub:A:3", /the leader A/],
  [15, "delay:REPAIR:A:B:1:1500", /final state/],
  [32, "delay:PRE_VOTE:C:hub:1:6000", /refuses/],
  [25, "delay:PRE_VOTE:C:B:1:100", /reach nobody/],
  [20, "crash:node-7:20237.001", /timers/],
  [33, "crash:A:815.174", /is elected/],
  [29, "delay:VOTE:S5:S1:2:1500", /By the time/],
  [15, "drop:REPAIR:A:B:1", /In the lesson: A and B compare|still reaches/],
  [32, "delay:PROPOSE:hub:A:3:6000", /forwards the write again/],
])("lesson %i with %s does not have %s", (lesson, change, words) => {
  expect(wordsOf(lesson, change)).not.toMatch(words);
});

it("says that a voter refuses because it is in a later term", () => {
  const { story } = tried(25, "delay:VOTE:C:B:1:6000").deck.slides[1]!.panels()[0]!.figure as RunDiagram;
  expect(story.arrows.map(({ label }) => label)).toContain("no: in term 2");
});

it("does not let a client's read wait for a late copy", () => {
  const { left, right } = tried(11, "delay:REPLICATE:A:B:2:1500").runs;
  expect(right.record.calls.at(-1)!.invokedAt - left.record.calls.at(-1)!.invokedAt).toBeLessThan(50);
});

it("does not let a participant's crash prolong the outage of the coordinator", () => {
  const { left, right } = tried(35, "crash:A:31.68").runs;
  const restartIn = ({ eventLog }: typeof left) => eventLog.lab.find(({ name }) => name === "restart")!.at;
  expect(Math.abs(restartIn(right) - restartIn(left))).toBeLessThan(5);
});

it("draws only the deciding votes of an election that is over before the change", () => {
  const { story } = tried(32, "crash:C:1645.081").deck.slides[1]!.panels()[0]!.figure as RunDiagram;
  const votes = story.arrows.filter(({ to }) => to.events[0]!.name === "VOTE_REPLY");
  expect(votes.map(({ from }) => from.node).sort()).toEqual(["C", "D"]);
});

it("offers no gossip in a lesson whose clocks do not count it", () => {
  const offers = offersOf(lessonFiles().find((file) => file.startsWith("04-"))!);
  expect(new Set(offers.flatMap(({ whatIfs }) => Object.keys(whatIfs[0]!)))).toEqual(new Set(["crash"]));
});

it("draws a message from before the slide in both runs, or in neither", () => {
  const panels = tried(33, "crash:C:863.614").deck.slides[0]!.panels();
  const [left, right] = panels.map(({ figure }) => (figure as RunDiagram).story.arrows[0]!.label);
  expect(right).toBe(left);
});
