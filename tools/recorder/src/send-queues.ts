/**
 * Samples TCP send queues to find out when a program really sent each message. A send queue holds bytes that were
 * written but not yet acknowledged. A packet capture isn't enough, because TCP soon stops transmitting over a cut link,
 * and later messages appear only after the link heals.
 */
import { readFileSync } from "node:fs";
import { now } from "./clock.ts";
import type { Host } from "./host.ts";

/** One sample of a connection that had unacknowledged bytes. `time` is in wall µs. */
export interface SendQueue {
  readonly time: number;
  /** Address and port, as in a `Packet`. */
  readonly from: string;
  readonly to: string;
  readonly bytes: number;
}

const ESTABLISHED = "01";

/** Returns a function that samples the send queues of a host's connections. */
export function sendQueueSampler(host: Host): () => SendQueue[] {
  // A namespace's TCP tables can be read through any process in it, so start one that does nothing.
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

/**
 * Reads a TCP table, or returns "" if it's missing. A crashed host has no tables, and a kernel without IPv6 has no
 * `tcp6`.
 */
function read(path: string): string {
  try {
    return readFileSync(path, "latin1");
  } catch {
    return "";
  }
}

/** Converts an endpoint such as `01004D0A:094C` to `10.77.0.1:2380`. For an IPv6 address, it uses the last four bytes. */
function endpoint(hex: string): string {
  const [address, port] = hex.split(":");
  return `${Buffer.from(address!.slice(-8), "hex").reverse().join(".")}:${parseInt(port!, 16)}`;
}
