/**
 * Switchable mistakes: `node wrong/NAME.mjs MISTAKE [TYPE]` is the correct program NAME.mjs with one mistake.
 *
 * Each file of this folder lists the mistakes of its program. Those here fit every program, and TYPE limits them to
 * one type of request. Counts trigger them, not timers, so that they also show in a short run on a busy machine.
 * test/broken/systems has the verdict that each must get.
 */
import { isDeepStrictEqual } from "node:util";
import { codes, node, reply, rpc, wire } from "../node.mjs";
import { fired } from "./fired.mjs";

export const isLastNode = () => node.id === node.ids.at(-1);

/** A test that counts its calls, and is true when `isDue(count)` is. */
export function counting(isDue) {
  let count = 0;
  return () => isDue(++count);
}
export const every = (n) => counting((count) => count % n === 0);
export const after = (n) => counting((count) => count > n);

export const error = (code) => ({ type: "error", code });

/** Puts `handler(message, proceed)` before the program, for each message that arrives. It fires unless it passes that on. */
export function onReceive(handler) {
  const proceed = wire.receive;
  wire.receive = (message) => {
    let isPassedOn = false;
    const result = handler(message, (passed) => {
      isPassedOn = isDeepStrictEqual(passed, message);
      return proceed(passed);
    });
    if (!isPassedOn) fired(message);
    return result;
  };
}

/** Puts `handler(message, proceed)` behind the program, for each message that it sends. It fires if it changes that. */
export function onSend(handler) {
  const proceed = wire.send;
  wire.send = (message) =>
    handler(message, (passed) => {
      if (!isDeepStrictEqual(passed, message)) fired(passed);
      return proceed(passed);
    });
}

/** A write in place of a cas. It fires if the key no longer holds `expected`. */
export function overwrite(dest, key, expected, value) {
  const body = { type: "write", key, value };
  fired({ src: node.id, dest, body, expected });
  return rpc(dest, body);
}

/** Notes that the mistake lies in what the program makes of the answer to this cas. */
export const firedAtCas = (dest, key, from, to) =>
  fired({ src: node.id, dest, body: { type: "cas", key, from, to } });

const isRequest = ({ src, body }, type) =>
  src.startsWith("c") &&
  (type === undefined ? !["init", "topology"].includes(body.type) : body.type === type);

/** Like `onReceive`, for the requests of clients of one type, or of every type of the workload. */
export const onRequest = (type, handler) =>
  onReceive((message, proceed) => (isRequest(message, type) ? handler(message, proceed) : proceed(message)));

/** Replaces each successful reply to such a request by `edit(body, body of the request)`. `null` sends nothing. */
export function onReply(type, edit) {
  const open = new Map();
  onRequest(type, (request, proceed) => {
    open.set(`${request.src} ${request.body.msg_id}`, request.body);
    return proceed(request);
  });
  onSend((message, proceed) => {
    const { dest, body } = message;
    const request = open.get(`${dest} ${body.in_reply_to}`);
    if (request === undefined || body.type === "error") return proceed(message);
    const edited = edit(body, request);
    if (edited === null) return;
    proceed({ ...message, body: { type: body.type, ...edited, in_reply_to: body.in_reply_to } });
  });
}

/** Gives the requests to `handler` instead of the program while `isDue()`. */
const instead = (type, isDue, handler) =>
  onRequest(type, (request, proceed) => (isDue() ? handler(request) : proceed(request)));

/** A test that is true once three requests of this type have succeeded. */
function lateAfter(type) {
  let successes = 0;
  onReply(type, (answer) => {
    successes++;
    return answer;
  });
  return () => successes >= 3;
}

/** Edits the successful replies for which `isDue()`. */
const spoil = (type, isDue, edit) => onReply(type, (answer) => (isDue() ? edit(answer) : answer));

const always = () => true;
const third = () => counting((count) => count === 3);
const ignore = () => {};
const refuse = (code) => (request) => reply(request, error(code));
const misnamed = ({ echo, id }) => ({ text: echo ?? id });

function crash(request) {
  fired(request);
  process.exit(3);
}

const common = {
  "mute-node": (type) => instead(type, isLastNode, ignore),
  "only-first-node": (type) => instead(type, () => node.id !== node.ids[0], ignore),
  "falls-silent": (type) => instead(undefined, lateAfter(type), ignore),
  "ignores-one": (type) => instead(type, third(), ignore),
  refuses: (type) => instead(type, always, refuse(codes.unavailable)),
  "node-refuses": (type) => instead(type, isLastNode, refuse(codes.unavailable)),
  "fails-late": (type) => instead(undefined, lateAfter(type), refuse(codes.crash)),
  crashes: (type) => instead(undefined, lateAfter(type), crash),

  "other-field": (type) => spoil(type, always, misnamed),
  "other-field-late": (type) => spoil(type, after(3), misnamed),
  "other-field-once": (type) => spoil(type, third(), misnamed),
  "extra-field-late": (type) => spoil(type, after(3), (answer) => ({ ...answer, debug: true })),
  "other-type-late": (type) => spoil(type, after(3), (answer) => ({ ...answer, type: "ok" })),
  "code-as-text": (type) => instead(type, every(3), refuse("unavailable")),

  /** Keeps its answer in a variable that the next request finds still filled. */
  "answers-previous"(type) {
    let previous;
    onReply(type, (answer) => {
      const sent = previous ?? answer;
      previous = answer;
      return sent;
    });
  },

  /** Carries out every second request, and then says that it certainly has not. */
  denies: (type) => spoil(type, every(2), () => error(codes.unavailable)),

  /** Acknowledges every third request without carrying it out. */
  pretends: (type) => instead(type, every(3), reply),

  /** Carries out every third request twice, as after a retry, and answers the second time. */
  repeats(type) {
    const unasked = -1;
    onSend((message, proceed) => message.body.in_reply_to === unasked || proceed(message));
    const isDue = every(3);
    onRequest(type, async (request, proceed) => {
      if (isDue()) await proceed({ ...request, body: { ...request.body, msg_id: unasked } });
      await proceed(request);
    });
  },

  // These look like mistakes, but the protocol allows them.
  "sometimes-busy": (type) => instead(type, every(3), refuse(codes.unavailable)),
  "sometimes-unsure": (type) => spoil(type, every(3), () => error(codes.timeout)),
};

/** Makes the mistake that the command line names: one of `own`, or a common one. */
export function makeMistake(own) {
  const mistakes = { ...common, ...own };
  const [name, type] = process.argv.slice(2);
  if (!Object.hasOwn(mistakes, name)) {
    throw new Error(`Name one of these mistakes: ${Object.keys(mistakes).join(", ")}.`);
  }
  mistakes[name](type);
}
