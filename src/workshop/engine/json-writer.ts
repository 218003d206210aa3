/**
 * `JSON.stringify` for a program's plain data. Every message goes through that function, and QuickJS's own version
 * allocates several strings for each property, and this one allocates only the result.
 *
 * The writer reads values through QuickJS's public C API, and it gives up on anything unusual, such as a getter, a
 * `toJSON` method, or a cycle. The runtime then calls QuickJS's version, so a program gets the same result either way.
 */
import { TAG, UNDEFINED, type Exports, type Handle, type Value } from "./exports.ts";
import { KEY_BYTES, type Memory } from "./memory.ts";

/** The deepest nesting that the writer follows. A cycle always exceeds it. */
const MAX_DEPTH = 32;

/** The size of an entry in the cache of keys. It has an atom, a length in one byte, and the atom's JSON with its colon. */
const KEY_ENTRY = 32;
const KEY_TEXT = 5;

// These constants are from QuickJS.
/** `JS_GPN_STRING_MASK` and `JS_GPN_ENUM_ONLY`, which select the keys that `Object.keys` returns. */
const ENUMERABLE_STRINGS = (1 << 0) | (1 << 4);
/** `JS_PROP_GETSET`, which marks a property that has a getter or a setter. */
const ACCESSOR = 1 << 4;
/** The class of a plain object, which is also the class of an instance of a program's own class. */
const CLASS_OBJECT = 1;

const QUOTE = 0x22;
const BACKSLASH = 0x5c;

export class JsonWriter {
  /** The address of the next byte of the text, or 0 if the writer is idle. */
  #at = 0;
  #context = 0;
  #toJson = 0;

  constructor(
    private readonly wasm: Exports,
    private readonly memory: Memory,
  ) {}

  /** Returns a value's JSON as a new string, or null if it isn't plain data or doesn't fit in the spare bytes. */
  stringify(value: Handle): Handle | null {
    const { wasm, memory } = this;
    // A getter for `toJSON` is the only code that the writer can run, and it can call this function again.
    if (this.#at !== 0) return null;
    this.#at = memory.text;
    try {
      this.#context ||= wasm.qjs_get_context_ptr();
      // QuickJS predefines this atom, so it's the same in every snapshot.
      this.#toJson ||= wasm.JS_NewAtomLen(this.#context, memory.text, memory.writeText("toJSON"));
      if (!this.#value(value, 0)) return null;
      return wasm.qjs_new_string(memory.text, this.#at - memory.text);
    } finally {
      this.#at = 0;
    }
  }

  /** Appends a value. Like the methods below, it returns false if the writer has to give up. */
  #value(handle: Handle, depth: number): boolean {
    const { wasm, memory } = this;
    const data = memory.data;
    const tag = data.getInt32(handle + 4, true);
    switch (tag) {
      case TAG.int:
        return this.#ascii(String(data.getInt32(handle, true)));
      case TAG.bool:
        return this.#ascii(data.getInt32(handle, true) ? "true" : "false");
      case TAG.null:
        return this.#ascii("null");
      case TAG.object:
        return depth < MAX_DEPTH && this.#container(handle, depth);
    }
    // A long string that was joined from others has a tag of its own.
    if (tag === TAG.string || wasm.qjs_is_string(handle)) {
      const value = data.getBigInt64(handle, true);
      return this.#quoted(wasm.JS_ToCStringLen2(this.#context, memory.values, value, 0));
    }
    return (
      wasm.qjs_is_number(handle) !== 0 && this.#ascii(JSON.stringify(wasm.qjs_get_float64(handle)))
    );
  }

  #container(handle: Handle, depth: number): boolean {
    const { wasm } = this;
    const object = this.memory.data.getBigInt64(handle, true);
    const isPlain = wasm.JS_GetClassID(object) === CLASS_OBJECT;
    if (!isPlain && !wasm.qjs_is_array(handle)) return false;
    const toJson = wasm.JS_GetProperty(this.#context, object, this.#toJson);
    if (toJson !== UNDEFINED) {
      wasm.JS_FreeValue(this.#context, toJson);
      return false;
    }
    return isPlain ? this.#object(object, depth) : this.#array(object, depth);
  }

  #object(object: Value, depth: number): boolean {
    const { wasm, memory } = this;
    const context = this.#context;
    const results = memory.values;
    if (wasm.JS_GetOwnPropertyNames(context, results, results + 4, object, ENUMERABLE_STRINGS) < 0)
      return false;
    const list = memory.data.getUint32(results, true);
    const count = memory.data.getUint32(results + 4, true);
    let isOk = this.#ascii("{");
    const start = this.#at;
    for (let i = 0; isOk && i < count; i++) {
      // Each `JSPropertyEnum` has a flag and then an atom.
      const atom = memory.data.getUint32(list + 8 * i + 4, true);
      isOk = this.#property(object, atom, true, this.#at === start, depth);
    }
    wasm.JS_FreePropertyEnum(context, list, count);
    return isOk && this.#ascii("}");
  }

  #array(array: Value, depth: number): boolean {
    const { wasm, memory } = this;
    wasm.JS_GetLength(this.#context, array, memory.values);
    const length = memory.data.getUint32(memory.values, true);
    let isOk = this.#ascii("[");
    // The spare bytes run out long before an index is too large for an atom that needs no freeing.
    for (let i = 0; isOk && i < length; i++)
      isOk = this.#property(array, wasm.JS_NewAtomUInt32(this.#context, i), false, i === 0, depth);
    return isOk && this.#ascii("]");
  }

  #property(owner: Value, atom: number, hasKey: boolean, isFirst: boolean, depth: number): boolean {
    const { wasm, memory } = this;
    const context = this.#context;
    // A `JSPropertyDescriptor` has flags, a value, a getter, and a setter, at multiples of 8 bytes.
    const descriptor = memory.values + 32 * (depth + 1);
    if (wasm.JS_GetOwnProperty(context, descriptor, owner, atom) !== 1) return false;
    const data = memory.data;
    if (data.getInt32(descriptor, true) & ACCESSOR) {
      wasm.JS_FreeValue(context, data.getBigInt64(descriptor + 16, true));
      wasm.JS_FreeValue(context, data.getBigInt64(descriptor + 24, true));
      return false;
    }
    const tag = data.getInt32(descriptor + 12, true);
    if (tag === TAG.undefined && hasKey) return true;
    const isOk =
      (isFirst || this.#ascii(",")) &&
      (!hasKey || this.#key(atom)) &&
      this.#value(descriptor + 8, depth + 1);
    if (tag < 0) wasm.JS_FreeValue(context, memory.data.getBigInt64(descriptor + 8, true));
    return isOk;
  }

  /** Appends a key and its colon. Messages keep using the same few keys, so short ones are cached. */
  #key(atom: number): boolean {
    const { wasm, memory } = this;
    const context = this.#context;
    const entry = memory.keys + ((atom * KEY_ENTRY) % KEY_BYTES);
    const cached = memory.data.getUint32(entry, true);
    const start = this.#at;
    if (cached === atom && start + KEY_ENTRY <= memory.textEnd) {
      const { bytes } = memory;
      const length = bytes[entry + 4]!;
      for (let i = 0; i < length; i++) bytes[start + i] = bytes[entry + KEY_TEXT + i]!;
      this.#at += length;
      return true;
    }
    if (!this.#quoted(wasm.JS_AtomToCStringLen(context, memory.values, atom)) || !this.#ascii(":"))
      return false;
    if (this.#at - start > KEY_ENTRY - KEY_TEXT) return true;
    // Holding a reference keeps QuickJS from reusing the atom's number for another key.
    memory.data.setUint32(entry, wasm.JS_DupAtom(context, atom), true);
    wasm.JS_FreeAtom(context, cached);
    memory.bytes[entry + 4] = this.#at - start;
    memory.bytes.copyWithin(entry + KEY_TEXT, start, this.#at);
    return true;
  }

  /** Appends and frees a C string in UTF-8, whose length QuickJS has just reported. */
  #quoted(address: number): boolean {
    if (address === 0) return false;
    const { bytes, data, values, textEnd } = this.memory;
    const end = address + data.getUint32(values, true);
    let at = this.#at;
    let isOk = at + 2 * (end - address) + 2 <= textEnd;
    if (isOk) {
      bytes[at++] = QUOTE;
      for (let from = address; from < end; from++) {
        const byte = bytes[from]!;
        if (byte === QUOTE || byte === BACKSLASH) bytes[at++] = BACKSLASH;
        // Control characters and lone surrogates need longer escapes, which are left to QuickJS.
        else if (byte < 0x20 || (byte === 0xed && bytes[from + 1]! >= 0xa0)) isOk = false;
        bytes[at++] = byte;
      }
      bytes[at++] = QUOTE;
      this.#at = at;
    }
    this.wasm.JS_FreeCString(this.#context, address);
    return isOk;
  }

  #ascii(text: string): boolean {
    const { bytes, textEnd } = this.memory;
    const at = this.#at;
    if (at + text.length > textEnd) return false;
    for (let i = 0; i < text.length; i++) bytes[at + i] = text.charCodeAt(i);
    this.#at = at + text.length;
    return true;
  }
}
