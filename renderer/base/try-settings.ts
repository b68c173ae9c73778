/** Opens the form "Try other settings", from any view that shows a session or a scenario. */
import { create } from "zustand";
import type { ExperimentSource } from "../../shared/contract/experiment.ts";
import { labStore } from "./store.ts";

export interface SettingsRequest {
  readonly from: ExperimentSource;
  /** What the form begins with, instead of the lab's offer. */
  readonly settings?: readonly string[];
}

export const useSettingsRequest = create<{ readonly request: SettingsRequest | null }>()(() => ({
  request: null,
}));

export function trySettings(request: SettingsRequest): void {
  useSettingsRequest.setState({ request });
  labStore.getState().openOverlay("settings");
}
