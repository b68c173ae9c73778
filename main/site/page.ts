/** The one HTML file of the site. Its policy allows the site's own scripts and style, and no other request. */
import { createHash } from "node:crypto";

export interface PageParts {
  readonly loader: string;
  readonly styleFile: string;
  /** The text of an SVG file. */
  readonly icon: string;
}

export function pageOf({ loader, styleFile, icon }: PageParts): string {
  const policy = [
    "default-src 'none'",
    `script-src 'self' blob: 'sha256-${createHash("sha256").update(loader).digest("base64")}'`,
    "style-src 'self' 'unsafe-inline'",
    "font-src data:",
    "img-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
  ];
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join("; ")}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<meta name="description" content="Lessons on distributed systems, space-time diagrams, and a simulated cluster to break.">
<title>Lightcone</title>
<link rel="icon" type="image/svg+xml" href="data:image/svg+xml,${encodeURIComponent(icon.trim())}">
<script>${loader}</script>
<link rel="stylesheet" href="${styleFile}">
<div id="lab"><p style="padding: 40vh 2em 0; text-align: center">Opening Lightcone. If this text stays, allow JavaScript for this page.</p></div>
</html>
`;
}
