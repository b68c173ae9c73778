/** The commands on the load, its client, and the nodes' capacity. */
import type { CommandParams } from "../../shared/contract/contract.ts";
import {
  budgetedDriver,
  type ClientSettings,
  isSameClient,
  typicalDriver,
} from "../../shared/overload/client-settings.ts";
import { isByHand } from "../actions/waiting.ts";
import { oneOfSeveral, type WindowCommand } from "../base/commands.ts";
import { mayWrite, refusalOf } from "../base/joined.ts";
import { type LabStore, labStore } from "../base/store.ts";
import { sendLoad } from "./set-load.ts";
import { loadRates } from "./speeds.ts";

async function setLoad(load: Omit<CommandParams<"load.set">, "to">): Promise<void> {
  const { lab } = labStore.getState();
  const begins = load.running && lab?.load.running !== true;
  if (!begins || (await mayWrite("The load writes, reads and deletes keys until it is paused.")))
    await sendLoad(load);
}

const loadRefusal = (state: LabStore): string | null =>
  isByHand(state)
    ? "The load is suspended while you deliver messages by hand. Choose a speed first."
    : refusalOf(state.lab, ["load.set"]);

const ofOverload = {
  group: "Cluster",
  needs: ["ring"],
  live: true,
  enabled: ({ lab }) => lab !== null,
  refusal: (state) => refusalOf(state.lab, ["capacity.set"]) ?? loadRefusal(state),
} satisfies Partial<WindowCommand>;

const presets: readonly { name: string; title: string; client?: ClientSettings }[] = [
  { name: "simple", title: "Simple: no retries" },
  { name: "driver", title: "Retry loop: 1 s timeout, 3 retries", client: typicalDriver },
  { name: "budget", title: "Retry budget: the same, limited as in AWS's SDKs", client: budgetedDriver },
];

export const clientCommandIds = [...presets.map(({ name }) => `load.client.${name}`), "load.client.custom"];

export const loadCommands: readonly WindowCommand[] = [
  {
    id: "load.toggle",
    title: (state) => (state.lab?.load.running === true ? "Stop the load" : "Start the load"),
    group: "Cluster",
    keys: ["Space"],
    keywords: "run pause traffic operations",
    needs: ["load"],
    live: true,
    enabled: (state) => state.lab !== null,
    refusal: loadRefusal,
    run: (state) => setLoad({ running: state.lab?.load.running !== true }),
  },
  ...loadRates.map((rate): WindowCommand => ({
    id: `load.rate.${rate}`,
    ...oneOfSeveral("Load", `${rate} operation${rate === 1 ? "" : "s"} a second`),
    group: "Cluster",
    keywords: "traffic rate",
    needs: ["load"],
    live: true,
    checked: ({ lab }) => lab?.load.running === true && lab.load.opsPerSecond === rate,
    refusal: loadRefusal,
    run: () => setLoad({ running: true, opsPerSecond: rate }),
  })),
  ...presets.map(({ name, title, client }): WindowCommand => ({
    ...ofOverload,
    id: `load.client.${name}`,
    ...oneOfSeveral("Load client", title),
    keywords: "retry timeout backoff driver",
    checked: ({ lab }) => isSameClient(lab?.load.client, client),
    run: ({ lab }) => setLoad({ running: lab!.load.running, client: client ?? null }),
  })),
  {
    ...ofOverload,
    id: "load.client.custom",
    ...oneOfSeveral("Load client", "Custom…"),
    keywords: "retry storm timeout backoff jitter budget deadline idempotency zipfian hot keys rate",
    checked: ({ lab }) => !presets.some(({ client }) => isSameClient(lab?.load.client, client)),
    run: (state) => state.openOverlay("client"),
  },
  {
    ...ofOverload,
    id: "load.capacity",
    title: "Node capacity…",
    keywords: "limit queue overload retry storm metastable load shedding",
    run: (state) => state.openOverlay("capacity"),
  },
];
