/** Transcripts of Raft: a command, a line of dashes, and the messages and commits that follow. */
import { globSync } from "node:fs";
import { basename, join } from "node:path";
import { it } from "vitest";
import { checkCommands } from "../../../transcript.ts";
import { Group, type Letter, timeout } from "./group.ts";

function lineOf({ from, to, message }: Letter): string {
  const shown: Record<string, unknown> = { ...message };
  if (message.kind === "SNAPSHOT") shown["base"] = message.base.index;
  if (message.kind === "APPEND") {
    shown["entries"] = message.entries.map(({ command, configuration: members }) =>
      members
        ? `voters(${[members.outgoing.join(""), members.voters.join("")].filter(Boolean).join("+")})`
        : (command ?? "no-op"),
    );
  }
  const fields = Object.entries(shown).filter(([name]) => name !== "kind" && name !== "sentAt");
  return `${from} → ${to} ${message.kind} ${fields.map(([name, value]) => `${name}=${String(value)}`).join(" ")}`;
}

it.each(globSync(join(import.meta.dirname, "transcripts", "*.txt")).map((path) => [basename(path), path]))(
  "%s",
  (_, path) => {
    let group = new Group("");
    checkCommands(path, ([verb = "", name = "", ...rest]) => {
      const lines: string[] = [];
      group.onSend = (letter) => lines.push(lineOf(letter) + (group.passes(letter) ? "" : "  ✕ lost"));
      group.onFact = (fact) => {
        if (fact.kind === "leader") lines.push(`${fact.node} leads term ${fact.term}`);
        if (fact.kind === "commit") lines.push(`${fact.node} commits up to ${fact.index}`);
        if (fact.kind === "snapshot") lines.push(`${fact.node} installs the snapshot at ${fact.index}`);
      };
      const commands: Record<string, () => unknown> = {
        group: () => (group = new Group(name, { learners: rest[1] ?? "" })),
        connect: () => group.connect(name, ...rest),
        campaign: () => group.elect(name),
        propose: () => group.write(name, ...rest),
        read: () => group.at(name).read((index) => lines.push(`${name} may read at ${index}`)),
        voters: () => group.reconfigure(name, rest[0]!),
        compact: () => group.compact(name),
        heartbeat: () => {
          group.now += timeout / 4;
          group.at(name).tick();
        },
        show: () =>
          group.members.forEach(({ role, term }, member) =>
            lines.push(`${member}: ${role} in term ${term}, applied [${group.applied(member).join(" ")}]`),
          ),
      };
      commands[verb]!();
      group.settle();
      return lines;
    });
  },
);
