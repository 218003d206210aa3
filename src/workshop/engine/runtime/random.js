// Node's `crypto` module, on the random stream that the host provides.
const { random } = require("./io.js").host;

const next = () => (random() * 4294967296) >>> 0;
const hex = () => next().toString(16).padStart(8, "0");

exports.crypto = {
  randomUUID() {
    const [x, y] = [hex(), hex()];
    const variant = "89ab"[next() & 3];
    return `${hex()}-${x.slice(0, 4)}-4${x.slice(5)}-${variant}${y.slice(1, 4)}-${y.slice(4)}${hex()}`;
  },
  getRandomValues(array) {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    for (let i = 0; i < bytes.length; i++) bytes[i] = next();
    return array;
  },
  randomBytes: (size) => exports.crypto.getRandomValues(Buffer.alloc(size)),
  randomInt(low, high) {
    const [min, max] = high === undefined ? [0, low] : [low, high];
    return min + Math.floor(random() * (max - min));
  },
};
