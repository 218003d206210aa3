/** Parses PostgreSQL's unencrypted streaming replication protocol. */
import type { Frame, Protocol } from "../messages.ts";

export const PORT = 5432;

/** Message labels, keyed by the first byte of a `CopyData` message. */
const STREAMED: Readonly<Record<string, string>> = {
  w: "WAL data",
  k: "keepalive",
  r: "status update",
  h: "feedback",
};

export const replication: Protocol = {
  ports: [PORT],
  connection(out, back) {
    // The startup message has a length but no type byte.
    const end = out.length < 4 ? 0 : out.readUInt32BE(0);
    const startup = end > 0 && end <= out.length ? [{ type: "startup", end }] : [];
    return { out: [...startup, ...frames(out, end)], back: frames(back, 0) };
  },
};

/** Parses the messages from offset `start`. A query's response has many messages, and only the last one is reported. */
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
