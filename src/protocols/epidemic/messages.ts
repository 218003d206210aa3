/** What members tell each other. An update is one object, shared by all who know it. */
import type { Micros, NodeId } from "#sdk";

/** An update of the one item that everybody keeps a copy of. Of two updates the one with the larger timestamp counts. */
export interface News {
  /** The timestamp: the origin's clock, in local µs, then the origin's name. */
  readonly at: Micros;
  readonly origin: NodeId;
  /** The origin had known of so many before; the first is 1. */
  readonly number: number;
}

/** Every message is about the newest update that its sender knows. */
interface NewsMessage<Type extends string, Known = News> {
  readonly type: Type;
  readonly news: Known;
}

/** Rumour mongering: a member that finds the news interesting tells it, unasked or asked. */
export type Rumor = NewsMessage<"Rumour">;
/** Feedback: the receiver of a rumour knew it. */
export type Known = NewsMessage<"Known">;
/** Feedback: the receiver of a rumour did not know it before this round. */
export type Learned = NewsMessage<"Learned">;
/** Pull: is there anything newer than this? */
export type Ask = NewsMessage<"Ask", News | null>;
/** Anti-entropy: all that the sender knows, for comparison. */
export type Compare = NewsMessage<"Compare", News | null>;
/** The answer to a comparison, where the receiver knew more. */
export type Update = NewsMessage<"Update">;

export type EpidemicMessage = Rumor | Known | Learned | Ask | Compare | Update;

/** Whether one update counts more than what is known so far. */
export function isNewer(one: News | null, other: News | null): boolean {
  if (one === null || one === other) return false;
  if (other === null) return true;
  return one.at === other.at ? one.origin > other.origin : one.at > other.at;
}

/** Whether two are the same update. */
export function isSame(one: News | null, other: News | null): boolean {
  return (
    one === other ||
    (one !== null && other !== null && one.at === other.at && one.origin === other.origin)
  );
}
