/** The outliner of a kind that has only the common events. Its versions have one order, and a node holds one at a time. */
import { detailOf, fieldOf } from "../../events/typed.ts";
import { listingEvents } from "../keys/holdings.ts";
import { versionOrder } from "../keys/versions.ts";
import { Copies, holding, replacing } from "./copies.ts";
import type { Outliner, Watcher } from "./kind.ts";
import { keyValues, RegisterReads } from "./register-reads.ts";
import { keyOutcome, keyTitle } from "../keys/requests.ts";

const versionWatcher = (copies: Copies): Watcher => ({
  take(event) {
    const [{ key, node }, { version }] = [event, detailOf(event, "stored")];
    if (key === undefined || version === undefined) return;
    let state = copies.of(key);
    if (!state.writes.some(({ asked }) => asked.request === event.request) && version.endsWith(`:${node}`))
      state = copies.written(state, event, version);
    // A write may begin while a higher version is stored elsewhere.
    for (const heir of new Set([version, ...state.copies.flatMap(({ versions }) => versions)]))
      state = replacing(
        state,
        [heir],
        ({ versions, isListed }) =>
          !isListed && !versions.includes(heir) && versionOrder(versions[0]!, heir) < 0,
      );
    copies.set(key, holding(state, node, [version]), event);
  },
});

export const plainOutliner: Outliner = {
  title: keyTitle,
  hasOutsideClients: true,
  outcome: keyOutcome,
  isOfLoad: (asked) => fieldOf(asked, "load") === true,
  names: new Set(listingEvents),
  watchers(parts) {
    const copies = new Copies(parts, (end) => end.type !== "send" || fieldOf(end, "version") !== undefined);
    return [copies, versionWatcher(copies), new RegisterReads(parts, keyValues)];
  },
};
