/** The script of the manual's page: the window's theme, the current chapter in the contents, and Back and Forward. */
import "../base/prelude.ts";
import { applyTheme, onSystemTheme } from "../base/theme.ts";
import "./manual.css";
import { pageStorage } from "../base/host/page-storage.ts";
import { loadPrefs } from "../base/prefs.ts";

function followTheme(): void {
  const storage = pageStorage("localStorage");
  applyTheme(storage === null ? "system" : loadPrefs(storage).theme);
}

function markChapter(): void {
  const id = location.hash.slice(1);
  const chapter = document.getElementById(id)?.closest("article") ?? document.querySelector("article")!;
  const link = document.querySelector(`nav a[href="#${chapter.id}"]`)!;
  document.querySelector("nav [aria-current]")?.removeAttribute("aria-current");
  link.setAttribute("aria-current", "page");
  document.title = `${link.textContent} · Manual · Lightcone`;
  // `scrollIntoView` would interrupt the scrolling of the page, and move the point at which Tab starts.
  const nav = document.querySelector("nav")!;
  const [entry, shown] = [link.parentElement!.getBoundingClientRect(), nav.getBoundingClientRect()];
  if (entry.top < shown.top || entry.bottom > shown.bottom)
    nav.scrollTop += entry.top - shown.top - shown.height / 4;
}

followTheme();
onSystemTheme(followTheme);
addEventListener("storage", followTheme);
markChapter();
addEventListener("hashchange", markChapter);

// The browser would return to the heading, because the chapter is still hidden when it restores the position.
addEventListener("click", () => history.replaceState(scrollY, ""), { capture: true });
addEventListener("hashchange", () => {
  if (typeof history.state === "number") scrollTo(0, history.state);
});

// The desktop host's window has neither the buttons nor the keys of a browser.
document.querySelector("#back")!.addEventListener("click", () => history.back());
document.querySelector("#forward")!.addEventListener("click", () => history.forward());
addEventListener("keydown", (event) => {
  if (!event.altKey || event.shiftKey || !["ArrowLeft", "ArrowRight"].includes(event.key)) return;
  event.preventDefault();
  history.go(event.key === "ArrowLeft" ? -1 : 1);
});
