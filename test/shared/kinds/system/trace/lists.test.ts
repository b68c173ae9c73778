/** The lists of steps of applications, on runs that are written by hand. */
import { describe, expect, it } from "vitest";
import type { Operation } from "../../../../../shared/checks/types.ts";
import { focusOn } from "../../../../../shared/explain/steps/focus.ts";
import { listSteps } from "../../../../../shared/explain/steps/list.ts";
import { barsOf } from "../../../../../shared/explain/steps/transactions.ts";
import type { Step } from "../../../../../shared/explain/steps/types.ts";
import { systemSteps } from "../../../../../shared/kinds/system/trace/steps.ts";
import { createRandom } from "../../../../../shared/random.ts";
import { DatabaseRun } from "./database-run.ts";

/** The violated key is acct-4. */
class ApplicationRun extends DatabaseRun {
  readonly #history: Operation[] = [];

  /** "check" is a final read. */
  operate(f: "save" | "check", key: string, work = () => {}): void {
    const invoked = this.events.length;
    const reply = this.serve("A", f, key, work);
    const times = { invoked, returned: reply.id - 1, invokedNs: 0, returnedNs: 0 };
    const role =
      f === "check" ? ({ access: "read", isFinal: true } as const) : ({ access: "write" } as const);
    const call = { id: this.#history.length, process: "c", f, key, input: null, output: null };
    this.#history.push({ ...call, ...times, ...role, outcome: "ok", events: [reply] });
  }

  /** More operations than a small run has. */
  lengthen(): void {
    for (let count = 0; count < 17; count++) this.operate("save", "acct-9");
  }

  get steps(): readonly Step[] {
    const history = this.#history.toSorted((a, b) => a.invoked - b.invoked);
    const operations = history.filter(({ key }) => key === "acct-4");
    const focus = focusOn({ operations, why: [], events: [] }, history);
    return listSteps(this.eventLog, focus, history, systemSteps).steps;
  }

  /** Without the roles of the servers. */
  get open(): Step[] {
    return this.steps.filter(({ fold, kind }) => fold === undefined && kind !== "local");
  }

  get sent(): string[] {
    return this.open.filter(({ arrow }) => arrow !== undefined).map(({ text }) => text);
  }
}

function saving(work: (run: ApplicationRun) => void): ApplicationRun {
  const run = new ApplicationRun();
  run.operate("save", "acct-4", () => work(run));
  run.operate("check", "acct-4");
  return run;
}

it("keeps the answers of each connection in their order, open and unfolded", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const random = createRandom(seed);
    const run = new ApplicationRun();
    run.lengthen();
    run.operate("save", "acct-4");
    const waiting: (() => void)[][] = [[], [], []];
    for (let count = 0; count < 30; count++) {
      const connection = Math.floor(random() * waiting.length);
      if (random() < 0.45) waiting[connection]!.shift()?.();
      else {
        const answer = run.command(connection, `GET acct-${random() < 0.5 ? 4 : 5}`);
        waiting[connection]!.push(() => answer(`${connection}:${count}`));
      }
    }
    for (const answer of waiting.flat()) answer();
    run.operate("check", "acct-4");
    const answers = run.steps.flatMap(({ kind, answer }) => (kind === "statement" && answer) || []);
    expect(answers.length).toBeGreaterThan(5);
    for (const own of Map.groupBy(answers, (answer) => answer[0]).values()) {
      const order = own.map((answer) => Number(answer.slice(2)));
      expect(order, `seed ${seed}`).toEqual(order.toSorted((a, b) => a - b));
    }
  }
});

const barsIn = ({ open }: ApplicationRun) =>
  barsOf(open.map((step, row) => ({ step, row }))).map(({ members, lastRow }) => [
    members[0]!.step.effects?.[0],
    open[lastRow]!.text,
  ]);

describe("the bar of a transaction", () => {
  const unfinished = expect.stringMatching(/never finished: no COMMIT or ROLLBACK follows/);

  it("runs on if it is never finished, also from a single statement", () => {
    const run = saving((each) => {
      each.ask(1, "BEGIN");
      each.ask(2, "BEGIN");
      each.ask(2, "COMMIT");
    });
    expect(barsIn(run)).toEqual([
      [unfinished, "final check acct-4"],
      [undefined, "COMMIT"],
    ]);
  });

  it.each([
    ["reset", { from: "B", connections: 1 }, /reset 1 connection/],
    ["kill", { node: "B" }, /killed/],
    ["reset", { from: "A", to: "C", connections: 1 }, /final check/],
  ])("ends with its connection: %s %j", (name, detail, lastRow) => {
    const run = saving((each) => {
      each.ask(1, "BEGIN");
      each.lab(name, detail);
    });
    expect(barsIn(run)).toEqual([[unfinished, expect.stringMatching(lastRow)]]);
  });

  it("claims nothing if the recording may lack its end", () => {
    const run = saving((each) => {
      each.ask(1, "BEGIN");
      each.local("A", "limited", { what: "messages", text: "There are too many." });
    });
    expect(barsIn(run)).toEqual([]);
  });
});

describe("a greeting", () => {
  it("is one row, with its harmless errors", () => {
    const run = saving((each) => {
      each.command(1, "HELLO")("ERR");
      each.command(1, "CLIENT SETINFO LIB-NAME x")("ERR unknown subcommand 'SETINFO'. Try CLIENT HELP.");
      each.command(1, "GET acct-4")("nil");
      each.command(1, "CLIENT ID")("7");
      each.ask(2, "SET client_min_messages TO warning; SET application_name = 'x'", "SET");
      each.ask(2, "select version()", "PostgreSQL 16");
    });
    expect(run.sent).toEqual(["opens a connection", "GET acct-4", "CLIENT ID", "opens a connection"]);
    expect(run.steps.filter(({ fold, kind }) => fold && kind === "statement")).toHaveLength(4);
  });

  it.each<[string, (run: ApplicationRun) => unknown]>([
    ["AUTH", (run) => run.command(1, "AUTH")("WRONGPASS")],
    ["HELLO", (run) => run.command(1, "HELLO")("NOAUTH")],
    ["SELECT 1", (run) => run.command(1, "SELECT 1")("OK")],
    ["SUBSCRIBE news", (run) => run.command(1, "SUBSCRIBE news")],
    ["SET search_path TO old", (run) => run.ask(1, "SET search_path TO old", "SET")],
  ])("stays open where it decides something, even at the start-up: %s", (text, greet) => {
    for (const isLong of [false, true]) {
      const run = new ApplicationRun();
      greet(run);
      run.command(2, "HELLO")("***");
      if (isLong) run.lengthen();
      run.operate("save", "acct-4");
      run.operate("check", "acct-4");
      expect(run.sent).toEqual([text]);
    }
  });
});

describe("the operations on other keys", () => {
  it("fold if they are final reads, also within a transaction that is never finished", () => {
    const run = saving((each) => each.ask(1, "BEGIN; UPDATE 'acct-4'"));
    run.operate("check", "acct-5", () => run.ask(1, "SELECT 'acct-5'"));
    run.operate("check", "acct-6", () =>
      ["BEGIN", "SELECT 'acct-6'", "COMMIT"].map((text) => run.ask(2, text)),
    );
    run.operate("check", "acct-7", () => run.ask(1, "ROLLBACK"));
    expect(run.sent).toEqual(["BEGIN; UPDATE 'acct-4'", "ROLLBACK"]);
    expect(run.open.filter(({ text }) => /acct-[5-7]/.test(text))).toEqual([]);
    expect(run.steps.map(({ text }) => text)).toContain("SELECT 'acct-5'");
  });

  it("leave no transaction half folded", () => {
    const run = saving(() => {});
    run.operate("check", "acct-5", () => ["BEGIN", "SELECT 'acct-5'"].map((text) => run.ask(1, text)));
    run.operate("check", "acct-4", () => run.ask(1, "COMMIT"));
    expect(run.sent).toEqual(["BEGIN", "SELECT 'acct-5'", "COMMIT"]);
  });

  it.each([false, true])("do not hide that the wrong read asks for another key; long: %s", (isLong) => {
    const run = new ApplicationRun();
    if (isLong) run.lengthen();
    run.operate("save", "acct-4");
    run.operate("check", "acct-4", () => {
      run.operate("check", "acct-5", () => run.ask(1, "GET acct-5"));
      run.operate("check", "acct-6", () => [1, 2].map((connection) => run.ask(connection, "GET acct-6")));
    });
    expect(run.sent).toEqual(["GET acct-6", "GET acct-6"]);
  });

  it.each([
    [2, 2],
    [14, 0],
  ])("fold in a long list, unless they overlap one on the violated key: of %i, %i stay", (count, left) => {
    const run = saving((each) => each.operate("save", "acct-5", () => each.ask(1, "UPDATE 'acct-5'")));
    for (let index = 1; index <= count; index++)
      run.operate("save", `post-${index}`, () => run.ask(1, `UPDATE 'post-${index}'`));
    expect(run.sent).toHaveLength(1 + left);
    expect(run.sent[0]).toBe("UPDATE 'acct-5'");
  });
});
