/**
 * `JSON.stringify` for a program's plain data. Every message goes through that function, and QuickJS's own version
 * allocates several strings for each property, and this one allocates only the result.
 *
 * The writer only reads memory, so it never runs a program's code. It gives up on anything unusual, such as a getter, a
 * `toJSON` method, a cycle, or text that isn't ASCII. The runtime then calls QuickJS's version, so a program gets the
 * same result either way.
 */
import { TAG, type Exports, type Handle } from "./exports.ts";
import {
  CLASS,
  classOf,
  FLAGS,
  follow,
  hasProperty,
  narrowLength,
  OBJECT,
  propertiesOf,
  SHAPE,
  STRING,
  stringOf,
} from "./layout.ts";
import type { Memory } from "./memory.ts";

/** The deepest nesting that the writer follows. A cycle always exceeds it. */
const MAX_DEPTH = 32;

const QUOTE = 0x22;
const BACKSLASH = 0x5c;

export class JsonWriter {
  /** The bytes that the latest call wrote, even if it gave up. */
  written = 0;
  /** The address of the next byte of the text. */
  #at = 0;
  #context = 0;
  #toJson = 0;
  #bytes!: Uint8Array;
  #words!: Int32Array;

  constructor(
    private readonly wasm: Exports,
    private readonly memory: Memory,
  ) {}

  /** Returns a value's JSON as a new string, or null if it isn't plain data or doesn't fit in the spare bytes. */
  stringify(context: number, value: Handle): Handle | null {
    const { wasm, memory } = this;
    // QuickJS predefines this atom, so it's the same in every snapshot.
    this.#toJson ||= wasm.JS_NewAtomLen(context, memory.text, memory.writeText("toJSON"));
    this.#context = context >> 2;
    this.#bytes = memory.bytes;
    this.#words = memory.words;
    this.#at = memory.text;
    const isOk = this.#value(value >> 2, 0);
    this.written = this.#at - memory.text;
    return isOk ? wasm.qjs_new_string(memory.text, this.written) : null;
  }

  /** Appends the value at a word's index. Like the methods below, it returns false if the writer has to give up. */
  #value(value: number, depth: number): boolean {
    const words = this.#words;
    const payload = words[value]!;
    switch (words[value + 1]!) {
      case TAG.int:
        return this.#ascii(String(payload));
      case TAG.bool:
        return this.#ascii(payload ? "true" : "false");
      case TAG.null:
        return this.#ascii("null");
      case TAG.string:
        return this.#quoted(payload >> 2);
      case TAG.object: {
        const object = payload >> 2;
        if (depth === MAX_DEPTH || !this.#isPlain(object)) return false;
        return classOf(words, object) === CLASS.array
          ? this.#array(object, depth + 1)
          : this.#object(object, depth + 1);
      }
    }
    return (
      this.wasm.qjs_is_number(4 * value) !== 0 &&
      this.#ascii(JSON.stringify(this.wasm.qjs_get_float64(4 * value)))
    );
  }

  /** Returns whether an object and its prototypes are ordinary objects or arrays, none of which has `toJSON`. */
  #isPlain(object: number): boolean {
    const words = this.#words;
    for (let depth = 0; object !== 0; depth++) {
      if (depth === MAX_DEPTH || classOf(words, object) > CLASS.array) return false;
      const shape = follow(words, object + OBJECT.shape);
      if (hasProperty(words, shape, this.#toJson)) return false;
      object = follow(words, shape + SHAPE.prototype);
    }
    return true;
  }

  #object(object: number, depth: number): boolean {
    const words = this.#words;
    const shape = follow(words, object + OBJECT.shape);
    const properties = propertiesOf(words, shape);
    const values = follow(words, object + OBJECT.values);
    const start = this.#at;
    for (let i = 0; i < 2 * words[shape + SHAPE.count]!; i += 2) {
      const flags = words[properties + i]!;
      const atom = words[properties + i + 1]!;
      if (atom === 0 || !(flags & FLAGS.enumerable)) continue;
      if (atom < 0 || flags & FLAGS.computed) return false;
      if (words[values + i + 1] === TAG.undefined) continue;
      const key = stringOf(words, this.#context, atom);
      const first = this.#bytes[4 * (key + STRING.characters)]!;
      // A key that's a number belongs before the others.
      if (first >= 0x30 && first <= 0x39) return false;
      const isOk =
        this.#ascii(this.#at === start ? "{" : ",") &&
        this.#quoted(key) &&
        this.#ascii(":") &&
        this.#value(values + i, depth);
      if (!isOk) return false;
    }
    return this.#ascii(this.#at === start ? "{}" : "}");
  }

  #array(array: number, depth: number): boolean {
    const words = this.#words;
    const count = words[array + OBJECT.itemCount]!;
    // An array's first property is its length.
    const length = follow(words, array + OBJECT.values);
    if (words[length] !== count || words[length + 1] !== TAG.int) return false;
    const items = follow(words, array + OBJECT.items);
    for (let i = 0; i < count; i++)
      if (!this.#ascii(i === 0 ? "[" : ",") || !this.#value(items + 2 * i, depth)) return false;
    return this.#ascii(count === 0 ? "[]" : "]");
  }

  #quoted(string: number): boolean {
    const bytes = this.#bytes;
    const length = narrowLength(this.#words, string);
    let at = this.#at;
    if (length < 0 || at + 2 * length + 2 > this.memory.textEnd) return false;
    const start = 4 * (string + STRING.characters);
    bytes[at++] = QUOTE;
    for (let from = start; from < start + length; from++) {
      const byte = bytes[from]!;
      if (byte < 0x20 || byte > 0x7f) return false;
      if (byte === QUOTE || byte === BACKSLASH) bytes[at++] = BACKSLASH;
      bytes[at++] = byte;
    }
    bytes[at++] = QUOTE;
    this.#at = at;
    return true;
  }

  #ascii(text: string): boolean {
    const bytes = this.#bytes;
    const at = this.#at;
    if (at + text.length > this.memory.textEnd) return false;
    for (let i = 0; i < text.length; i++) bytes[at + i] = text.charCodeAt(i);
    this.#at = at + text.length;
    return true;
  }
}
