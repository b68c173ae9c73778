/** The store in the lab over real processes. */
import type { KindHost } from "../../lab/kind-host.ts";
import { StoreBackend, storeSettingsOf } from "./lab/backend.ts";
import { badInput } from "../../../shared/contract/errors.ts";

export const storeHost: KindHost = {
  backend(settings, from) {
    if (settings.kind === undefined) return new StoreBackend(settings, from);
    throw badInput('The settings of the store name no "kind": leave that field out.');
  },
  scenarioSettings: storeSettingsOf,
  codeFiles: (settings) => (settings.kind === undefined && settings.modules) || [],
};
