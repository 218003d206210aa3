/** Servers that replicate lazily, and clients that send each request to a random server. */
import {
  dataOperations,
  lesson,
  MILLISECOND,
  definePresets,
  serviceLinks,
  DEFAULT_FAULTS,
  sin,
  workloadParameter,
  clientsServed,
  integerRange,
  numberOf,
  scaleByWorkload,
  staleReads,
  type Choices,
  type Position,
} from "#sdk";
import counterexamples from "./counterexamples.json" with { type: "json" };
import { presetTexts } from "./text.ts";
import { rules } from "../../protocols/session-guarantees/text.ts";
import {
  MONOTONIC_READS,
  MONOTONIC_WRITES,
  READ_YOUR_WRITES,
  WRITES_FOLLOW_READS,
} from "../../protocols/session-guarantees/guarantees.ts";
import {
  busyStreet,
  diagrams,
  guarantees,
  arrival,
  hall,
  street,
} from "../../protocols/session-guarantees/illustrations.ts";
import { allowedStale } from "../../protocols/session-guarantees/allowed.ts";
import { lab } from "./lab.ts";
import { own, vectors } from "../../protocols/session-guarantees/metrics.ts";
import {
  invariantOf,
  SERVER,
  sessionFault,
} from "../../protocols/session-guarantees/invariants.ts";
import { server, SPREADING } from "../../protocols/session-guarantees/machine.ts";
import {
  sessionClient,
  type SessionClientConfig,
} from "../../protocols/session-guarantees/client.ts";
import { createRenderers, legend } from "../../protocols/session-guarantees/view.ts";

/** The dates of the party, the cake delivery, and the band. Each client writes one of them. */
const KEYS = ["day", "cake", "band"];
const CLIENTS = ["c1", "c2", "c3"];

const TIMEOUT = 2_500 * MILLISECOND;
const LONGEST_PAUSE = 500 * MILLISECOND;

function variantOf({ servers, keys: keyCount = "3" }: Choices) {
  const keys = KEYS.slice(0, Number(keyCount));
  const count = Number(servers);
  const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  // The servers sit on an arch, so that no link passes through a third server.
  const positionAt = (i: number): Position => {
    const along = i / (count - 1);
    return {
      x: 0.14 + 0.72 * along,
      y: Math.round(100 * (0.36 - 0.2 * sin(Math.PI * along))) / 100,
    };
  };
  return {
    keys,
    renderers: createRenderers(keys.length),
    nodes: [
      ...ids.map((id) => ({ id, kind: SERVER, behavior: server })),
      ...CLIENTS.map((id, i) => {
        const config: SessionClientConfig = {
          servers: SERVER,
          keys,
          own: keys[i % keys.length]!,
          writers: CLIENTS.filter((_, j) => j % keys.length === i % keys.length),
          thinkLow: 100 * MILLISECOND,
          thinkHigh: LONGEST_PAUSE,
          attempt: 900 * MILLISECOND,
          timeout: TIMEOUT,
          retry: 300 * MILLISECOND,
        };
        return { id, kind: "client", behavior: sessionClient, config };
      }),
    ],
    layout: {
      ...Object.fromEntries(ids.map((id, i) => [id, positionAt(i)])),
      c1: { x: 0.2, y: 0.84 },
      c2: { x: 0.5, y: 0.84 },
      c3: { x: 0.8, y: 0.84 },
    },
  };
}

/** Assigns space-separated display names to the servers, in order. */
const serverNames = (names: string) =>
  Object.fromEntries(names.split(" ").map((name, i) => [`n${i + 1}`, name]));

export const scenario = lesson({
  id: "session-guarantees",
  emblems: { server: "party-popper" },
  version: 3,
  names: { ...serverNames("A B C D E F G H I"), c1: "Alice", c2: "Bob", c3: "Carol" },
  childNames: {
    ...serverNames("Bakery Library Diner School Market Gym Pool Zoo Bank"),
    c1: "Mia",
    c2: "Ben",
    c3: "Zoe",
    "Booked for": "Party on",
    Booked: "Picked",
    "read day": "Which day?",
    "read your writes": "find your own notes",
    "Read your writes": "Find your own notes",
    "Latest write from each server": "Newest note from each board",
    "waits to catch up": "calls for missing notes",
    "Who has to wait for a server to catch up?": "Who has to wait for a clerk to catch up?",
    Saving: "Picking",
    Crashed: "Closed",
    Book: "Pin up",
    stale: "old news",
  },
  ...variantOf({ servers: "3" }),
  variant: variantOf,
  links: serviceLinks([40 * MILLISECOND, 60 * MILLISECOND], [20 * MILLISECOND, 40 * MILLISECOND]),
  parameters: [
    {
      id: "servers",
      label: "Servers",
      help: "How many servers there are. Each has a copy of everything.",
      values: ["3", "5"].map((value) => ({ value, label: value })),
      range: integerRange(2, 9),
      atStart: true,
    },
    {
      id: SPREADING,
      label: "Replication lag",
      help: "How long a write takes to reach another server, on average.",
      values: [
        { value: "1", label: "1 s" },
        { value: "10", label: "10 s" },
        { value: "60", label: "1 min" },
      ],
      range: { min: "0.1", max: "300", unit: "s" },
    },
    workloadParameter,
    {
      id: "keys",
      label: "Keys",
      help: "How many dates the clients plan: the party’s day, then the cake, then the band.",
      values: ["3", "2", "1"].map((value) => ({ value, label: value })),
      range: integerRange(1, 3),
      atStart: true,
    },
  ],
  rules,
  monitors: [
    ...[READ_YOUR_WRITES, MONOTONIC_READS, WRITES_FOLLOW_READS, MONOTONIC_WRITES].map(invariantOf),
    clientsServed({
      // A write can time out at every server, and the client reads a few times in between.
      within: ({ parameters: { servers, workload } }) =>
        (numberOf(servers) + 1) * (TIMEOUT + 4 * scaleByWorkload(LONGEST_PAUSE, workload)),
      blockedBy: sessionFault,
    }),
  ],
  metrics: [
    own,
    vectors,
    street,
    hall,
    arrival,
    staleReads,
    guarantees,
    busyStreet,
    allowedStale,
    ...diagrams,
  ],
  dashboard: ["vectors"],
  operations: dataOperations,
  presets: definePresets(presetTexts, {
    "no-sessions": ["set spreading 60", ...rules.map(({ id }) => `rule ${id} off`)],
    "only-copy": [
      "set spreading 60",
      "set workload off",
      "at 200ms client c1 write day Sun via n1",
      "at 500ms crash n1",
      "at 800ms client c1 read day via n2",
    ],
  }),
  faults: { ...DEFAULT_FAULTS, stall: true },
  legend,
  violations: {
    "read-your-writes": ["A client’s read missed its own write", "Someone’s own note was missing!"],
    "monotonic-reads": ["A client’s reads went back in time", "Old news came back!"],
    "writes-follow-reads": [
      "A write got ahead of what its author read",
      "An answer came before its question!",
    ],
    "monotonic-writes": [
      "A client’s writes were applied out of order",
      "Someone’s notes got out of order!",
    ],
  },
  counterexamples,
  lab,
});
