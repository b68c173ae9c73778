/** Tells scenario files from the other files that people open, such as logs. A broken scenario is a scenario too. */

export const hasScenarioEnding = (name: string): boolean => /\.ya?ml(\.txt)?$/i.test(name);

/** Every scenario has the part `cluster`: at the beginning of a line, or as a field of one JSON object. */
export function looksLikeScenario(text: string): boolean {
  if (/^["']?cluster["']? *:[ \t]*(\r?$|[{#&])/m.test(text)) return true;
  if (!text.includes('"cluster"')) return false;
  try {
    const { cluster } = JSON.parse(text) as { readonly cluster?: { readonly nodes?: unknown } };
    return cluster?.nodes !== undefined;
  } catch {
    return false;
  }
}
