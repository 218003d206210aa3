/** The setup that the commit lessons share: the participants, their names and positions, and the client's operations. */
import {
  cos,
  integerRange,
  sin,
  type NodeId,
  type OperationSpec,
  type Parameter,
  type Position,
} from "#sdk";

export const bookingOperations: readonly OperationSpec[] = [
  { f: "book", label: "book", arguments: ["key"] },
  { f: "cancel", label: "cancel", arguments: ["key"] },
  { f: "read", label: "read one participant’s stock", arguments: ["key"] },
];

/** What each participant sells. A lesson can have as many participants as there are goods. */
export const GOODS = [
  "rooms",
  "cakes",
  "bands",
  "tents",
  "clowns",
  "buses",
  "games",
  "cooks",
  "boats",
];

const SELLERS = ["Hall", "Bakery", "Band", "Tents", "Clowns", "Buses", "Games", "Cooks", "Boats"];

export const names: Readonly<Record<NodeId, string>> = {
  tm: "Coordinator",
  c1: "Alice",
  c2: "Bob",
  ...Object.fromEntries(SELLERS.map((name, i) => [`p${i + 1}`, name])),
};

/** The pictures of the first three participants. */
export const EMBLEMS: Readonly<Record<NodeId, string>> = {
  p1: "classical-building",
  p2: "birthday-cake",
  p3: "drum",
};

export const childNames = {
  tm: "Penny",
  c1: "Mia",
  c2: "Ben",
  "current transaction": "latest party",
  Votes: "Promises",
  prepare: "promise?",
  ack: "okay",
  "decision?": "on or off?",
  "in doubt": "waiting",
  "voted yes": "promised",
  started: "asking",
  prepared: "promised",
  commit: "it’s on",
  abort: "it’s off",
  committed: "booked",
  aborted: "canceled",
  partition: "phones broken",
  refused: "sorry",
  misled: "half a party",
  read: "check",
  Refunded: "Money back",
};

export const participantsParameter: Parameter = {
  id: "participants",
  label: "Participants",
  help: "How many databases take part in each transaction.",
  atStart: true,
  values: ["3", "5"].map((value) => ({ value, label: value })),
  range: integerRange(2, GOODS.length),
};

/** Places p1, p2, and so on from left to right, on an arc below the coordinator. */
export function participantArc(count: number): Readonly<Record<NodeId, Position>> {
  const round = (value: number): number => Math.round(1_000 * value) / 1_000;
  const width = Math.min(0.42, 0.11 * count);
  return Object.fromEntries(
    Array.from({ length: count }, (_, i) => {
      const angle = (Math.PI * (i + 0.5)) / count;
      const x = round(0.5 - width * cos(angle));
      return [`p${i + 1}`, { x, y: round(0.32 + 0.48 * sin(angle)) }];
    }),
  );
}
