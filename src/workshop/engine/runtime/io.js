// What goes into and comes out of the current step. Every message passes through here, and QuickJS is an interpreter, so
// the common paths make as few calls as they can.
const { format } = require("./format.js");
const limits = require("./limits.js");

const MAX_OUTPUT = limits.output;

/** The objects whose `receive` method gets each line of standard input. */
const readers = [];
/** The start of the next line of standard output. */
let partialLine = "";
/** A stack trace for each line of `stdout`, or null unless the host asked for them. */
let stacks = null;
/** Whether `partialLine` is empty and `stacks` is null. */
let isSimple = true;

const io = {
  /** The node's monotonic clock, in µs. */
  time: 0,
  /** The latest line of standard input, and its value if the host has built that and the program hasn't taken it. */
  line: "",
  message: undefined,
  /** The complete lines of standard output. */
  stdout: "",
  /** Whether there is anything for the host besides `stdout`. */
  hasExtras: false,
  stderr: "",
  /** The argument of this step's last call to `show`. */
  shown: null,
  /** The JSON text of each value that was written in this step, and of each value on the disk. */
  writes: null,
  disk: new Map(),
  /** The only reader of standard input, or else an object that passes each line to all of them. */
  reader: { receive() {} },

  addReader(reader) {
    if (!readers.includes(reader)) readers.push(reader);
    io.reader = readers.length === 1 ? reader : { receive: tellAllReaders };
  },

  /** Writes its arguments and a line break. It's also `console.log`, which saves a call for each message. */
  writeLine: (first, ...rest) => {
    const text =
      isSimple && typeof first === "string" && !rest.length
        ? first
        : finishLine(format(first, ...rest));
    if ((io.stdout += text + "\n").length > MAX_OUTPUT) throw tooMuchOutput();
  },

  write(text) {
    const end = text.lastIndexOf("\n");
    if (end >= 0) io.writeLine(text.slice(0, end));
    partialLine += text.slice(end + 1);
    if (partialLine !== "") isSimple = false;
    if (partialLine.length > MAX_OUTPUT) throw tooMuchOutput();
  },

  traceSends() {
    stacks = [];
    isSimple = false;
    io.hasExtras = true;
  },

  serializeStacks: () => (stacks === null ? "" : JSON.stringify(stacks)),

  log(text) {
    io.hasExtras = true;
    if (io.stderr.length <= limits.log) io.stderr += text.slice(0, limits.log + 1);
  },
};

function tellAllReaders(line) {
  for (let i = 0; i < readers.length; i++) readers[i].receive(line);
}

/** Returns the line that ends with `text`, and records its stack if the host asked for that. */
function finishLine(text) {
  const line = partialLine + text;
  partialLine = "";
  isSimple = stacks === null;
  if (isSimple) return line;
  const { stack } = new Error();
  for (let i = text.split("\n").length; i > 0; i--) stacks.push(stack);
  return line;
}

function tooMuchOutput() {
  return new RangeError(`The program wrote more than ${MAX_OUTPUT >> 20} MB in one step`);
}

module.exports = io;
