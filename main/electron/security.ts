/**
 * Restricts what a page in our window may do, whoever wrote it: it may not navigate to another address, open windows
 * with content of their own, embed other contents, get permissions that it does not need, or talk to the main process from a foreign frame.
 *
 * The window shows keys and values that strangers may have written. If one of them ever became a script, these
 * restrictions would protect the machine.
 */
import { type App, type Session, shell, type WebContents, type WebFrameMain } from "electron";
import { presenterWindowName } from "../../shared/contract/bridge.ts";
import { isOwnUrl } from "./scheme.ts";

/**
 * Our own pages may copy text, and present: on the full screen, with the display awake. They do not learn of other
 * displays, because Electron cannot fill the one that a page names (see second-display.ts).
 */
const granted = new Set(["clipboard-sanitized-write", "fullscreen", "screen-wake-lock"]);

const isGranted = (permission: string, url: string) => granted.has(permission) && isOwnUrl(url);

/** Denies every other permission, whether it is requested or only checked. */
export function limitPermissions(session: Session): void {
  session.setPermissionRequestHandler((_contents, permission, answer, { requestingUrl }) =>
    answer(isGranted(permission, requestingUrl)),
  );
  session.setPermissionCheckHandler((_contents, permission, origin) => isGranted(permission, origin));
  session.setDevicePermissionHandler(() => false);
}

/** Applies the restrictions to every page that the process ever shows, even if it was opened in an unexpected way. */
export function confinePages(app: App): void {
  app.on("web-contents-created", (_event, contents) => confine(contents));
}

function confine(contents: WebContents): void {
  // It comes for every frame, before "will-navigate". Once it is cancelled, that one does not come.
  contents.on("will-frame-navigate", (event) => {
    if (event.isMainFrame && isReload(event.url, contents)) return;
    event.preventDefault();
    if (event.isMainFrame) openOutside(event.url);
  });
  contents.on("will-redirect", (event) => event.preventDefault());
  contents.on("will-attach-webview", (event) => event.preventDefault());
  contents.setWindowOpenHandler(({ url, frameName }) => {
    // An empty window has the sandbox and the policy of its opener, which draws into it. It is confined like any page,
    // so it cannot go to an address, and it closes with its opener.
    if (url === "about:blank" && frameName === presenterWindowName && isOwnUrl(contents.getURL()))
      return { action: "allow", overrideBrowserWindowOptions: { autoHideMenuBar: true } };
    openOutside(url);
    return { action: "deny" };
  });
}

const isReload = (url: string, contents: WebContents): boolean =>
  isOwnUrl(url) && url.split("#")[0] === contents.getURL().split("#")[0];

/** Opens a link in the user's browser. Only plain https is allowed, since other schemes start other programs. */
function openOutside(text: string): void {
  const url = URL.parse(text);
  if (url?.protocol === "https:" && url.username === "" && url.password === "")
    void shell.openExternal(url.href);
}

/** Whether a message comes from the main frame of this window while it shows our own page. */
export function isTrustedSender(
  event: { readonly sender: WebContents; readonly senderFrame: WebFrameMain | null },
  contents: WebContents,
): boolean {
  const frame = event.senderFrame;
  return event.sender === contents && frame !== null && frame.parent === null && isOwnUrl(frame.url);
}
