/** The `curl` command that reaches a node. */

/** A joined node advertises its own address, so one that a shell could interpret gets no command. */
const plainAddress = /^(?:[\w.-]+|\[[\d.:a-f]+\]):\d+$/i;

/**
 * `joinedAt`: the addresses of a joined cluster. If one uses TLS, all nodes do. They may ask for a token, except at the
 * readiness probe. Double quotes work in the shells of all systems.
 */
export function curlLine(address: string, joinedAt?: readonly string[]): string | null {
  if (!plainAddress.test(address)) return null;
  const scheme = joinedAt?.some((each) => each.startsWith("https://")) === true ? "https" : "http";
  const url = `${scheme}://${address}${joinedAt === undefined ? "/api/v1/health" : "/readyz"}`;
  return address.startsWith("[") ? `curl -g "${url}"` : `curl ${url}`;
}
