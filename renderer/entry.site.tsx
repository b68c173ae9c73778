import { version } from "virtual:site";
import { registerCommands } from "./base/commands.ts";
import { labStore } from "./base/store.ts";
import { startWindow } from "./shell/start.tsx";
import { followAddress } from "./site/address.ts";
import { addClusterOnDemand } from "./site/cluster/on-demand.ts";
import { siteCommands } from "./site/commands.ts";
import { SiteLab } from "./site/lab.ts";
import { Scenarios } from "./site/scenarios.ts";
import { Transfers } from "./site/transfers.ts";

const lab = new SiteLab(version);
lab.add(new Scenarios(lab));
lab.add(new Transfers(lab));
addClusterOnDemand(lab);
labStore.setState({ isSite: true, place: "lessons" });
registerCommands(siteCommands);
startWindow(lab, null);
followAddress(lab.recordings);
