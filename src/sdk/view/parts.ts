/**
 * The parts of the drawing kit, as plain data. A protocol's view says what a node is and what it holds, and the canvas
 * draws it. docs/drawing.md has an example of each part.
 */
import type { NodeId } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";

/** The kind of thing that a node is. Its role and state are marks on the body, never a different body. */
export type Body =
  | "user"
  | "crowd"
  | "server"
  | "database"
  | "cache"
  | "balancer"
  | "gateway"
  | "edge"
  | "broker";

/** How a piece of text should be read. Only a failure is `bad`, which is red. */
export type Severity = "plain" | "good" | "warning" | "bad";

/** Selects a color. A string is a value such as `Oslo` (see `valueColor`), and a number is a term or epoch. */
export type Ink = string | number;

/**
 * The space that a kind of node reserves for its parts. The layout uses only this, so nodes don't move when their
 * contents change. A part that has no room isn't drawn.
 */
export interface Room {
  /** Writes the node's role under its name. */
  readonly role?: true;
  /** The number of lines for `NodeView.cells`. */
  readonly cells?: number;
  readonly rows?: number;
  /** The number of photos, which stand side by side. */
  readonly photos?: number;
  /** Widens the rows, so that each can show its `locks`. */
  readonly rowLocks?: true;
  /** The usual number of threads. More threads are drawn smaller. */
  readonly threads?: number;
  /** The number of pods that fit on a machine. They're drawn in one row. */
  readonly pods?: number;
  /** The number of waiting items that fills the queue's lane, which sets the scale. */
  readonly queue?: number;
  /** The number of tapes, the entries shown on each, and whether they have readers. */
  readonly tapes?: {
    readonly count: number;
    readonly entries: number;
    readonly readers?: true;
    /** Makes a broker's entries wide enough for a number and a short word. */
    readonly wide?: true;
  };
  /** The number of chunks, which stand side by side. */
  readonly chunks?: number;
  readonly bucket?: true;
  readonly lock?: true;
  readonly clock?: true;
  readonly ranges?: true;
  readonly certificate?: true;
  readonly tickets?: true;
  /** The name of a crowd to draw in front of a node that generates its own requests. Its outcomes land there. */
  readonly crowd?: string;
  /** Gives a `crowd` its grid of outcomes even though it isn't a client. */
  readonly outcomes?: true;
  /** The number of lines for the status text (`NodeView.caption`). Defaults to 1. */
  readonly status?: 0 | 1 | 2;
  /** Keeps a user's `caption` in its speech bubble after a request ends, in place of the answer's text. */
  readonly ownWords?: true;
}

/** Time that is running out: a running timer's label, or a deadline and full duration in µs on the node's clock. */
export type Countdown = string | { readonly until: Micros; readonly span: Micros };

/** A stored value, drawn as `key = value` in the value's color. */
export interface StoredRow {
  readonly key?: string;
  readonly value: string;
  /** Replaces `key = value`. Unlike `value`, it gets display names. */
  readonly text?: string;
  /** Draws the row as a strip of up to eight initials, such as a membership list. `text` then only describes it. */
  readonly roster?: readonly { readonly name: string; readonly severity: Severity }[];
  /** The locks on the row and the requests that are waiting for one, in order. `mode` is a letter such as `S` or `X`. */
  readonly locks?: readonly {
    readonly name: string;
    readonly ink: Ink;
    readonly mode: string;
    readonly waiting: boolean;
  }[];
  /** Marks a value that isn't confirmed or committed yet. */
  readonly pending?: boolean;
  readonly conflict?: boolean;
  readonly expires?: Countdown;
  /** The tooltip. */
  readonly title?: string;
}

type PhotoSubject =
  | "army"
  | "balloons"
  | "beach"
  | "bed"
  | "bike"
  | "bread"
  | "bridge"
  | "bus"
  | "cake"
  | "colosseum"
  | "couple"
  | "cross"
  | "dish"
  | "doctor"
  | "drum"
  | "eggs"
  | "envelope"
  | "fig"
  | "fog"
  | "fruit"
  | "gold"
  | "hall"
  | "heart"
  | "helicopter"
  | "house"
  | "kiwi"
  | "landscape"
  | "milk"
  | "page"
  | "piggy"
  | "plane"
  | "potato"
  | "puppy"
  | "seesaw"
  | "snowballs"
  | "soup"
  | "spaghetti"
  | "swords"
  | "tea"
  | "television"
  | "tent"
  | "tombstone"
  | "tower"
  | "van";

/** A picture in a frame. Its `value` selects the color, and its `label` holds about eight letters. */
interface Photo {
  readonly value: string;
  readonly label: string;
  readonly subject: PhotoSubject;
  /** Replaces `subject` at the “Like I’m five” level. */
  readonly childSubject?: PhotoSubject;
  /** Marks a photo that could still be lost. */
  readonly pending?: boolean;
}

/** A pool of threads. */
export interface ThreadPool {
  readonly size: number;
  /** What holds each busy thread. */
  readonly busy: readonly Ink[];
}

/** A workload that a scheduler has placed on a machine. */
interface Pod {
  /** Two or three characters, such as the version `v2`. */
  readonly text: string;
  readonly ink: Ink;
  /** A `waiting` pod hasn't started yet, and a `failing` one is running but doesn't work. */
  readonly state: "waiting" | "starting" | "ready" | "failing" | "stopping";
}

interface WaitingLine {
  readonly length: number;
  /** The first items, starting at the front. If there are fewer than `length`, the colors repeat. */
  readonly items: readonly Ink[];
  /** Replaces `Room.queue` as the length that fills the lane, if that depends on a setting. */
  readonly capacity?: number;
}

interface TapeEntry {
  readonly text: string;
  readonly ink: Ink;
  /** Two or three characters to write after the entry's index, such as `t2` for its term. */
  readonly tag?: string;
  /** Replaces the index above the entry, if the protocol has its own way to number entries. */
  readonly id?: string;
  /** A `pending` entry could still be lost, a `consumed` one is done with, and a `conflict` will be overwritten. */
  readonly state?: "pending" | "consumed" | "conflict";
  readonly title?: string;
}

/** A log. Tapes beside nodes line up by index. A broker's tapes scroll independently. */
export interface Tape {
  readonly label?: string;
  /** The index of `entries[0]`. */
  readonly first: number;
  readonly entries: readonly TapeEntry[];
  /**
   * Marks a leader's log with its term. An entry of another tape is drawn as a conflict if the tape with the highest
   * authority has a different `ink` at that index.
   */
  readonly authority?: number;
  /** Each reader's `offset` is the index that it reads next. The kit computes the lag. */
  readonly readers?: readonly {
    readonly name: string;
    readonly offset: number;
    readonly failed?: boolean;
    /** The node that reads. The reader is drawn as failed while that node is crashed. */
    readonly node?: NodeId;
  }[];
}

/**
 * An amount that a node adds to its hardware clock, in µs. The amount changes steadily from `from` to `to` between the
 * times `since` and `until` on the node's monotonic clock.
 */
export interface ClockCorrection {
  readonly from: Micros;
  readonly to: Micros;
  readonly since: Micros;
  readonly until: Micros;
}

/** What a node holds right now. */
export interface Parts {
  readonly rows?: readonly StoredRow[];
  readonly photos?: readonly Photo[];
  /** The thread pools. A bulkhead is drawn between two pools. */
  readonly threads?: readonly ThreadPool[];
  /** The pods on a machine. Any beyond `Room.pods` aren't drawn. */
  readonly pods?: readonly Pod[];
  readonly queue?: WaitingLine;
  readonly tapes?: readonly Tape[];
  /** Partial sums, which fill up as `contributors` nodes add to them. `sources` numbers those nodes from 0. */
  readonly chunks?: {
    readonly contributors: number;
    readonly sums: readonly { readonly text: string; readonly sources: readonly number[] }[];
  };
  /** A switch in the link to node `to`. It needs no room. */
  readonly breaker?: { readonly to: NodeId; readonly state: "closed" | "open" | "half-open" };
  readonly bucket?: { readonly tokens: number; readonly size: number };
  /** A padlock, which is open if it has no holder. */
  readonly lock?: {
    readonly holder: NodeId | null;
    /** What is locked, such as `Monday`. A closed padlock shows this in place of its holder. */
    readonly label?: string;
    readonly token?: number;
    readonly lease?: Countdown;
  };
  /** Makes the clock show the corrected time instead of the hardware clock's. */
  readonly correction?: ClockCorrection;
  /** Key ranges. `heat` is each range's load from 0 to 1, where 1 means overloaded. `title` replaces the description. */
  readonly ranges?: readonly {
    readonly label: string;
    readonly heat: number;
    readonly title?: string;
  }[];
  readonly certificate?: {
    readonly value: string;
    readonly signers: readonly NodeId[];
    readonly needed: number;
  };
  readonly tickets?: readonly { readonly text: string; readonly severity?: Severity }[];
  /** The name of the region that an `edge` sits in. */
  readonly region?: string;
  readonly overloaded?: boolean;
  /** What a Byzantine node claims, such as `Rome`. Defaults to the lies that the user has told it to send. */
  readonly lie?: string;
}

/** How a request turned out for the user. `degraded` covers stale data and fallbacks. */
export type Service = "served" | "degraded" | "failed";

/** A request's result, as the user would say it. */
export interface Answer {
  readonly service: Service;
  readonly text: string;
  /** A second line, such as `stale`. A renderer's `answer` can set it to undefined to remove the default. */
  readonly note?: string | undefined;
  /** Makes the user smile at a degraded answer that is good enough, such as a partial result. */
  readonly glad?: boolean;
}
