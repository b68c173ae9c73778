/** The words of a what-if agree with the picture under them, and a sentence that stands as a reason is one. */
import { expect, it } from "vitest";
import { distanceToLine } from "../../../shared/pictures/drawing/shapes.ts";
import { sizeFor } from "../../../shared/pictures/slides/draw-slide.ts";
import { wordsOn } from "../pictures/slides/decks.ts";
import { diagramsIn } from "../pictures/slides/label-owners.ts";
import { checkPictures } from "./picture-checks.ts";
import { tried } from "./offers.ts";

it.each([
  [7, "delay:REPLICATE:A:B:3:1500", /asks for W = 2: it needs/],
  [26, "delay:READ:C:B:2:6000", /asks for R = 3: it needs/],
  [13, "crash:D:46.001", /^(?!.*before it gets)/],
  [30, "delay:PRE_VOTE:D:C:1:100", /only 2 of 5 pre-votes, even with the late “yes” of C/],
  [30, "delay:PRE_VOTE:D:B:2:100", /B has not yet noticed that A no longer leads/],
  [30, "crash:E:1726.384", /^E is cut off/],
  [10, "crash:B:48.52", /^The read at C needs only C's own copy/],
  [32, "delay:APPEND_ACK:hub:A:2:6000", /^With this message or without it.*2 of 5/],
  [32, "drop:APPEND_REJECT:B:hub:1", /^hub commits .* without B's confirmation/],
  [29, "delay:APPEND:S1:S2:3:1500", /at most 2 of 5 nodes store it/],
  [29, "delay:VOTE_REPLY:S2:S5:1:100", /^With or without S2's answer/],
  [34, "delay:READ_REPLY:A:B:1:1500", /what they held before “v1” arrived/],
  [12, "crash:A:1645.748", /what they held before “v1” arrived/],
  [36, "crash:B:82.543", /B's “eggs” of ballot 3, not A's “milk” of ballot 1/],
  [29, "delay:VOTE:S5:S4:1:100", /Without S4's vote, S5 never leads term 2 or adds its no-op/],
  [33, "crash:B:787.216", /before it is asked to “begin a cluster snapshot”/],
  [5, "delay:BROADCAST:A:B:1:6000", /^B holds back A's next message/],
  [25, "crash:C:792.736", /At that time, A and C are down/],
  [21, "drop:HANDOVER:B:C:1", /^A hands over its copy/],
  [38, "delay:PAY:A:B:1:1500", /^A pays after saving its state/],
  [38, "delay:MARKER:B:A:1:100", /^A records the link from B until the marker arrives/],
  [34, "delay:READ:A:C:2:100", /^The write at A first reads the latest timestamp/],
  [35, "crash:Coordinator:3032.684", /^Coordinator crashes again after it has sent “commit” to A/],
  [41, "drop:BEAT:A:B:2", /Unlike in the lesson, A does not crash/],
  [48, "drop:APPEND:B:A:1", /would reach A. B leads already. A learns that from the next heartbeat.$/],
  [24, "drop:APPEND:B:C:1", /B commits the no-op of term 4/],
  [26, "crash:C:245.636", /^(?!Ann's read)/],
  [29, "delay:READ_INDEX_REPLY:S5:S1:1:100", /would reach S1. The read at S1 has to wait/],
  [29, "delay:HEARTBEAT_ACK:S3:S5:1:1500", /would reach S5. For the read, S5 checks that it still leads/],
  [37, "delay:ACCEPT:A:B:1:100", /^B refuses the late message/],
  [41, "crash:B:", /A times out, and goes on alone/],
  [11, "crash:B:50.573", /^(?!.*still arrives)/],
  [44, "crash:General:30.577", /still arrives/],
  [13, "crash:B:872.222", /2 of the key's owners/],
  [19, "delay:REPLICATE:B:A:1:6000", /Neither write has seen the other/],
  [20, "drop:TOPOLOGY_ACK:newcomer:node-17:1", /who owns which keys/],
  [29, "crash:S5:2790.039", /commits x = new .*majority.*of S1's own term/],
  [29, "delay:APPEND:S5:S2:2:6000", /of S5's own term, which commits the older index 4 too/],
  [32, "delay:APPEND_ACK:C:hub:1:6000", /own term, which commits \w+ = new too/],
  [29, "delay:APPEND:S1:S2:4:6000", /its no-op in term 3.*the older x = new/],
  [39, "crash:A:383.639", /^A crashes only after that/],
  [40, "crash:N3:2272.578", /No new election begins until/],
  [29, "delay:VOTE_REPLY:S3:S5:1:100", /in term 2 \(it is in term 3 when S3's “yes” arrives\)/],
  [6, "crash:B:38.111", /before it sends “anti-entropy”/],
  [15, "crash:A:1092.597", /^A crashes after it has sent “compare” to B/],
  [28, "delay:COMMIT:A:B:2:6000", /not part of Raft\). Then nobody leads/],
])("lesson %i with %s gives its reason", (lesson, change, reason) => {
  expect(tried(lesson, change).outcome.text).toMatch(reason);
});

it("tells of an earlier moment over its diagram, and not over the final state", () => {
  const [final, diagram] = tried(25, "delay:PROPOSE:B:C:4:1500").deck.slides;
  expect(final!.text).toMatch(
    /^A catches up from a snapshot that B makes just for it, of the state at index \d+\. Any later entries follow as usual\.$/,
  );
  expect(`${diagram!.caption} ${diagram!.text}`).toMatch(/forwards the write again.*only once/);
});

it.each([
  [35, "drop:DECISION:Coordinator:B:1", "is back. Then A and B commit."],
  [28, "delay:VOTE_REPLY:B:A:2:6000", "but has no effect"],
  [33, "drop:TELL:B:C:1", "All nodes save their state"],
  [20, "crash:node-15:27858.245", "All 24 nodes have heard"],
])("lesson %i with %s has a headline that agrees with its picture", (lesson, change, words) => {
  expect(tried(lesson, change).outcome.headline).toContain(words);
});

it("says over the final state why a crashed node runs", () => {
  expect(tried(25, "crash:B:792.736").deck.slides[0]!.text).toContain("down for a while, and then restarts");
});

it("marks the election, and draws only one run beside wide cards", () => {
  const { deck } = tried(48, "delay:APPEND_ACK:C:B:1:6000");
  expect(wordsOn(deck, 0)).toContain("elected");
  expect(deck.slides[0]!.panels()).toHaveLength(1);
});

it.each([
  [29, "delay:VOTE:S1:S4:2:1500"],
  [29, "delay:VOTE:S5:S2:2:100"],
  [34, "delay:READ:A:C:2:100"],
])("lesson %i with %s keeps its arrows away from the steps of third nodes", (lesson, change) => {
  const { figure, picture } = diagramsIn(tried(lesson, change).deck, sizeFor(16, 9)).at(-1)!;
  for (const { node, x } of figure.story.marks) {
    const { y } = picture.rows.find(({ nodes }) => nodes.includes(node))!;
    const passing = picture.ways.filter(
      ({ part }) => part.from.node !== node && !("to" in part && part.to.node === node),
    );
    for (const { points } of passing) expect(distanceToLine([picture.px(x), y], points)).toBeGreaterThan(13);
  }
});

it("shows a repair whose confirmation comes too late", () => {
  const [final] = tried(15, "delay:REPAIRED:B:A:1:1500").deck.slides;
  expect(final!.panels().at(-1)!.figure.description).toContain("now repaired");
});

it("draws all confirmations of a commit on its slide", () => {
  const { figure } = diagramsIn(tried(32, "delay:APPEND_ACK:C:hub:1:100").deck, sizeFor(16, 9)).at(-1)!;
  const confirmations = figure.story.arrows.filter(({ to }) => to.events[0]!.name === "APPEND_ACK");
  expect(confirmations.map(({ from }) => from.node)).toEqual(expect.arrayContaining(["A", "D"]));
});

it("points from a label to its own dot, if it stands under another one", () => {
  const { picture } = diagramsIn(tried(48, "delay:APPEND_ACK:A:B:1:100").deck, sizeFor(16, 9)).at(-1)!;
  const { label } = picture.labels.find((each) => each.label.lines[0]!.text === "commits no-op")!;
  const pointers = picture.layers
    .flat()
    .filter((shape) => shape.kind === "path" && shape.points[1] === label.about);
  expect(pointers).toHaveLength(1);
});

it.each([
  [48, "drop:APPEND_ACK:A:B:1", "ack"],
  [10, "crash:B:48.52", "“read”: B is down"],
  [9, "crash:B:46.979", "“nack” to A: lost"],
])("lesson %i with %s draws no unexplained %s", (lesson, change, words) => {
  expect(wordsOn(tried(lesson, change).deck, 0)).not.toContain(words);
});

it.each([
  [17, "delay:PING:A:B:6:100"],
  [28, "delay:VOTE:A:B:2:1500"],
  [7, "delay:READ:B:A:1:6000"],
  [21, "crash:A:82.54"],
  [32, "crash:B:1226.271"],
  [33, "crash:A:787.216"],
  [50, "delay:ACCEPT:A:B:1:1500"],
])("lesson %i with %s has room for all its faults and labels", (lesson, change) => {
  expect(checkPictures(tried(lesson, change))).toEqual([]);
});
