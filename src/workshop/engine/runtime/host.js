// The functions that the host calls. `engine/process.ts` describes their inputs and outputs.
const io = require("./io.js");
const { serializeShown } = require("./show.js");
const { fireEarliest, pending } = require("./timers.js");
const { inspect } = require("./format.js");

const { process } = globalThis;
const NO_TIMER = "none";
let lastShown = "";
/** The time of the earliest timer when the host last heard about it. */
let lastDue;

/** Passes an error to the program's `uncaughtException` listeners, or throws it if there are none. */
function uncaught(error) {
  if (!process.emit("uncaughtException", error)) throw error;
}

exports.start = (time, text) => {
  io.time = time;
  io.disk = new Map(Object.entries(JSON.parse(text)));
  io.runMain();
};

// Most steps leave nothing but messages and a timer behind. Returning those here saves the host a call to `drain`.
exports.step = (time, line, message) => {
  io.time = time;
  io.stdout = "";
  try {
    if (line === undefined) fireEarliest();
    else {
      io.message = message;
      io.reader.receive((io.line = line));
    }
  } catch (error) {
    uncaught(error);
  }
  if (io.hasExtras) return undefined;
  const due = pending[0]?.due;
  return due === lastDue ? io.stdout : io.stdout + ((lastDue = due) ?? NO_TIMER);
};

exports.rescue = (reason, promise) => {
  if (!process.emit("unhandledRejection", reason, promise)) uncaught(reason);
};

exports.traceSends = () => io.traceSends();

exports.drain = () => {
  lastDue = pending[0]?.due;
  const json = io.shown === null ? lastShown : serializeShown(io.shown);
  const shown = json === lastShown ? "" : (lastShown = json);
  const writes = io.writes === null ? "" : JSON.stringify([...io.writes]);
  const stacks = io.serializeStacks();
  const stderr = io.stderr === "" ? "" : io.stderr.replaceAll("\0", " ");
  io.shown = io.writes = null;
  io.stderr = "";
  io.hasExtras = false;
  return `${shown}\0${writes}\0${stacks}\0${stderr}\0${io.stdout}${lastDue ?? NO_TIMER}`;
};

exports.describe = (thrown) =>
  thrown instanceof Error
    ? `${String(thrown).slice(0, 1000)}\0${thrown.stack}`
    : inspect(thrown).slice(0, 1000);
