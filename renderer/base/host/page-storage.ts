/**
 * The browser's storage for the page. Null when the person blocks site data, because even reading the property then
 * throws.
 */
export function pageStorage(
  name: "localStorage" | "sessionStorage",
  page: Readonly<Record<typeof name, Storage>> = window,
): Storage | null {
  try {
    return page[name];
  } catch {
    return null;
  }
}
