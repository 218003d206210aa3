/**
 * What programs have handed to TCP and TCP still holds. Behind a cut TCP soon stops sending, so a capture
 * alone would see a message for the first time after the heal, and take that for the time of sending.
 */
import { readFileSync } from "node:fs";
import { now } from "./clock.ts";
import type { Host } from "./host.ts";

/** One look at a connection that had unacknowledged bytes. Times are wall µs. */
export interface SendQueue {
  readonly time: number;
  /** Address and port, as in a `Packet`. */
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
}

const ESTABLISHED = "01";

/** Gives a function that looks at the send queues of a host's connections. */
export function sendQueuesOf(host: Host): () => SendQueue[] {
  // The tables of a namespace can be read through any process in it.
  const pid = host.start(["sleep", "infinity"]);
  return () =>
    ["tcp", "tcp6"].flatMap((table) => {
      const rows = read(`/proc/${pid}/net/${table}`);
      const time = now();
      return rows.split("\n").flatMap((row) => {
        const [, from, to, state, queues] = row.trim().split(/\s+/);
        const bytes = state === ESTABLISHED ? parseInt(queues!, 16) : 0;
        return bytes > 0 ? [{ time, from: endpoint(from!), to: endpoint(to!), bytes }] : [];
      });
    });
}

/** A crashed host has no tables, and a kernel without IPv6 only one. */
function read(path: string): string {
  try {
    return readFileSync(path, "latin1");
  } catch {
    return "";
  }
}

/** `01004D0A:094C`, also at the end of an IPv6 address, is `10.77.0.1:2380`. */
function endpoint(hex: string): string {
  const [address, port] = hex.split(":");
  return `${Buffer.from(address!.slice(-8), "hex").reverse().join(".")}:${parseInt(port!, 16)}`;
}
