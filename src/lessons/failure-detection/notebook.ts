/** Worked examples of worst-case delays, gossip-style heartbeating, and SWIM, which this lesson's nodes don't run. */
import { figureMetric, type Illustration, type NodeId } from "#sdk";

/** One climber's heartbeat count, as n1 had it and as n3 reports it. Times are in seconds on n1's clock. */
interface Row {
  readonly id: NodeId;
  readonly had: number;
  readonly roseAt: number;
  readonly heard: number;
}

export interface Notebook {
  /** Whether n1 has already taken the higher counts. */
  readonly isMerged: boolean;
  readonly now: number;
  readonly timeout: number;
  readonly rows: readonly Row[];
}

const notebookOf = (id: string, title: string, isMerged: boolean) =>
  figureMetric(id, (): Illustration<Notebook> => ({
    type: "illustration",
    name: "failure-detection/notebook",
    title,
    facts: {
      isMerged,
      now: 20,
      timeout: 5,
      rows: [
        { id: "n4", had: 15, roseAt: 17, heard: 18 },
        { id: "n5", had: 18, roseAt: 19, heard: 16 },
        { id: "n2", had: 12, roseAt: 14, heard: 12 },
      ],
    },
  }));

/** A climber who gets no answer from a peer, and the helpers who try for her. */
export interface Detour {
  readonly asker: NodeId;
  readonly helpers: readonly [NodeId, NodeId];
  readonly peer: NodeId;
}

export const detour = figureMetric("detour", (): Illustration<Detour> => ({
  type: "illustration",
  name: "failure-detection/detour",
  title: "Purple pings go out, and green acks come back",
  facts: { asker: "n1", helpers: ["n3", "n4"], peer: "n2" },
}));

export interface WorstCase {
  readonly kind: "synchronous" | "rescue" | "asynchronous";
}

const worstCase = (kind: WorstCase["kind"], title: string) =>
  figureMetric(kind, (): Illustration<WorstCase> => ({
    type: "illustration",
    name: "failure-detection/worst",
    title,
    facts: { kind },
  }));

/** The club's climbers in the order of their circle, and what they pass on about one of them. */
export interface News {
  readonly kind: "heartbeat" | "fall";
  readonly climbers: readonly NodeId[];
  readonly subject: NodeId;
}

const newsOf = (id: string, kind: News["kind"], title: string) =>
  figureMetric(id, (): Illustration<News> => ({
    type: "illustration",
    name: "failure-detection/news",
    title,
    facts: { kind, climbers: [1, 3, 4, 5, 6, 2, 7, 8, 9, 10].map((i) => `n${i}`), subject: "n2" },
  }));

export const examples = [
  newsOf("relay", "heartbeat", "One heartbeat spreads by gossip"),
  newsOf("news", "fall", "The news rides on pings (solid) and acks (dashed)"),
  notebookOf("notebook", "How many heartbeats has each climber sent?", false),
  notebookOf("stuck", "Amy’s list, with a 5 s timeout", true),
  worstCase("synchronous", "Synchronous: no message takes more than 2 s"),
  worstCase("rescue", "The worst moment to fall"),
  worstCase("asynchronous", "Asynchronous: delays have no limit"),
];
