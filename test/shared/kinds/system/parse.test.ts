/** Each mistake in a system file gets its line and its fix. */
import { expect, it } from "vitest";
import { parseSystem } from "../../../../shared/kinds/system/parse.ts";

const head = `name: demo
nodes: [A, B]
settings: { mode: { default: fast, choices: [fast, safe] } }
ports: { peer: { between-nodes: tcp } }
`;
const process = 'processes: { main: { run: [server, "{peer.listen}"] } }\n';
/** The words are on line 7. */
const running = (words: string) =>
  `${head}processes:\n  main:\n    run: ${words}\n    env: { P: "{peer.listen}" }\n`;
/** The text begins on line 6. */
const adding = (text: string) => head + process + text;

it.each([
  ["", "1: the system file is empty: `lightcone new system NAME` writes one to start from."],
  ["name: x\ncluster: { nodes: 3 }", "1: this is a scenario, not a system file"],
  [adding("format: 2\nnews: 1"), "6: the file has format 2: it needs a newer Lightcone."],
  [adding("drivr: ./d.mjs"), '6: "drivr" is not a field of the system file: did you mean "driver"?'],
  [head, '1: "processes" is missing in the system file.'],
  [`${head}processes: {}`, 'no command or file passes the port "peer" to the server: put {peer.listen} or'],
  [
    adding("").replace("tcp }", "tcp }, bus: { follows: { port: peer, by: 1 } }"),
    '4: only one of "bus" and "peer" has "between-nodes"',
  ],
  [adding("").replace("tcp }", "tcp, follows: { port: peer, by: 1 } }"), '4: "peer" follows a port itself'],
  [running('[server, "--pass={password}"]'), "7: {password} would show the password to other users"],
  [
    `${running('[server, "{urls}"]')}lists: { urls: { each: "a:{password}@{peer.advertise}" } }`,
    "7: {urls} would show the password to other users",
  ],
  [adding('login: { variable: P, client: "cli {password}" }'), "6: {password} would show the password"],
  [adding('login: { variable: P, client: "cli {nod}" }'), "6: {nod} is not a placeholder"],
  [adding("operations: [put]"), '6: "operations" need a driver'],
  [adding("").replace("[A, B]", "[A, A]"), "2: the node A is listed twice"],
  [adding("").replace("[A, B]", "[first]"), '2: "first" cannot be the name of a node'],
  [adding("").replace("[A, B]", "3"), '2: "nodes" is a list of names: write nodes: [A, B, C].'],
  [
    adding("").replace("{ between-nodes: tcp }", "7946"),
    "4: the lab chooses the number of a port: write peer: {}",
  ],
  [
    adding("lists: { my.peers: { each: x } }"),
    '6: "my.peers" cannot be a name in "lists": it must be a letter',
  ],
  [adding("").replace("default: fast", "default: slow"), '3: the default of "mode" must be fast or safe'],

  [
    running("server --port {peer.listen}"),
    'a command is a list, and no shell reads it: write run: [server, --port, "{peer.listen}"].',
  ],
  [
    running("[server --fast]"),
    "7: the program and its arguments need commas between them: write [server, --fast].",
  ],
  [running('[server, "--port 80"]'), '7: "--port 80" would be one argument: write "--port", "80".'],
  [running('[server, ">", log]'), '7: ">" is shell syntax, and no shell reads this command'],
  [running("[server, ~/data]"), '7: "~/data" is shell syntax'],
  [running("[DEBUG=1, server]"), '7: "DEBUG=1" is not a program: set variables under "env"'],
  [running("[server, { args: [x], onl: [A] }]"), '7: "onl" is not a field of "run": did you mean "only"?'],
  [running("[server, a: b]"), '7: an argument with ": " in it needs quotes'],
  [
    running("[server, {dir}]"),
    '7: YAML reads braces as a map, so a placeholder needs quotes: write "{dir}".',
  ],
  [
    running("[server, {dir}/data]"),
    '7: YAML reads braces as a map, so a placeholder needs quotes: write "{dir}/data".',
  ],
  [running("[server, --data={dir}]"), 'needs quotes: write "--data={dir}".'],
  [
    adding("files:\n  - path: {dir}/a\n    text: x"),
    '7: YAML reads braces as a map, so a placeholder needs quotes: write "{dir}/a".',
  ],

  [running('[server, "{dri}"]'), "7: {dri} is not a placeholder: did you mean {dir}?"],
  [running('[server, "{mode}"]'), "write {settings.mode}."],
  [running('[server, "{settings.mod}"]'), 'did you mean "mode"?'],
  [running('[server, "{raft.listen}"]'), '"ports" has peer, and not "raft".'],
  [
    running('[server, "{peer.port}"]'),
    "write {peer.listen}, {peer.advertise}, {peer.listen.port} or {peer.advertise.port}.",
  ],
  [running('[server, "{D.peer.advertise}"]'), '"nodes" has first, A and B, and not "D".'],
  [running('[server, "${dir}"]'), "7: a placeholder has no $: write {dir} instead of ${dir}."],
  [
    adding("files:\n  - path: a\n    text: |\n      one\n      {shard}"),
    "10: {shard} is not a placeholder: write {{shard}} to keep",
  ],
  [adding('lists: { a: { each: "{a}" } }'), "6: a list cannot use the list {a}"],

  [adding("setup: [{ run: [x], only: [frist] }]"), '6: there is no node "frist": did you mean "first"?'],
  [adding("setup: [{ run: [x], if: { mode: slow } }]"), '6: the setting "mode" must be fast or safe'],
  [`${running("[x]")}    listens: [pear]`, '9: there is no port "pear": did you mean "peer"?'],
  [`${running("[x]")}    after: [other]`, '9: there is no process "other"'],
  [
    `${running("[x]")}    after: [b]\n  b: { run: [x], after: [main] }`,
    "9: the processes have a circular dependency (main after b after main)",
  ],
  [
    adding("setup: [{ run: [x], needs: [first] }]"),
    "6: a node listens only after its set-up, so the set-up would wait forever (A needs A): add except: [first]",
  ],
  [adding("log: { show: 'a(' }"), '6: "show" is not a regular expression (unterminated group)'],
  ...["../a", "/etc/a", "a/../../b", "{here}/a", "C:\\a"].map((path) => [
    adding(`files: [{ path: '${path}', text: x }]`),
    `6: "${path}" is not inside the node's data directory`,
  ]),
])("mistake %#", (text, sentence) => {
  expect(() => parseSystem(text, "s.yaml")).toThrow(sentence);
});

it("leaves the syntax of a shell alone when a shell reads it", () => {
  expect(() => parseSystem(running('[sh, -c, "exec server > $HOME/log"]'), "s.yaml")).not.toThrow();
});

it("takes one name for a list of names, and a port without fields", () => {
  const text = adding("setup: [{ run: [x], except: first, needs: A }]").replace("{ between-nodes: tcp }", "");
  expect(parseSystem(text, "s.yaml")).toMatchObject({
    setup: [{ except: ["first"], needs: ["A"] }],
    ports: { peer: {} },
  });
});
