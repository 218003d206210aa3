/** PostgreSQL's streaming replication, without encryption. */
import type { Frame, Protocol } from "../messages.ts";

export const PORT = 5432;

/** By the first byte of a `CopyData`. */
const STREAMED: Readonly<Record<string, string>> = {
  w: "WAL data",
  k: "keepalive",
  r: "status update",
  h: "feedback",
};

export const replication: Protocol = {
  ports: [PORT],
  connection(out, back) {
    // The first message has a length and no type.
    const end = out.length < 4 ? 0 : out.readUInt32BE(0);
    const startup = end > 0 && end <= out.length ? [{ type: "startup", end }] : [];
    return { out: [...startup, ...frames(out, end)], back: frames(back, 0) };
  },
};

/** Of the many messages that answer a query, only the last is told. */
function* frames(bytes: Buffer, start: number): Generator<Frame> {
  for (let at = start, end; at + 5 <= bytes.length; at = end) {
    end = at + 1 + bytes.readUInt32BE(at + 1);
    if (end > bytes.length) return;
    const [kind, body] = [String.fromCharCode(bytes[at]!), bytes.toString("latin1", at + 5, end)];
    const type = {
      d: STREAMED[body.charAt(0)],
      Q: /^\w+/.exec(body)?.[0],
      Z: "ready",
      E: "error",
      X: "terminate",
    }[kind];
    if (type) yield { type, end };
  }
}
