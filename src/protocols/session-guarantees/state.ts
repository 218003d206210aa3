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
import type { StoreDisk } from "../consistency-models/store.ts";
import type { SessionRequest } from "./session.ts";

/** Anti-entropy: “This is what I have seen. What do I lack?” */
export interface Compare {
  readonly type: "Compare";
  readonly seen: VersionVector;
}
/** All that the other one lacks, at once: a server that has a write also has all that the write’s server had seen before it. */
export interface Missing {
  readonly type: "Missing";
  readonly seen: VersionVector;
  readonly copies: Copies;
}

/** What an answer says beside the value. */
export interface ReplyDetails {
  /** Who has answered. */
  readonly coordinator: NodeId;
  /** The number of the write that was made or read; null: the key was never written. */
  readonly stamp: Tag | null;
  /** What the server had seen. */
  readonly seen: VersionVector;
}

type IncomingRequest = Received<SessionRequest>;

export interface ServerDisk extends StoreDisk {
  /** All writes of each server up to this number are here, or newer ones in their place. */
  readonly seen: VersionVector;
}

export interface Server extends ServerDisk, Pick<Settings, "parameters"> {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  /** Requests of sessions that have seen more. A crash forgets them; their clients ask again. */
  readonly waiting: readonly IncomingRequest[];
}

/** What somebody lacks who has seen so much; null when nothing. */
export function missing({ copies, seen }: Server, theirs: VersionVector): Missing | null {
  if (covers(theirs, seen)) return null;
  const lacks = ({ by, counter }: Tag) => (theirs[by] ?? 0) < counter;
  const newer = Object.entries(copies).filter(([, { stamp }]) => lacks(stamp));
  return { type: "Missing", seen, copies: Object.fromEntries(newer) };
}

/** The copies that take the place of those here: of two writes the one with the higher number stays. */
export function newer({ copies }: Server, { copies: brought }: Missing): Copies {
  return Object.fromEntries(
    Object.entries(brought).filter(([key, { stamp }]) => {
      const here = copies[key]?.stamp;
      return here === undefined || compareTags(stamp, here) > 0;
    }),
  );
}
