import { version } from "virtual:site";
import { labStore } from "./base/store.ts";
import { startWindow } from "./shell/start.tsx";
import { SiteLab } from "./site/lab.ts";

const lab = new SiteLab(version);
labStore.setState({ isSite: true, place: "lessons" });
startWindow(lab, null);
