import { expect, it } from "vitest";
import { Feed } from "../../../renderer/base/session/feed.ts";
import { SiteLab } from "../../../renderer/site/lab.ts";
import type { PieceStart } from "../../../shared/trace/state/keyframes.ts";
import { eventOf } from "../fake-lab.ts";

const events = Array.from({ length: 5_000 }, (_, index) => eventOf(index + 1, { at: index * 10 }));

it("says what to install for a command that no part answers, and refuses wrong parameters", async () => {
  const lab = new SiteLab("1.0.0");
  await expect(lab.call("hunt.cancel", {})).rejects.toThrow("install Lightcone");
  await expect(lab.call("session.save", { name: "" })).rejects.toMatchObject({ code: "bad_input" });
  await expect(lab.call("session.open", { session: "other" })).rejects.toMatchObject({
    code: "unknown_session",
  });
});

it("gives a window that reads the live session from its end every event once", async () => {
  const lab = new SiteLab("1.0.0");
  const { id: session } = lab.recordings.beginLive({ name: "A cluster" });
  for (let from = 0; from < events.length; from += 100) {
    lab.recordings.record(events.slice(from, from + 100));
    await lab.call("events.density", { session });
  }
  const piece = async (before?: number) => {
    const { start, ...page } = await lab.call("events.piece", { session, before });
    return { ...page, start: start as PieceStart | null };
  };
  const pieces: number[][] = [];
  await new Feed(
    { piece, around: piece, page: (after) => lab.call("events.page", { session, after, limit: 100 }) },
    {
      append: (some) => void pieces.unshift(some.map(({ id }) => id)),
      failed: (error) => expect.unreachable(String(error)),
      begin: () => undefined,
      skip: () => undefined,
      hasRoomFor: () => true,
      progress: () => undefined,
      rested: () => Promise.resolve(),
    },
    true,
  ).read();
  expect(pieces.length).toBeGreaterThan(2);
  expect(pieces.flat()).toEqual(events.map(({ id }) => id));
});

it("keeps a copy with its notes and slides while the recording goes on, and deletes only the copy", async () => {
  const lab = new SiteLab("1.0.0");
  const { id: live } = lab.recordings.beginLive({ name: "A cluster" });
  lab.recordings.record(events.slice(0, 10));
  const note = { id: "note", at: 0, text: "Here" };
  const slides = [{ id: "slide", caption: "Look", view: "none", at: 0 }];
  await lab.call("annotations.change", { session: live, note, deck: { put: slides } });
  const { id: copy } = await lab.call("session.save", { name: "Kept" });
  lab.recordings.record(events.slice(10, 20));
  expect((await lab.call("session.list", {})).sessions).toMatchObject([
    { name: "Kept", events: 10, recording: false },
    { name: "A cluster", events: 20, recording: true },
  ]);
  expect(await lab.call("annotations.get", { session: copy })).toMatchObject({
    notes: [note],
    deck: { slides },
  });
  await expect(lab.call("session.delete", { session: live })).rejects.toMatchObject({ code: "wrong_state" });
  await lab.call("session.delete", { session: copy });
  expect((await lab.call("session.list", {})).sessions).toHaveLength(1);
});
