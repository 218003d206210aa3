/** The messages between members. An update is a single object, shared by every member and message that has it. */
import type { Micros, NodeId } from "#sdk";

/** An update to the one item that every member stores. The update with the later timestamp wins. */
export interface News {
  /** The timestamp, in µs on the origin's clock. The origin's ID breaks ties. */
  readonly at: Micros;
  readonly origin: NodeId;
  /** One more than the number of the update that this one replaced at its origin. The first is 1. */
  readonly number: number;
}

/** Every message refers to one update. */
interface NewsMessage<Type extends string, Known = News> {
  readonly type: Type;
  readonly news: Known;
}

/** The type of a rumor. Message types are part of the run hash, so changing this spelling would break saved runs. */
export const RUMOR = "Rumour";

/** An infective member's update, either pushed or sent in reply to `Ask`. */
export type Rumor = NewsMessage<typeof RUMOR>;
/** Feedback that the rumor's receiver already had the update. */
export type Known = NewsMessage<"Known">;
/** Feedback that the rumor's receiver didn't have the update before this round. */
export type Learned = NewsMessage<"Learned">;
/** A pull request for anything newer than this update. */
export type Ask = NewsMessage<"Ask", News | null>;
/** An anti-entropy request, which carries the sender's update. */
export type Compare = NewsMessage<"Compare", News | null>;
/** The reply to `Compare` when the receiver's update is newer. */
export type Update = NewsMessage<"Update">;

export type EpidemicMessage = Rumor | Known | Learned | Ask | Compare | Update;

/** Returns whether `one` is newer than `other`. Any update is newer than null. */
export function isNewer(one: News | null, other: News | null): boolean {
  if (one === null || one === other) return false;
  if (other === null) return true;
  return one.at === other.at ? one.origin > other.origin : one.at > other.at;
}

/** Returns whether both are the same update, or both are null. */
export function isSame(one: News | null, other: News | null): boolean {
  return (
    one === other ||
    (one !== null && other !== null && one.at === other.at && one.origin === other.origin)
  );
}
