import { useEffect } from "react";
import { useStudio } from "./studio.ts";

/** Moves the focus to the control with `data-begin` when a command has asked for it and the control exists. */
export function useBegin(place: "lessons" | "hunts"): void {
  const isAsked = useStudio((state) => state.begin === place && state.scenarios !== null);
  useEffect(() => {
    if (!isAsked) return;
    document.querySelector<HTMLElement>(`[data-begin="${place}"]`)?.focus();
    useStudio.setState({ begin: null });
  }, [isAsked, place]);
}
