/** The commands with which a user logs in to the servers. They read the password from its file, so they can be shown. */
import type { SystemLogin } from "../../../../shared/contract/system-view.ts";
import type { Part } from "../../../../shared/kinds/system/composition.ts";
import { escapeLine } from "../../../../shared/text/escape.ts";
import { shellWord } from "../../../files/path.ts";

/** `fill` replaces the placeholders of a text with those of the node. */
export function loginsOf(
  parts: readonly Part[],
  passwordFile: string,
  fill: (node: string, text: string) => string,
): SystemLogin[] {
  const file = shellWord(passwordFile);
  return parts.flatMap(({ system: { login }, nodes }) => {
    if (login === undefined) return [];
    const node = nodes[0]!;
    const variable =
      process.platform === "win32"
        ? `$env:${login.variable} = Get-Content ${file};`
        : `${login.variable}=$(cat ${file})`;
    return { node, command: `${variable} ${escapeLine(fill(node, login.client))}` };
  });
}
