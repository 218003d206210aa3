/** Parses traffic between ZooKeeper servers: Zab between the leader and its followers, and votes on a separate port. */
import type { Frame, Protocol } from "../messages.ts";

export const [QUORUM_PORT, ELECTION_PORT] = [2888, 3888];

/** The packet types in `Leader.java`, numbered from 1. */
const TYPES = `REQUEST PROPOSAL ACK COMMIT PING REVALIDATE SYNC INFORM COMMITANDACTIVATE NEWLEADER
  FOLLOWERINFO UPTODATE DIFF TRUNC SNAP OBSERVERINFO LEADERINFO ACKEPOCH`.split(/\s+/);
const STATES = ["looking", "following", "leading", "observing"];

/** The marker that ends a snapshot, which has no length prefix. */
const SIGNATURE = "BenWasHere";

export const zab: Protocol = {
  ports: [QUORUM_PORT, ELECTION_PORT],
  connection: (out, back, port) =>
    port === QUORUM_PORT
      ? { out: packets(out), back: packets(back) }
      : // The side that connects starts by sending its version, ID, and address.
        { out: out.length < 20 ? [] : votes(out, 20 + out.readInt32BE(16)), back: votes(back, 0) },
};

/** Parses `QuorumPacket`s. Each has a type, a zxid (whose upper half is the epoch), data, and a list of credentials. */
function* packets(bytes: Buffer): Generator<Frame> {
  let at = 0;
  const int = () => ((at += 4) <= bytes.length ? bytes.readInt32BE(at - 4) : 0);
  const skipField = () => {
    const length = int();
    at += Math.max(0, length);
  };
  for (;;) {
    const [type, epoch] = [TYPES[int() - 1], int(), int()];
    skipField();
    for (let fields = 2 * int(); fields > 0; fields--) skipField();
    if (type === "SNAP") {
      const signature = bytes.indexOf(SIGNATURE, at);
      at = signature < 0 ? Infinity : signature + SIGNATURE.length;
    }
    if (!type || at > bytes.length) return;
    yield { type, ...(epoch > 0 && { term: epoch }), end: at };
  }
}

/** Parses election notifications. Each has a length, the sender's state, and its vote. */
function* votes(bytes: Buffer, start: number): Generator<Frame> {
  for (let at = start; at + 8 <= bytes.length;) {
    const state = STATES[bytes.readInt32BE(at + 4)];
    at += 4 + bytes.readUInt32BE(at);
    if (at <= bytes.length) yield { type: `vote (${state})`, end: at };
  }
}
