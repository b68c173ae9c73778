import { Command } from "commander";
import { expect, it } from "vitest";
import { nodeCommand } from "../../../main/worker/command.ts";
import { Variables } from "../../../main/worker/variables.ts";

/** The real flags, without the action that starts a node. */
function read(environment: Record<string, string>, ...args: string[]) {
  const command = new Command();
  for (const option of nodeCommand().options) command.addOption(option);
  const variables = new Variables(command, environment);
  command.parse(args, { from: "user" });
  variables.apply();
  return { flags: command.opts(), variables };
}

it("names the variable of every flag in the help", () => {
  const command = nodeCommand();
  for (const { long } of command.options.filter(({ hidden }) => !hidden)) {
    const name = `LIGHTCONE${long!.slice(1).replaceAll("-", "_").toUpperCase()}`;
    expect(command.helpInformation()).toContain(`[${name}]`);
  }
});

it.each([
  ["LIGHTCONE_PORT", "9000", "port", "9000"],
  ["LIGHTCONE_PORT", "", "port", "8081"],
  ["LIGHTCONE_PORT", "tcp://10.0.0.7:9000", "port", "8081"],
  ["LIGHTCONE_HTTP_PUBLIC", "1", "httpPublic", true],
  ["LIGHTCONE_HTTP_PUBLIC", "True\n", "httpPublic", true],
  ["LIGHTCONE_HTTP_PUBLIC", "false", "httpPublic", false],
  ["LIGHTCONE_HTTP_PUBLIC", "0", "httpPublic", false],
  ["LIGHTCONE_NO_TRACE", "yes", "trace", false],
  ["LIGHTCONE_NO_TRACE", "no", "trace", true],
  ["LIGHTCONE_GOSSIP", "0", "gossip", "false"],
  ["LIGHTCONE_SEED_NODE", "a:1, b:2\nc:3", "seedNode", ["a:1", "b:2", "c:3"]],
  ["LIGHTCONE_DISK_FAULT", '{"a": 1, "b": 2}\r\n{}\n', "diskFault", ['{"a": 1, "b": 2}', "{}"]],
  ["LIGHTCONE_REPLICATION", '{\n"sloppy": true}', "replication", '{\n"sloppy": true}'],
  ["LIGHTCONE_CONTROL_FD", "3", "controlFd", undefined],
])("reads %s=%j", (name, value, option, expected) => {
  expect(read({ [name]: value }).flags[option]).toEqual(expected);
});

it("lets a typed flag win, also over a list and over a mistake", () => {
  const environment = { LIGHTCONE_SEED_NODE: "a:1", LIGHTCONE_HTTP_PUBLIC: "maybe" };
  expect(read(environment, "--seed-node=b:2", "--http-public").flags).toMatchObject({
    seedNode: ["b:2"],
    httpPublic: true,
  });
  expect(() => read(environment)).toThrow('LIGHTCONE_HTTP_PUBLIC must be true or false, not "maybe".');
});

it("names the variable in an error, but not in place of a typed flag", () => {
  const { variables } = read({ LIGHTCONE_R: "5", LIGHTCONE_N: "9" }, "--n=3");
  expect(variables.named("--r and --w must not be larger than --n.")).toBe(
    "LIGHTCONE_R and --w must not be larger than --n.",
  );
});

it("reports a misspelt variable without its value, and none that has another use", () => {
  const { variables } = read({
    LIGHTCONE_SEED_NODES: "a:1",
    LIGHTCONE_SECRET: "s",
    LIGHTCONE_TOKEN: "t",
    LIGHTCONE_SERVICE_HOST: "10.0.0.7",
    LIGHTCONE_SERVICE_PORT_HTTP: "8081",
    LIGHTCONE_LAB_PORT: "tcp://10.0.0.8:4747",
    LIGHTCONE_PORT_8081_TCP_ADDR: "10.0.0.7",
  });
  expect(variables.unknown).toEqual([
    'LIGHTCONE_SEED_NODES is not a variable of a node, and is ignored: did you mean "LIGHTCONE_SEED_NODE"?',
  ]);
});
