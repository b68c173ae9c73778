/** Real servers in the lab. Their system file is read anew at each start. */
import { LabError } from "../../../shared/contract/errors.ts";
import { isShippedSystem } from "../../../shared/kinds/system/kind.ts";
import type { KindHost, NewCluster, OuterCode } from "../../lab/kind-host.ts";
import { SystemBackend } from "./lab/backend.ts";
import { LiveSystem } from "./lab/live-system.ts";
import { shippedSystemKinds, systemNamed } from "./lab/named.ts";
import type { KindSettings } from "../../../shared/kinds/labs.ts";

/** Only the store's settings name no kind. */
const ofSystem = (settings: KindSettings) => settings as Extract<KindSettings, { kind: string }>;

function systemFileOf(params: NewCluster): OuterCode {
  const { kind, settings, version, commands } = systemNamed({ ...params, kind: params.kind! });
  return {
    settings,
    version,
    sealed: `${version} ${JSON.stringify(settings.settings)}`,
    shown: [kind, ...commands],
    // A shipped system needs no agreement. The path of a file agrees to any text, and its version only to that one.
    isAllowed: (allowCode) =>
      isShippedSystem(kind) || allowCode.includes(kind) || allowCode.includes(version),
    refusal: (advice) =>
      new LabError(
        "needs_agreement",
        [
          `${kind} would run these commands with all your rights:`,
          ...commands.map((line) => `  ${line}`),
          `If you trust it, ${advice}.`,
        ].join("\n"),
      ),
  };
}

export const systemHost: KindHost = {
  backend(settings, from) {
    // A joined node names its kind and settings itself, and must not be able to name a command.
    if (typeof from !== "string")
      throw new LabError("refused", "Real servers cannot be joined: start them with --system.");
    return new SystemBackend(ofSystem(settings));
  },
  isForeign: true,
  offered: shippedSystemKinds,
  scenarioSettings: ({ kind, settings = {}, system }) => ({
    kind: kind!,
    settings,
    ...(system && { system: system.info }),
  }),

  check: systemFileOf,
  outerCode: systemFileOf,
  listed(given) {
    const { kind, settings } = ofSystem(given);
    return { system: { kind, settings } };
  },

  workload: ({ backend, supervisor, recorder }) =>
    backend instanceof SystemBackend ? new LiveSystem(backend, supervisor, recorder) : undefined,
};
