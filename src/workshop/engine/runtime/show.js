// `show`, which tells the page how to draw a node. The value is serialized once, at the end of the step.
const { inspect } = require("./format.js");
const io = require("./io.js");
const limits = require("./limits.js");

const MAX_ENTRIES = 8;
const MAX_ITEMS = 20;

const clip = (value) => (typeof value === "number" ? value : inspect(value).slice(0, 120));

/** Shortens a collection, so that showing it in every step stays cheap. */
function preview(value) {
  const size = Array.isArray(value) ? value.length : value.size;
  if (typeof size !== "number" || !value[Symbol.iterator]) return value;
  const items = [];
  for (const item of value) if (items.push(item) === MAX_ITEMS) break;
  if (size > MAX_ITEMS) items.push(`… ${size} in all`);
  return items;
}

exports.show = function show(view) {
  if (typeof view !== "object" || view === null)
    throw new TypeError('show needs an object, as in show({ role: "leader" })');
  io.shown = view;
  io.hasExtras = true;
};

exports.serializeShown = (view) => {
  const fields = {};
  for (const name in view) {
    const value = view[name];
    if (typeof value !== "object" || value === null) fields[name] = value;
    else if (name === "log" && Array.isArray(value)) {
      fields.logStart = Math.max(0, value.length - MAX_ENTRIES);
      fields.log = value.slice(fields.logStart);
    } else fields[name] = preview(value);
  }
  try {
    const json = JSON.stringify(fields);
    if (json.length <= limits.shown) return json;
  } catch {
    // A cycle or a BigInt has no JSON, so it's shown as text, like a value that's too large.
  }
  for (const name in fields) {
    const value = fields[name];
    fields[name] =
      name === "log" && Array.isArray(value)
        ? value.map((entry) => ({ term: entry?.term, value: clip(entry) }))
        : clip(value);
  }
  return JSON.stringify(fields);
};
