/** The store in the lab over real processes. */
import type { StoreSettings } from "../../../shared/kinds/store/lab/settings.ts";
import type { KindHost } from "../../lab/kind-host.ts";
import { StoreBackend, storeSettingsOf } from "./lab/backend.ts";

export const storeHost: KindHost = {
  backend: (settings, from) => new StoreBackend(settings as StoreSettings, from),
  recordFormat: 1,
  scenarioSettings: storeSettingsOf,
  codeFiles: (settings) => (settings as StoreSettings).modules ?? [],
};
