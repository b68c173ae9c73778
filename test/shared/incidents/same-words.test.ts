import { describe, expect, it } from "vitest";
import { sweepOver } from "../../sweep.ts";
import { incidentOf, incidents } from "./incidents.ts";
import { otherWords } from "./same-words.ts";

const cart = incidentOf("cart");

// `npm test` plays the first, whose clients have names. The sweep and `test:long` together play all.
it.each(sweepOver([cart, ...incidents.filter((each) => each !== cart && each.needs !== "raft")]))(
  "“$name” has the same words live, reopened and replayed",
  async (incident) => expect(await otherWords(incident)).toEqual([]),
);

describe("the check finds", () => {
  it("a recording that lacks the names of clients", async () => {
    const findings = await otherWords(cart, {
      recording: (events) => events.map((event) => ({ ...event, detail: { ...event.detail, client: "" } })),
    });
    expect(findings).toContainEqual(expect.stringMatching(/^not reopened: Ann writes/));
  });

  it("a saved scenario with another client", async () => {
    const findings = await otherWords(cart, {
      scenario: (text) => text.replaceAll("client: Ann", "client: Eve"),
    });
    expect(findings).toContainEqual(expect.stringMatching(/^not replayed: Ann writes/));
  });
});
