// Installs Node's globals, and exports a function for each module that a program can import.
const bytes = require("./bytes.js");
const EventEmitter = require("./events.js");
const { format, inspect } = require("./format.js");
const io = require("./io.js");
const json = require("./json.js");
const { crypto } = require("./random.js");
const { show } = require("./show.js");
const { console, readline, stderr, stdin, stdout } = require("./stdio.js");
const { sleep, timers } = require("./timers.js");
const { assert, isDeepStrictEqual, structuredClone } = require("./values.js");

const performance = { now: () => io.time / 1000 };

function hrtime([seconds, nanoseconds] = [0, 0]) {
  const elapsed = io.time * 1000 - seconds * 1e9 - nanoseconds;
  return [Math.floor(elapsed / 1e9), elapsed % 1e9];
}
hrtime.bigint = () => BigInt(io.time) * 1000n;

let pid;
const process = Object.assign(new EventEmitter(), {
  stdin,
  stdout,
  stderr,
  hrtime,
  env: {},
  argv: ["node", "main"],
  platform: "linux",
  uptime: () => io.time / 1e6,
  nextTick: (callback, ...values) => queueMicrotask(() => callback(...values)),
  exit(code = 0) {
    throw new Error(`The program called process.exit(${code}), but a node must keep running`);
  },
});
// Each process has its own ID, as it would under Maelstrom, and some programs build unique IDs from it.
Object.defineProperty(process, "pid", {
  enumerable: true,
  get: () => (pid ??= crypto.randomInt(2, 1 << 22)),
});

function writeSync(descriptor, data) {
  (descriptor === 2 ? stderr : stdout).write(data);
  return data.length;
}

const denoStream = (descriptor) => ({
  write: async (data) => writeSync(descriptor, data),
  writeSync: (data) => writeSync(descriptor, data),
});

function promisify(run) {
  if (run === timers.setTimeout) return sleep;
  return (...values) =>
    new Promise((resolve, reject) => {
      run(...values, (error, result) => (error ? reject(error) : resolve(result)));
    });
}

JSON.parse = json.parse;
JSON.stringify = json.stringify;
Math.random = Object.defineProperty(io.host.random, "name", { value: "random" });
Error.stackTraceLimit = 24;
// These two would reveal when the garbage collector runs.
delete globalThis.WeakRef;
delete globalThis.FinalizationRegistry;
const globals = {
  ...timers,
  ...bytes,
  console,
  crypto,
  performance,
  process,
  structuredClone,
  global: globalThis,
  netsplit: { show },
  Deno: { stdin: { readable: stdin }, stdout: denoStream(1), stderr: denoStream(2) },
};
for (const [name, value] of Object.entries(globals))
  Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });

module.exports = {
  netsplit: () => require("./netsplit.js"),
  assert: () => assert,
  "assert/strict": () => assert,
  buffer: () => bytes,
  console: () => console,
  crypto: () => crypto,
  events: () => EventEmitter,
  fs: () => ({ writeSync }),
  os: () => ({ EOL: "\n" }),
  perf_hooks: () => ({ performance }),
  process: () => process,
  readline: () => readline,
  "readline/promises": () => readline,
  timers: () => timers,
  "timers/promises": () => ({ setTimeout: sleep, setImmediate: (value) => sleep(1, value) }),
  util: () => ({ ...bytes, format, inspect, isDeepStrictEqual, promisify }),
};
