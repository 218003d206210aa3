/**
 * `JSON.parse` for the line that a program receives. The host has already parsed that line, so it builds the value in
 * the program's memory, and the runtime returns it when the program asks.
 *
 * Messages keep using the same few words and sets of keys. QuickJS's parser allocates a string for each word and adds
 * one property at a time, whereas this reader reuses strings and whole shapes. Its caches are in the instance's memory,
 * so a step allocates the same things after a rewind.
 */
import { EXCEPTION, TAG, type Exports, type Value } from "./exports.ts";
import { isRecord } from "./json.ts";
import {
  follow,
  narrowLength,
  OBJECT,
  propertiesOf,
  REFERENCES,
  SHAPE,
  STRING,
  stringOf,
} from "./layout.ts";
import type { Line } from "./line.ts";
import { CACHE_BYTES, type Memory } from "./memory.ts";

/** The number of entries in each cache. An atom takes one word, and an object that holds a shape takes two. */
const ATOMS = CACHE_BYTES / 8;
const SHAPES = CACHE_BYTES / 16;
/** The longest cached string, and the most keys in a cached shape. They keep the caches from using much of the heap. */
const MAX_WORD = 32;
const MAX_KEYS = 16;
/** `JS_PROP_C_W_E`, which makes a property configurable, writable, and enumerable. */
const ORDINARY = 7;

export class JsonReader {
  #context = 0;

  constructor(
    private readonly wasm: Exports,
    private readonly memory: Memory,
  ) {}

  /**
   * Builds a line's value at an address in bytes, and the caller must free it. Returns false, and builds nothing, if the
   * line is long or unusual, or if the program is out of memory.
   */
  read(context: number, { value, isSimple }: Line, address: number): boolean {
    if (!isSimple || !isRecord(value)) return false;
    this.#context = context;
    this.#set(address >> 2, TAG.int, 0);
    if (this.#object(value, address >> 2)) return true;
    this.wasm.JS_FreeValue(context, this.memory.data.getBigInt64(address, true));
    this.wasm.qjs_free_value(this.wasm.qjs_get_exception());
    return false;
  }

  /** Builds a value at a word's index. Like the methods below, it returns false if the reader has to give up. */
  #value(value: unknown, to: number): boolean {
    if (typeof value === "string") return this.#string(value, to);
    if (typeof value === "boolean") return this.#set(to, TAG.bool, value ? 1 : 0);
    if (typeof value === "number")
      return Object.is(value, value | 0)
        ? this.#set(to, TAG.int, value)
        : this.#store(to, this.wasm.JS_NewNumber(this.#context, value));
    if (Array.isArray(value)) return this.#array(value, to);
    return isRecord(value) ? this.#object(value, to) : this.#set(to, TAG.null, 0);
  }

  #string(text: string, to: number): boolean {
    const { wasm, memory } = this;
    const context = this.#context;
    if (text.length > MAX_WORD) return this.#newString(text, to);
    const entry = (memory.caches >> 2) + (hash(text, 0) % ATOMS);
    let atom = memory.words[entry]!;
    if (!this.#spells(atom, text)) {
      const evicted = atom;
      atom = wasm.JS_NewAtomLen(context, memory.text, memory.writeText(text));
      if (atom === 0) return false;
      if (atom < 0) return this.#newString(text, to);
      wasm.JS_FreeAtom(context, evicted);
      memory.words[entry] = atom;
    }
    const { words } = memory;
    const string = stringOf(words, context >> 2, atom);
    words[string + REFERENCES]!++;
    return this.#set(to, TAG.string, 4 * string);
  }

  #newString(text: string, to: number): boolean {
    const { wasm, memory } = this;
    return this.#store(
      to,
      wasm.JS_NewStringLen(this.#context, memory.text, memory.writeText(text)),
    );
  }

  #array(array: readonly unknown[], to: number): boolean {
    const { wasm, memory } = this;
    // The garbage collector can run at any allocation, so the items start as zeros, which are valid values.
    memory.bytes.fill(0, memory.text, memory.text + 8 * array.length);
    if (!this.#store(to, wasm.JS_NewArrayFrom(this.#context, array.length, memory.text)))
      return false;
    const items = follow(memory.words, follow(memory.words, to) + OBJECT.items);
    for (let i = 0; i < array.length; i++) if (!this.#value(array[i], items + 2 * i)) return false;
    return true;
  }

  #object(record: Readonly<Record<string, unknown>>, to: number): boolean {
    const { wasm, memory } = this;
    const context = this.#context;
    const keys = Object.keys(record);
    const shape = keys.length > MAX_KEYS ? 0 : this.#shapeOf(keys);
    if (shape === 0 || !this.#store(to, wasm.JS_NewObject(context))) return false;
    let { words } = memory;
    const object = follow(words, to);
    const empty = follow(words, object + OBJECT.shape);
    // Only QuickJS can free a shape, so an object that has the last reference to the empty shape stays as it is forever.
    if (words[empty + REFERENCES] === 1) return this.#object(record, to);
    const bytes = 8 * words[shape + SHAPE.capacity]!;
    const values = wasm.js_realloc(context, words[object + OBJECT.values]!, bytes) >> 2;
    if (values === 0) return false;
    ({ words } = memory);
    for (let i = 0; i < 2 * keys.length; i++) words[values + i] = 0;
    words[object + OBJECT.values] = 4 * values;
    words[object + OBJECT.shape] = 4 * shape;
    words[shape + REFERENCES]!++;
    words[empty + REFERENCES]!--;
    let next = values;
    for (const key in record) {
      if (!this.#value(record[key], next)) return false;
      next += 2;
    }
    return true;
  }

  /** Returns the shape of an object with these keys, or 0. The cache holds such an object, which keeps the shape alive. */
  #shapeOf(keys: readonly string[]): number {
    const { wasm, memory } = this;
    const context = this.#context;
    let sum = 0;
    for (let i = 0; i < keys.length; i++) sum = hash(keys[i]!, sum);
    const entry = (memory.caches >> 2) + ATOMS + 2 * (sum % SHAPES);
    const cached = this.#shapeAt(entry);
    if (cached !== 0 && this.#hasKeys(cached, keys)) return cached;
    const object = wasm.JS_NewObject(context);
    if (object === EXCEPTION) return 0;
    wasm.JS_FreeValue(context, memory.data.getBigInt64(4 * entry, true));
    this.#store(entry, object);
    for (const key of keys) {
      const atom = wasm.JS_NewAtomLen(context, memory.text, memory.writeText(key));
      const isOk =
        atom !== 0 && wasm.JS_DefinePropertyValue(context, object, atom, 0n, ORDINARY) > 0;
      wasm.JS_FreeAtom(context, atom);
      if (!isOk) return 0;
    }
    return this.#shapeAt(entry);
  }

  #shapeAt(entry: number): number {
    const { words } = this.memory;
    return words[entry]! && follow(words, follow(words, entry) + OBJECT.shape);
  }

  #hasKeys(shape: number, keys: readonly string[]): boolean {
    const { words } = this.memory;
    if (words[shape + SHAPE.count] !== keys.length) return false;
    const properties = propertiesOf(words, shape);
    for (let i = 0; i < keys.length; i++)
      if (!this.#spells(words[properties + 2 * i + 1]!, keys[i]!)) return false;
    return true;
  }

  #spells(atom: number, text: string): boolean {
    if (atom <= 0) return false;
    const { bytes, words } = this.memory;
    const string = stringOf(words, this.#context >> 2, atom);
    if (narrowLength(words, string) !== text.length) return false;
    const start = 4 * (string + STRING.characters);
    for (let i = 0; i < text.length; i++) if (bytes[start + i] !== text.charCodeAt(i)) return false;
    return true;
  }

  #set(to: number, tag: number, payload: number): true {
    const { words } = this.memory;
    words[to] = payload;
    words[to + 1] = tag;
    return true;
  }

  #store(to: number, value: Value): boolean {
    if (value === EXCEPTION) return false;
    this.memory.data.setBigInt64(4 * to, value, true);
    return true;
  }
}

/** Adds a text to a hash, which is a positive number. Its length and its two ends tell most words apart. */
function hash(text: string, before: number): number {
  if (text === "") return before;
  const ends = (text.charCodeAt(0) << 8) | text.charCodeAt(text.length - 1);
  return Math.imul(before ^ ends ^ (text.length << 16), 0x61c8_8647) >>> 12;
}
