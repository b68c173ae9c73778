import { expect, it, onTestFinished, vi } from "vitest";
import { isLab } from "../../../../../../shared/events/typed.ts";
import { keyStoryOf } from "../../../../../../shared/kinds/store/trace/causes/key-story.ts";
import { keyAsked } from "../../../../../../shared/trace/keys/requests.ts";
import { OutlineFold } from "../../../../../../shared/trace/outline/fold.ts";
import { outlineOf } from "../../../../../../shared/trace/outline/outline.ts";
import { playedSource } from "../../../../explain/causes/played.ts";

it.each([1, 2])("finds the outline's stale reads without the requests of other keys: seed %i", (seed) => {
  const { eventLog, inquiry } = playedSource(
    {
      name: "Stale reads of a retrying client",
      cluster: { nodes: ["A", "B", "C"], r: 1, w: 1 },
      load: { rate: 20, for: "4s", keys: 4, client: { timeout: "300ms", retries: 2 } },
      steps: [
        { at: "1s", do: [{ isolate: "A" }, { pause: "B" }] },
        { at: "2s", do: [{ resume: "B" }] },
      ],
    },
    seed,
  );
  const stale = outlineOf(eventLog)
    .rows.filter(({ kind }) => kind === "stale read")
    .flatMap((row) => row.rows ?? row)
    .map(({ events }) => events[0]);
  expect(stale).not.toEqual([]);

  const take = vi.spyOn(OutlineFold.prototype, "take");
  onTestFinished(() => take.mockRestore());
  const keys = new Set(eventLog.all.flatMap(({ key }) => key ?? []));
  const found = [...keys].flatMap((key) => {
    take.mockClear();
    const story = keyStoryOf(inquiry, key);
    const reads = story.events.flatMap((event) => story.readOf(event) ?? []);
    const own = reads.filter((read) => story.missedBy(read)).map(({ reply }) => reply.id);
    const folded = take.mock.calls.flat(2).filter((event) => isLab(event, "client-request"));
    expect(new Set(folded.map(keyAsked))).toEqual(new Set([key]));
    return own;
  });
  expect(new Set(found)).toEqual(new Set(stale));
});
