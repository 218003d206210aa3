/** A server's messages and context, and pure functions that compare its copies with another server's. */
import {
  compareTags,
  covers,
  type NodeId,
  type Received,
  type Settings,
  type Tag,
  type VersionVector,
} from "#sdk";
import type { Copies } from "../consistency-models/messages.ts";
import type { StoreDisk } from "../consistency-models/state.ts";
import type { SessionRequest } from "./client.ts";

/** Starts anti-entropy by asking for the writes that the sender's version vector doesn't cover. */
export interface Compare {
  readonly type: "Compare";
  readonly seen: VersionVector;
}
/** Carries all of the missing writes together, so a server never has a write without its predecessors. */
export interface Missing {
  readonly type: "Missing";
  readonly seen: VersionVector;
  readonly copies: Copies;
}

/** The details that a reply carries along with the value. */
export type ReplyDetails = {
  /** The server that replied. */
  readonly coordinator: NodeId;
  /** The stamp of the write that was made or read. It's null if the key was never written. */
  readonly stamp: Tag | null;
  /** The server's version vector. */
  readonly seen: VersionVector;
};

/** Returns the details of a successful reply. The shared client and the trace pass them on without their type. */
export function detailsOf(reply: Readonly<Record<string, unknown>> | undefined): ReplyDetails {
  return reply as ReplyDetails;
}

type IncomingRequest = Received<SessionRequest>;

export interface ServerDisk extends StoreDisk {
  /** The version vector. Each server's writes up to this number are here, unless they were overwritten. */
  readonly seen: VersionVector;
}

export interface Server extends ServerDisk, Pick<Settings, "parameters"> {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  /** The requests that are waiting for this server to catch up. A crash loses them, and their clients retry. */
  readonly waiting: readonly IncomingRequest[];
}

/** Returns the writes that a server with the vector `theirs` is missing, or null if there are none. */
export function missing({ copies, seen }: Server, theirs: VersionVector): Missing | null {
  if (covers(theirs, seen)) return null;
  const lacks = ({ by, counter }: Tag) => (theirs[by] ?? 0) < counter;
  const newer = Object.entries(copies).filter(([, { stamp }]) => lacks(stamp));
  return { type: "Missing", seen, copies: Object.fromEntries(newer) };
}

/** Returns the received copies that have higher stamps than the local ones. */
export function newer({ copies }: Server, { copies: brought }: Missing): Copies {
  return Object.fromEntries(
    Object.entries(brought).filter(([key, { stamp }]) => {
      const here = copies[key]?.stamp;
      return here === undefined || compareTags(stamp, here) > 0;
    }),
  );
}
