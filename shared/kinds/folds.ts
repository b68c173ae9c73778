/** What kinds add to the state of a session (../trace/state/state.ts). Only the store has such a part, which stays empty for others. */
import { storeFold } from "./store/trace/fold.ts";

export const ownFold = storeFold;
