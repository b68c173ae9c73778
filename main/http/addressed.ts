/**
 * Finds out to which host a request is addressed, and from which page it comes. Clients write hosts in several ways:
 * the case and a dot at the end make no difference, and a default port may be given or not (RFC 3986, §6.2).
 */
import type { IncomingMessage } from "node:http";

export interface Authority {
  /** In lower case, without the dot at its end or the brackets of IPv6. */
  readonly name: string;
  /** Null when no port is given. */
  readonly port: number | null;
}

const authorityPattern = /^(?:\[([0-9a-f:.]+)\]|([^\s:/@[\]]+?)\.?)(?::(\d{1,5}))?$/;

/** Returns null for anything but a host, or a host with its port. */
export function readAuthority(text: string): Authority | null {
  const match = authorityPattern.exec(text.toLowerCase());
  if (match === null) return null;
  const [, address, name, port] = match;
  return { name: (address ?? name)!, port: port === undefined ? null : Number(port) };
}

/** A request target with scheme and host, as clients send it to a proxy. */
const absoluteTarget = /^https?:\/\/([^/?#]*)/i;

/** All hosts that a request names: one, unless its target and its header name different ones. */
export function hostsNamedBy({
  url = "",
  headers: { host },
}: Pick<IncomingMessage, "url" | "headers">): string[] {
  const inTarget = url.startsWith("/") ? undefined : absoluteTarget.exec(url)?.[1];
  return [inTarget, host].filter((name) => name !== undefined);
}

/** Whether a page with this Origin was served from `host`, as given in the request. */
export function isFrom(origin: string, host: string): boolean {
  const [, scheme, rest] = /^(https?):\/\/(.*)$/i.exec(origin) ?? [];
  const page = rest === undefined ? null : readAuthority(rest);
  const here = readAuthority(host);
  if (page === null || here === null || page.name !== here.name) return false;
  const usual = scheme!.toLowerCase() === "https" ? 443 : 80;
  return (page.port ?? usual) === (here.port ?? usual);
}

/** The target as `/path?query`, without scheme and host. */
export function originForm(url: string): string {
  if (url.startsWith("/")) return url;
  const rest = url.replace(absoluteTarget, "");
  return rest === url || rest.startsWith("/") ? rest : `/${rest}`;
}

/** Decodes letters and digits that some clients write as `%64` without need. The rest stays as it is. */
const plain = (text: string) =>
  text.replaceAll(/%[3-7][0-9a-f]/gi, (code) => {
    const letter = String.fromCharCode(Number.parseInt(code.slice(1), 16));
    return /\w/.test(letter) ? letter : code;
  });

/** Removes superfluous slashes, which appear when programs join paths from parts. */
export function tidyPath(path: string): string {
  const tidied = plain(path).replaceAll(/\/{2,}/g, "/");
  return tidied.length > 1 && tidied.endsWith("/") ? tidied.slice(0, -1) : tidied;
}
