// The `netsplit` library. `library-api.ts` documents it.
const io = require("./io.js");
const { show } = require("./show.js");
const { console, log } = require("./stdio.js");
const { sleep, timers } = require("./timers.js");

/** Maelstrom's error codes for a request that timed out, and for one that failed in an unknown way. */
const TIMEOUT = 0;
const CRASH = 13;

const node = {};
// Reading a field too early is an error, because an empty list would quietly give a majority of one.
for (const name of ["id", "ids", "peers", "neighbors"])
  Object.defineProperty(node, name, {
    configurable: true,
    enumerable: true,
    get() {
      throw new Error(
        `The node doesn’t know node.${name} until it receives “init.” Move this code into a handler, such as on("init", …)`,
      );
    },
    set(value) {
      Object.defineProperty(node, name, { value, writable: true });
    },
  });
const handlers = new Map();
/** The calls to `rpc` that are waiting for a reply, by message ID. */
const calls = new Map();
// Starting from the clock keeps a late reply to a call from before a crash from matching a new call.
let lastId = io.time;

class RpcError extends Error {
  constructor(code, text) {
    super();
    describe(this, code, text);
  }
}

/** Fills in an `RpcError`. Recording a stack is slow, so `rpc` reuses an error that already has one. */
function describe(error, code, text = `error ${code}`) {
  Object.defineProperty(error, "message", {
    value: String(text),
    writable: true,
    configurable: true,
  });
  error.name = "RpcError";
  error.code = code;
  error.text = text;
  return error;
}

function keepCollections(_key, value) {
  if (value instanceof Set) return [...value];
  return value instanceof Map ? Object.fromEntries(value) : value;
}

/** Returns a value's JSON, in which a set is an array and a map is an object. Both would otherwise become `{}`. */
function toJson(value) {
  // The host's writer refuses both, so its result needs no search.
  const plain = io.host.stringify(value);
  if (plain) return plain;
  const json = JSON.stringify(value);
  return json?.includes("{}") ? JSON.stringify(value, keepCollections) : json;
}

function write(dest, body) {
  io.writeLine(toJson({ src: node.id, dest, body }));
}

function checkRequest(name, dest, body) {
  if (typeof dest !== "string" || typeof body?.type !== "string")
    throw new TypeError(
      `${name} needs a node’s ID and a body with a type, as in ${name}("n1", { type: "hello" })`,
    );
}

function on(type, handler) {
  if (typeof type !== "string" || typeof handler !== "function")
    throw new TypeError('on needs a type and a function, as in on("echo", (body, message) => {})');
  if (handlers.has(type)) throw new Error(`There is already a handler for “${type}”`);
  handlers.set(type, handler);
}

function send(dest, body) {
  checkRequest("send", dest, body);
  // A forwarded body still has its client's ID, and a reply to that ID could be mistaken for the reply to an `rpc`.
  write(dest, body.msg_id === undefined ? body : { ...body, msg_id: undefined });
}

function reply(message, body = {}) {
  if (typeof message?.src !== "string" || typeof message.body !== "object")
    throw new TypeError(
      'reply needs the handler’s second argument, as in on("echo", (body, message) => reply(message, {}))',
    );
  if (typeof body !== "object" || body === null || Array.isArray(body))
    throw new TypeError("A reply’s body must be an object, as in reply(message, { value: 1 })");
  const request = message.body;
  const answer = { type: "", ...body, msg_id: undefined, in_reply_to: request.msg_id };
  answer.type = body.type ?? `${request.type}_ok`;
  write(message.src, answer);
}

/** The third frame is the one that called `rpc`. */
function callerOnly(_error, frames) {
  return `    at ${frames[2]?.getFileName()}:${frames[2]?.getLineNumber()}\n`;
}

/** Returns an error whose stack has only the line that called `rpc`. Formatting a whole stack for every call is slow. */
function errorAtCaller() {
  const { prepareStackTrace, stackTraceLimit } = Error;
  Error.prepareStackTrace = callerOnly;
  Error.stackTraceLimit = 3;
  const error = new Error();
  Error.prepareStackTrace = prepareStackTrace;
  Error.stackTraceLimit = stackTraceLimit;
  return error;
}

function rpc(dest, body, { timeout = 1000 } = {}) {
  checkRequest("rpc", dest, body);
  const id = ++lastId;
  write(dest, { ...body, msg_id: id, in_reply_to: undefined });
  const error = errorAtCaller();
  return new Promise((resolve, reject) => {
    const fail = (code, text) =>
      reject(describe(Object.setPrototypeOf(error, RpcError.prototype), code, text));
    const expire = () => {
      calls.delete(id);
      fail(TIMEOUT, `${dest} didn’t answer “${body.type}” within ${timeout} ms`);
    };
    const timer = timeout === Infinity ? null : timers.setTimeout(expire, timeout);
    calls.set(id, { resolve, fail, timer });
  });
}

/** Turns an `RpcError` that a handler didn't catch into an error reply. Any other error is a bug, which stops the node. */
function handleError(message, error) {
  if (!(error instanceof RpcError)) throw error;
  if (message.body.msg_id === undefined || message.src === "c0") log(`Uncaught ${error}`);
  else reply(message, { type: "error", code: error.code, text: error.text });
}

function receive(line) {
  const message = JSON.parse(line);
  const { body } = message;
  const { type } = body;
  const call = calls.get(body.in_reply_to);
  if (call !== undefined) {
    calls.delete(body.in_reply_to);
    call.timer?.cancel();
    return type === "error" ? call.fail(body.code ?? CRASH, body.text) : call.resolve(body);
  }
  const handler = handlers.get(type);
  if (type === "init") {
    node.id = body.node_id;
    node.ids = body.node_ids;
    node.peers = node.ids.filter((id) => id !== node.id);
    node.neighbors = [...node.peers];
    reply(message);
  } else if (type === "topology") {
    node.neighbors = body.topology[node.id] ?? [];
    if (handler === undefined) reply(message);
  } else if (handler === undefined) {
    if (body.in_reply_to !== undefined || type === "error" || type.endsWith("_ok")) return;
    throw new Error(
      `${node.id} received “${type},” but it has no handler for that. Add on("${type}", (body, message) => { … })`,
    );
  }
  try {
    const result = handler?.(body, message);
    if (result instanceof Promise) result.catch((error) => handleError(message, error));
  } catch (error) {
    handleError(message, error);
  }
}

function starter(name, start) {
  const run = (ms, callback) => {
    if (typeof ms !== "number" || typeof callback !== "function")
      throw new TypeError(
        `${name} needs milliseconds and a function, as in ${name}(100, () => {})`,
      );
    return start(callback, ms);
  };
  return Object.defineProperty(run, "name", { value: name });
}

const disk = {
  get(key, fallback) {
    const json = io.disk.get(String(key));
    return json === undefined ? fallback : JSON.parse(json);
  },
  set(key, value) {
    const [name, json] = [String(key), toJson(value)];
    if (io.disk.get(name) === json) return;
    if (json === undefined) io.disk.delete(name);
    else io.disk.set(name, json);
    (io.writes ??= new Map()).set(name, json);
    io.hasExtras = true;
  },
  delete: (key) => disk.set(key, undefined),
};

io.addReader({ receive });
// The library writes the messages, so `console.log` is free to do what a beginner expects.
console.log = console.info = console.debug = log;

module.exports = {
  node,
  on,
  send,
  reply,
  rpc,
  RpcError,
  after: starter("after", timers.setTimeout),
  every: starter("every", timers.setInterval),
  sleep,
  disk,
  show,
  log,
};
