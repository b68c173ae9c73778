import "./base/prelude.ts";
import { applyTheme, onSystemTheme } from "./base/theme.ts";
import { createRoot } from "react-dom/client";
import { reportBlock, type ReportPage } from "../shared/report/types.ts";
import { ReportView } from "./report/report-view.tsx";

/** The loader of the page defines this (main/transfer/viewer.ts). */
declare function lightconeUnpack(block: Element): Promise<string>;

const page = JSON.parse(
  await lightconeUnpack(document.querySelector(`[type="${reportBlock}"]`)!),
) as ReportPage;
applyTheme("system");
onSystemTheme(() => applyTheme("system"));
createRoot(document.querySelector("#lab")!).render(
  <main style={{ height: "100%" }}>
    <ReportView page={page} />
  </main>,
);
