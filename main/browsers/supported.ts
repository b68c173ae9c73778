/** The oldest browsers in which the pages work. The build takes its syntax, its CSS and its polyfills from this list. */
export const oldestBrowsers = { safari: "16.4", ios: "16.4", firefox: "128", chrome: "120" } as const;

const { safari, firefox, chrome } = oldestBrowsers;

export const browsersText = `Safari ${safari}, Firefox ${firefox}, or Chrome or Edge ${chrome}`;
