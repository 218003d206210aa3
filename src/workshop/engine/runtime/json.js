// `JSON`'s functions. The host handles the usual cases faster, and QuickJS's own versions handle the rest.
const io = require("./io.js");

const { stringify: stringifyPlainData, spend } = io.host;
const { parse: parseAnything, stringify: stringifyAnything } = JSON;

const parse = (text, reviver) => {
  const { message } = io;
  if (message && text === io.line && reviver === undefined) {
    io.message = undefined;
    return message;
  }
  if (typeof text === "string") spend(text.length);
  return parseAnything(text, reviver);
};

const stringify = (value, replacer, space) => {
  const plain = replacer === undefined && space === undefined && stringifyPlainData(value);
  if (plain) return plain;
  const json = stringifyAnything(value, replacer, space);
  if (json) spend(json.length);
  return json;
};

module.exports = { parse, stringify };
