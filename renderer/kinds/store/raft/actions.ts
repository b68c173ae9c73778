/** The actions on a Raft group and on its members, for the Raft panel, the menus of nodes and the palette. */
import { modelIn } from "../../../base/present.ts";
import {
  describeLedGroups,
  groupsOf,
  type RaftGroup,
} from "../../../../shared/kinds/store/trace/raft/groups.ts";
import { nodeOf } from "../../../../shared/kinds/store/trace/raft/state.ts";
import { commandItem, type WindowCommand } from "../../../base/commands.ts";
import { choiceMoment } from "../../../base/demonstration.ts";
import { labStore } from "../../../base/store.ts";
import type { MenuEntry } from "../../../base/ui/menu.tsx";
import { labOf, perform } from "../../../actions/act.ts";
import { type Action, withRefusal } from "../../../actions/actions.ts";
import { forEachNode } from "../../../actions/node-entries.ts";

const common = { group: "run", keywords: "raft consensus strong" } as const;
const nobody: RaftGroup = {
  number: 0,
  members: [],
  leader: null,
  unheard: [],
  configuration: { voters: [], outgoing: [], learners: [] },
};

const groupsNow = (): RaftGroup[] => groupsOf(modelIn(labStore.getState(), choiceMoment()));
export const raftLeadOf = (node: string): string | null => describeLedGroups(groupsNow(), node);
const needsLeader = ({ leader }: RaftGroup) =>
  leader === null ? "The group has no leader now: wait for the election, or start one." : null;

type Three = readonly [Action, Action, Action];

function withRefusals([first, second, third]: Three): Three {
  const lab = labOf(labStore.getState());
  return [withRefusal(first, lab), withRefusal(second, lab), withRefusal(third, lab)];
}

export function groupActions(of: RaftGroup): readonly [kill: Action, isolate: Action, unpin: Action] {
  const params = { group: of.number };
  const shared = { ...common, problem: needsLeader(of) };
  return withRefusals([
    {
      ...shared,
      id: "raft.kill-leader",
      title: "Kill the Raft leader",
      label: "Kill the leader",
      isDanger: true,
      calls: [{ command: "raft.killLeader", params }],
    },
    {
      ...shared,
      id: "raft.isolate-leader",
      title: "Isolate the Raft leader",
      label: "Isolate the leader",
      calls: [{ command: "raft.isolateLeader", params }],
    },
    {
      ...shared,
      id: "raft.unpin",
      title: "Let the cluster choose the Raft voters",
      label: "Let the cluster choose",
      calls: [{ command: "raft.voters", params: { ...params, nodes: null } }],
    },
  ]);
}

export function memberActions(
  of: RaftGroup,
  node: string,
): readonly [transfer: Action, campaign: Action, vote: Action] {
  const { number: group, leader, configuration } = of;
  const voters: string[] = configuration.voters.map(nodeOf);
  const isVoter = voters.includes(node);
  const nodes = isVoter ? voters.filter((other) => other !== node) : [...voters, node];
  const cannotLead =
    leader?.node === node
      ? `${node} is the leader already.`
      : isVoter
        ? null
        : `${node} is a learner: make it a voter first.`;
  return withRefusals([
    {
      ...common,
      id: `raft.transfer.${node}`,
      title: `Make ${node} the Raft leader`,
      label: "Make it the leader",
      problem: cannotLead ?? needsLeader(of),
      calls: [{ command: "raft.transfer", params: { group, node } }],
    },
    {
      ...common,
      id: `raft.campaign.${node}`,
      title: `Start an election at ${node}`,
      label: "Start an election",
      problem: cannotLead,
      ...(leader !== null &&
        leader.timeout > 0 && {
          note: `The election timer of ${node} ran out. With pre-vote, voters that still hear from ${leader.node} refuse, and the term does not change.`,
        }),
      calls: [{ command: "raft.campaign", params: { group, node } }],
    },
    {
      ...common,
      id: `raft.vote.${node}`,
      title: `Make ${node} a Raft ${isVoter ? "learner" : "voter"}`,
      label: `Make it a ${isVoter ? "learner" : "voter"}`,
      problem: nodes.length === 0 ? `${node} is the only voter.` : needsLeader(of),
      calls: [{ command: "raft.voters", params: { group, nodes } }],
    },
  ]);
}

export const memberEntries = (group: RaftGroup, node: string): MenuEntry[] =>
  memberActions(group, node).map((action) => ({
    label: action.label,
    disabled: action.problem !== null,
    problem: action.refusal,
    run: () => void perform(action),
  }));

/** One submenu for each group; none in a cluster without Raft. */
export const raftMenus = (node: string): { label: string; entries: MenuEntry[] }[] =>
  groupsNow().map((group, _place, all) => ({
    label: all.length === 1 ? "Raft" : `Raft group ${group.number}`,
    entries: memberEntries(group, node),
  }));

/** In the palette, the actions are those of group 0. */
function commandsOf(actionsOf: (group: RaftGroup) => readonly Action[]): WindowCommand[] {
  return actionsOf(nobody).map(({ id }, place) => {
    const now = () => actionsOf(groupsNow()[0] ?? nobody)[place]!;
    return {
      id,
      title: () => now().title,
      group: "Faults",
      harms: () => true,
      keywords: common.keywords,
      live: true,
      needs: ["raft"],
      enabled: () => now().problem === null,
      refusal: () => now().refusal ?? null,
      run: () => perform(now()),
    };
  });
}

export const raftCommands: readonly WindowCommand[] = commandsOf(groupActions);
export const raftCommandsOf = (node: string): WindowCommand[] =>
  commandsOf((group) => memberActions(group, node));

/** The submenu of More faults. A cluster without strong keys has no Raft group, and no such menu. */
export function raftMenu(): MenuEntry[] {
  if (groupsNow().length === 0) return [];
  const members = forEachNode(({ id }) => {
    const groups = raftMenus(id);
    return { entries: groups.length === 1 ? groups[0]!.entries : groups };
  });
  const items = raftCommands.map(({ id }) => commandItem(id, labStore.getState()));
  return [{ label: "Raft", entries: [...items, "separator", ...members] }];
}
