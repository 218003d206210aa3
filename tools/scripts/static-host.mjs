/**
 * Serves a build the way GitHub Pages does, with gzip and ten minutes of caching, and counts what it sends. It can also
 * slow the connection down. Unlike a browser's own throttling, that affects the workers and the service worker too.
 */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join, normalize } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";

/** @type {Readonly<Record<string, string>>} */
const TYPES = {
  ".css": "text/css",
  ".html": "text/html",
  ".js": "text/javascript",
  ".json": "application/json",
  ".lzma": "application/octet-stream",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};
const ALREADY_COMPRESSED = /\.(png|jpg|webp|woff2)$/;
const BASE = "/course/netsplit/";
/** The bytes that one response may send before the next one gets its turn. */
const PACKET = 1_460;
/** An estimate of the bytes in a response's headers. */
const HEADERS = 200;

/** @typedef {{ roundTrip: number, bytesPerSecond: number }} Network `roundTrip` is in wall ms. */

/** The compressed contents of every file that has been served, by its ETag. @type {Map<string, Buffer>} */
const gzipped = new Map();

export class StaticHost {
  /** Every response so far. `at` is the `performance.now()` of its request. @type {{ path: string, at: number, bytes: number }[]} */
  sent = [];
  /**
   * Lets a test change a response. It gets the path below the site's root and the file's contents (null if there is no
   * such file). It returns the contents to send, null for a 404, or "drop" to break the connection.
   * @type {(path: string, body: Buffer | null) => Buffer | null | "drop" | Promise<Buffer | null | "drop">}
   */
  intercept = (_, body) => body;
  #server = createServer((request, response) => void this.#answer(request, response));
  /** When the link has sent everything that is queued, as a `performance.now()`. */
  #freeAt = 0;

  /** @param {string} folder @param {Network} [network] */
  constructor(folder, network) {
    this.folder = folder;
    this.network = network;
  }

  /** Starts serving, and returns the site's URL, which is under a subpath. */
  async open() {
    await new Promise((resolve) => this.#server.listen(0, "127.0.0.1", () => resolve(null)));
    const { port } = /** @type {import("node:net").AddressInfo} */ (this.#server.address());
    return `http://127.0.0.1:${port}${BASE}`;
  }

  close() {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  /** The bytes that have been sent so far. */
  get bytes() {
    return this.sent.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  /** @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response */
  async #answer(request, response) {
    const at = performance.now();
    const { pathname } = new URL(request.url ?? "/", "http://host");
    const path = pathname.slice(BASE.length) + (pathname.endsWith("/") ? "index.html" : "");
    const file = join(this.folder, normalize(`/${path}`));
    const exists = pathname.startsWith(BASE) && existsSync(file) && statSync(file).isFile();
    const plain = await this.intercept(path, exists ? readFileSync(file) : null);
    if (plain === "drop") return void response.destroy();
    const record = { path, at, bytes: HEADERS };
    this.sent.push(record);
    if (plain === null) return void response.writeHead(404).end();
    const compresses = !ALREADY_COMPRESSED.test(path);
    const etag = `"${createHash("sha1").update(plain).digest("base64url")}"`;
    const whole = compresses ? (gzipped.get(etag) ?? gzipSync(plain)) : plain;
    if (compresses) gzipped.set(etag, whole);
    const isUnchanged = request.headers["if-none-match"] === etag;
    const body = isUnchanged || request.method === "HEAD" ? Buffer.alloc(0) : whole;
    if (this.network) await sleep(Math.max(0, at + this.network.roundTrip - performance.now()));
    response.writeHead(isUnchanged ? 304 : 200, {
      "cache-control": "max-age=600",
      "content-length": whole.length,
      "content-type": TYPES[extname(path)] ?? "text/plain",
      etag,
      vary: "Accept-Encoding",
      ...(compresses && { "content-encoding": "gzip" }),
    });
    await this.#transmit(HEADERS);
    const step = this.network ? PACKET : Infinity;
    for (let from = 0; from < body.length && !response.destroyed; from += step) {
      const packet = body.subarray(from, from + step);
      await this.#transmit(packet.length);
      response.write(packet);
      record.bytes += packet.length;
    }
    response.end();
  }

  /** Waits until the link, which all responses share, has carried this many more bytes. @param {number} bytes */
  async #transmit(bytes) {
    if (!this.network) return;
    const now = performance.now();
    // Timers fire a little late. Letting the link catch up by a few ms keeps its average rate exact.
    this.#freeAt = Math.max(this.#freeAt, now - 5) + (1_000 * bytes) / this.network.bytesPerSecond;
    if (this.#freeAt > now) await sleep(this.#freeAt - now);
  }
}
