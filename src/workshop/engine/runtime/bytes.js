// `Buffer`, `TextEncoder`, and `TextDecoder`, for UTF-8, hex, and base64.

const toBinary = (bytes) => Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
const fromBinary = (text) => Array.from(text, (letter) => letter.charCodeAt(0));
const encode = (text) => fromBinary(unescape(encodeURIComponent(text.toWellFormed())));
const decode = (bytes) => decodeURIComponent(escape(toBinary(bytes)));

class Buffer extends Uint8Array {
  static from(data, encoding) {
    if (typeof data !== "string") return new Buffer(data);
    if (encoding === "hex") return new Buffer(Uint8Array.fromHex(data));
    return new Buffer(encoding === "base64" ? Uint8Array.fromBase64(data) : encode(data));
  }
  static alloc = (size) => new Buffer(size);
  static concat = (parts) => new Buffer(parts.flatMap((part) => [...Buffer.from(part)]));
  static isBuffer = (value) => value instanceof Buffer;
  static byteLength = (data) => Buffer.from(data).length;

  toString(encoding) {
    if (encoding === "hex") return this.toHex();
    if (encoding === "base64url") return this.toBase64({ alphabet: encoding, omitPadding: true });
    return encoding === "base64" ? this.toBase64() : decode(this);
  }

  toJSON() {
    return { type: "Buffer", data: [...this] };
  }
}

class TextEncoder {
  encode(text = "") {
    return new Uint8Array(encode(String(text)));
  }
}

class TextDecoder {
  decode(data = "") {
    return typeof data === "string" ? data : decode(new Uint8Array(data));
  }
}

module.exports = { Buffer, TextEncoder, TextDecoder };
