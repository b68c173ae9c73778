/** Tells whether a restart or a removal has itself ended the process of its node, so that both are one act. */
import type { RecordedEvent } from "../../events/event.ts";
import { detailOf } from "../../events/typed.ts";
import type { TimeMs } from "../../ids.ts";

/** An old recording does not say so. There, a command is assumed to go on within this time after the end. */
export const sameCommandMs = 150;

/** `exitedAt`: when the node's last process ended. */
export const hasEndedProcess = (act: RecordedEvent, exitedAt: TimeMs): boolean =>
  detailOf(act, "restart", "node-removed").endedProcess ?? act.at - exitedAt <= sameCommandMs;
