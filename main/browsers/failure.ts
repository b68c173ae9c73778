import { browsersText } from "./supported.ts";

/**
 * The script that makes a page say why it shows nothing. A loader calls `lightconeFailed`. So does any uncaught error
 * that leaves the page empty: a script that cannot be loaded, parsed or run, or a view that throws outside every guard.
 *
 * It runs before all other code, and must work in browsers that are too old for the rest.
 */
export const failureScript = `function lightconeFailed(error) {
  var lab = document.getElementById("lab"), note = document.createElement("p");
  note.setAttribute("role", "alert");
  note.style.cssText = "margin: 0; padding: 35vh 2em 0; text-align: center; white-space: pre-line; font: 16px/1.6 sans-serif";
  note.textContent = "Lightcone cannot show this page. Its files may be damaged, or the browser may be too old.\\n" +
    "It needs at least ${browsersText}.\\n\\n" + error;
  lab.textContent = "";
  lab.appendChild(note);
}
addEventListener("error", function (event) {
  var lab = document.getElementById("lab");
  var error = event.message || (event.target.src && "A script could not be loaded: reload the page.");
  if (error && lab && !lab.firstChild) lightconeFailed(error);
}, true);`;
