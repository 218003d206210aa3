// Node's timers. The simulator sees only the earliest one.
const io = require("./io.js");

/** The running timers, earliest first. Timers that are due at the same time fire in the order in which they started. */
const pending = [];
let lastId = 0;

class Timeout {
  refresh() {
    clear(this);
    start(this);
    return this;
  }
  cancel() {
    clear(this);
  }
  ref() {
    return this;
  }
  unref() {
    return this;
  }
  [Symbol.toPrimitive]() {
    return (this.id ??= ++lastId);
  }
}

const { create } = Object;
const { prototype } = Timeout;

// Protocols restart a timer for almost every message, so the usual case makes no further calls.
function setTimeout(callback, ms, ...values) {
  if (typeof callback !== "function") throw new TypeError("A timer needs a function to call");
  const timer = create(prototype);
  const delay = ms >= 1 && ms < 2147483648 ? 1000 * (ms | 0) : 1000;
  const due = (timer.due = io.time + delay);
  timer.delay = delay;
  timer.callback = values.length ? withValues(callback, values) : callback;
  const count = pending.length;
  if (!count || pending[count - 1].due <= due) pending[count] = timer;
  else start(timer);
  return timer;
}

const withValues = (callback, values) => () => callback(...values);

function start(timer) {
  const due = (timer.due = io.time + timer.delay);
  let low = 0;
  let high = pending.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (pending[middle].due <= due) low = middle + 1;
    else high = middle;
  }
  if (low === pending.length) pending[low] = timer;
  else pending.splice(low, 0, timer);
}

function clear(timer) {
  if (timer && pending[pending.length - 1] === timer) return void pending.pop();
  const index =
    typeof timer === "number"
      ? pending.findIndex(({ id }) => id === timer)
      : pending.indexOf(timer);
  if (index >= 0) pending.splice(index, 1);
}

exports.pending = pending;

exports.fireEarliest = () => {
  const timer = pending[0];
  if (timer === undefined) return;
  // An interval that's still the earliest timer stays where it is.
  if (!timer.repeats) pending.shift();
  else if ((timer.due = io.time + timer.delay) >= pending[1]?.due) start(pending.shift());
  timer.callback();
};

exports.timers = {
  setTimeout,
  setInterval: (callback, ms, ...values) =>
    Object.assign(setTimeout(callback, ms, ...values), { repeats: true }),
  setImmediate: (callback, ...values) => setTimeout(callback, 1, ...values),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
};

const sleep = (ms, value) => new Promise((resolve) => setTimeout(resolve, ms, value));
exports.sleep = sleep;
