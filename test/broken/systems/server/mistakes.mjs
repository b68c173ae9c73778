/** Starts the server with the mistake that its last argument names. */
import { fired } from "../../../programs/wrong/fired.mjs";
import { data, isRead, operations } from "./data.mjs";
import { isPrimary, node, start, steps } from "./server.mjs";

/** Notes that the mistake fires now, at a client's request. */
const firedAt = ({ f, key, value }) => fired({ f, key, value, at: Date.now() });

/** The same for an entry of the log, whose request may have been answered before. */
const firedAtEntry = ({ f, key, value }) => fired({ f, key, value });

/** Replaces a function of `owner` by `wrong(request, right)`. */
function change(owner, name, wrong) {
  const right = owner[name];
  owner[name] = (request) => wrong(request, right);
}

/** Gives the requests of this node's clients to `handler` when `isDue(request)`. */
const instead = (isDue, handler) =>
  change(steps, "serve", (request, serve) => {
    if (!isDue(request)) return serve(request);
    firedAt(request);
    return handler(request, serve);
  });

/** Changes the results of one operation at the node C. */
const editAtC = (f, edit) =>
  instead(
    (request) => request.f === f && node.name === "C",
    async (request, serve) => edit(await serve(request)),
  );

function everyThirdWrite() {
  let writes = 0;
  return (request) => !isRead(request) && ++writes % 3 === 0;
}

function fail() {
  throw new Error("out of order");
}
const hang = () => new Promise(() => {});
const nothing = () => {};
const matches = ({ key, value: [from] }) => (data.keys.get(key) ?? null) === from;
const fromCopy = (request) => steps.apply(request);

const isCut = () => !isPrimary() && node.contactMs !== null && Date.now() - node.contactMs > 1000;

/** A test that is true from this node's first cut on. */
function watchForCut() {
  let wasCut = false;
  setInterval(() => (wasCut ||= isCut()), 50);
  return () => wasCut;
}

const mistakes = {
  none: nothing,

  // Replicas
  /** A node that misses the primary refuses writes, but still reads from its copy. */
  "stale-reads": () => instead(isCut, (request) => (isRead(request) ? fromCopy(request) : fail())),
  "empty-replica"() {
    if (node.name !== "B") return;
    steps.copy = nothing;
    instead(isRead, fromCopy);
  },
  /** C stops applying the log after five entries, and reads from its copy. */
  "replica-stops-copying"() {
    if (node.name !== "C") return;
    let entries = 0;
    change(steps, "copy", (entry, copy) => ++entries <= 5 && copy(entry));
    instead(isRead, fromCopy);
  },
  /** A node that misses the primary serves alone until it is back. */
  "split-brain"() {
    instead(isCut, fromCopy);
    change(steps, "role", (_, role) => (isCut() ? "primary" : role()));
  },

  // Restarts and failovers
  "never-saves": () => (steps.save = firedAtEntry),
  "replays-twice": () =>
    change(steps, "replay", (entry, replay) => {
      fired({ restarted: node.name });
      replay(entry);
      replay(entry);
    }),
  "ids-not-replayed": () =>
    change(steps, "replay", (entry, replay) =>
      entry.f === "generate" ? fired({ restarted: node.name }) : replay(entry),
    ),
  "answers-before-standby"() {
    steps.awaitStandby = nothing;
    change(steps, "save", (entry, save) => {
      firedAt(entry);
      save(entry);
    });
  },
  "standby-never-applies": () => (steps.copy = firedAtEntry),

  // Silence and errors
  errors: () => instead(() => true, fail),
  "read-errors": () => instead(isRead, fail),
  "cas-errors": () => instead(({ f }) => f === "cas", fail),
  "mute-node": () => instead(() => node.name === "C", hang),
  "hangs-after-cut": () => instead(watchForCut(), hang),
  "errors-after-restart": () => node.isRestart && (steps.execute = fail),
  "read-only-after-restart": () =>
    change(steps, "execute", (request, execute) =>
      node.isRestart && !isRead(request) ? fail() : execute(request),
    ),

  // Answers that lie
  denies: () =>
    instead(everyThirdWrite(), async (request, serve) => {
      await serve(request);
      throw Object.assign(new Error("try again"), { isDefinite: true });
    }),
  pretends: () => instead(everyThirdWrite(), ({ f, value }) => (f === "txn" ? value : true)),
  repeats: () =>
    instead(everyThirdWrite(), async (request, serve) => {
      await serve(request);
      return serve(request);
    }),

  // Single operations
  "cas-never-swaps": () =>
    change(operations, "cas", (request) => {
      if (matches(request)) firedAt(request);
      return false;
    }),
  "cas-never-compares": () =>
    change(operations, "cas", (request) => {
      if (!matches(request)) firedAt(request);
      data.keys.set(request.key, request.value[1]);
      return true;
    }),
  /** Has room for one key. */
  "evicts-old-keys": () =>
    change(operations, "put", (request, put) => {
      if ([...data.keys.keys()].some((key) => key !== request.key)) firedAt(request);
      data.keys.clear();
      put(request);
    }),
  unsigned: () =>
    change(operations, "increment", (request, increment) => {
      if (request.value < 0) firedAt(request);
      increment({ value: Math.abs(request.value) });
    }),
  "node-invents-element": () => editAtC("read", (elements) => [...elements, 1_000_000]),
  "node-reads-object": () => editAtC("read", () => ({})),
  "node-counts-text": () => editAtC("count", () => "many"),
  "node-gives-no-id": () => editAtC("generate", () => null),
  "node-cuts-echo": () => editAtC("echo", (text) => text.slice(1)),
  "node-drops-reads": () => editAtC("txn", (txn) => txn.filter(([f]) => f !== "r")),
};

const name = process.argv.at(-1);
if (!Object.hasOwn(mistakes, name)) {
  throw new Error(`Name one of these mistakes: ${Object.keys(mistakes).join(", ")}.`);
}
mistakes[name]();
await start();
