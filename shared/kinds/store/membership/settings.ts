/** Settings of membership that can be changed one by one on top of a preset, in a scenario or by a flag. */
import { z } from "zod";
import { withoutAbsent } from "../../../fields.ts";
import { settingDuration } from "../../../text/duration.ts";
import { membershipPresets } from "./presets.ts";
import type { MembershipConfig, Preset } from "./types.ts";

/** A period of 0 would leave a node no time for anything else. */
const period = settingDuration.refine((ms) => ms >= 1, "must be at least 1ms");
const factor = z.number().min(0).max(1_000);
const count = z.int().min(0).max(1_000);

export const membershipSchema = z
  .strictObject({
    probeInterval: period.describe("Time between two probes; each probe goes to one other node."),
    probeTimeout: period.describe("How long a probed node may take before others are asked to probe it."),
    gossipInterval: period.describe("Time between two rounds of rumours."),
    gossipNodes: count.describe("Number of nodes that get each round of rumours."),
    indirectProbes: count.describe("Number of nodes that are asked to probe a node that did not respond."),
    suspicionMult: factor.describe(
      "How long a suspected node has to refute the suspicion. Higher is longer.",
    ),
    suspicionMaxTimeoutMult: factor.describe(
      "The factor by which the suspicion timeout is longer while no other node confirms the suspicion.",
    ),
    retransmitMult: factor.describe("How often a rumour is passed on. Higher is more often."),
    awarenessMax: count.describe(
      "The largest factor by which a slow node waits longer before it suspects others.",
    ),
    pushPullInterval: period.describe("Time between two full exchanges with another node."),
    reconnectInterval: period.describe("Time between two attempts to reach a dead node."),
    forgetLeftAfter: period.describe("A node that left is forgotten after this."),
    joinRetryInterval: period.describe("Time between two attempts to join while no seed node responds."),
  })
  .partial();

/** The preset, with single settings replaced. */
export const membershipWith = (
  preset: Preset,
  given: z.infer<typeof membershipSchema> = {},
): MembershipConfig => ({ ...membershipPresets[preset], ...withoutAbsent(given) });
