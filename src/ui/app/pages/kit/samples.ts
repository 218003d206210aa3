/** The gallery's samples: every part of the drawing kit in every state. */
import type {
  Face,
  NodeFrame,
  Outcomes,
  Ring,
  Service,
  Tape,
} from "../../../../worker/messages/frame.ts";
import { ANIMALS } from "../../../../worker/messages/names.ts";
import { NOW, type Sample, type SampleNode } from "./sample-scene.ts";

type View = Partial<NodeFrame["view"]>;

const SERVICES: Readonly<Record<string, Service>> = { o: "served", s: "degraded", x: "failed" };
const times = <T>(count: number, item: T): T[] => Array.from({ length: count }, () => item);
const term = (epoch: number) => ({ text: String(epoch), epoch, title: `term ${epoch}` });

/** Builds outcomes from one letter each: o for served, s for stale, and x for failed. */
function outcomes(letters: string, text = "", note?: string): { outcomes: Outcomes } {
  const recent = letters.split("").map((letter) => SERVICES[letter]!);
  return { outcomes: { recent, latest: { service: recent.at(-1)!, text, ...(note && { note }) } } };
}

function database(id: string, view: View = {}, frame: Partial<NodeFrame> = {}): SampleNode {
  return {
    id,
    body: "database",
    room: { rows: 1 },
    view: { rows: [{ key: "x", value: "Park" }], ...view },
    frame,
  };
}

function server(id: string, size: number, busy: readonly string[], view: View = {}): SampleNode {
  return {
    id,
    body: "server",
    room: { threads: size },
    view: { threads: [{ size, busy }], ...view },
  };
}

const plain = (id: string, x: number, y = 0.5): SampleNode => ({
  id,
  body: "server",
  room: { status: 0 },
  at: [x, y],
});
const PAIR = { span: [2, 1], nodes: [plain("A", 0), plain("B", 1)], links: [["A", "B"]] } as const;
const NEW_YORK = { name: "New York", longitude: -74, latitude: 40.7 };
const CUT = [
  { from: "A", to: "B" },
  { from: "B", to: "A" },
];

const bodies: Sample[] = [
  {
    title: "User",
    text: "has a name and a mood",
    nodes: [{ id: "Alice", body: "user", frame: outcomes("oooooooo", "Saved: Park") }],
  },
  {
    title: "Crowd",
    text: "a group of users",
    nodes: [
      { id: "Customers", body: "crowd", room: { status: 0 }, frame: outcomes("o".repeat(30)) },
    ],
  },
  {
    title: "Server",
    text: "threads fill with requests",
    nodes: [server("Shop", 8, ["order", "order", "page", "order"])],
  },
  {
    title: "Database",
    text: "shows what it stores",
    nodes: [
      {
        ...database("A", { rows: [{ value: "Zoo" }, { value: "Park", pending: true }] }),
        room: { rows: 2 },
      },
    ],
  },
  {
    title: "Cache",
    text: "entries visibly expire",
    nodes: [
      {
        id: "Cache",
        body: "cache",
        room: { rows: 2 },
        view: { rows: [{ value: "soup", expires: "timer" }] },
      },
    ],
  },
  { title: "Load balancer", text: "fans out", nodes: [{ id: "Balancer", body: "balancer" }] },
  {
    title: "Gateway",
    text: "with its token bucket",
    nodes: [
      {
        id: "Gateway",
        body: "gateway",
        room: { bucket: true, status: 0 },
        view: { bucket: { tokens: 5, size: 10 } },
      },
    ],
  },
  {
    title: "CDN edge",
    text: "sits in a region",
    nodes: [{ id: "Edge", body: "edge", view: { region: "Tokyo" } }],
  },
  {
    title: "Emblems",
    text: "what a node is in the story",
    span: [2, 1],
    nodes: [
      { id: "Hotel", body: "database", emblem: "hotel", room: { status: 0 } },
      { id: "Bot", body: "server", emblem: "robot", room: { status: 0 } },
    ],
  },
  {
    title: "Long name",
    text: "the body grows to fit",
    scene: { nameOf: () => "Recommendations" },
    span: [2, 1],
    nodes: [server("recs", 1, ["page"], { caption: "100× slower", severity: "warning" })],
  },
  {
    title: "Cells",
    text: "a role and small entries",
    span: [2, 1],
    nodes: [
      {
        id: "n1",
        body: "database",
        room: { role: true, cells: 2 },
        view: {
          role: "follower",
          cells: [1, 1, 2, 2, 2, 3, 3].map((epoch, i) => ({
            text: String(epoch),
            epoch,
            settled: i < 5,
            title: `entry ${i + 1}`,
          })),
        },
      },
    ],
  },
];

const queued = (length: number): SampleNode => ({
  ...server("Shop", 1, ["page"], { queue: { length, items: ["order", "page", "order", "order"] } }),
  room: { threads: 1, queue: 12, status: 0 },
});
const breaker = (state: "closed" | "open" | "half-open"): Sample => ({
  ...PAIR,
  title: "Circuit breaker",
  text: state,
  nodes: [{ ...plain("A", 0), view: { breaker: { to: "B", state } } }, plain("B", 1)],
});
const holder = (
  id: string,
  room: NonNullable<SampleNode["room"]>,
  view: View,
  frame: Partial<NodeFrame> = {},
): SampleNode => ({ id, body: "server", room: { status: 0, ...room }, view, frame });

const insides: Sample[] = [
  { title: "Queue", text: "its length is drawn to scale", span: [2, 1], nodes: [queued(7)] },
  { title: "Overflowing queue", text: "longer than its lane", span: [2, 1], nodes: [queued(269)] },
  {
    title: "Pods",
    text: "ready, stopping, waiting, starting, failing",
    span: [2, 1],
    nodes: [
      holder(
        "Node 1",
        { pods: 6 },
        {
          pods: [
            { text: "v1", ink: 1, state: "ready" },
            { text: "v1", ink: 1, state: "stopping" },
            { text: "v2", ink: 4, state: "waiting" },
            { text: "v2", ink: 4, state: "starting" },
            { text: "v2", ink: 4, state: "failing" },
          ],
        },
      ),
    ],
  },
  {
    title: "Bulkhead",
    text: "divides the threads",
    nodes: [
      server("Shop", 8, [], {
        threads: [
          { size: 4, busy: times(4, "page") },
          { size: 4, busy: ["order"] },
        ],
      }),
    ],
  },
  {
    title: "Conflict",
    text: "two values for one key",
    nodes: [database("A", { rows: [{ value: "Park | Zoo", conflict: true }] })],
  },
  {
    title: "Roster",
    text: "alive, suspected, or failed",
    nodes: [
      holder(
        "A",
        { rows: 1 },
        {
          rows: [
            {
              value: "3 alive",
              roster: (["good", "good", "warning", "good", "bad"] as const).map((severity, i) => ({
                name: "ABCDE".charAt(i),
                severity,
              })),
            },
          ],
        },
      ),
    ],
  },
  {
    title: "Row locks",
    text: "who holds a row, and who waits",
    span: [2, 1],
    nodes: [
      holder(
        "Bank",
        { rows: 1, rowLocks: true },
        {
          rows: [
            {
              value: "$100",
              locks: [
                { name: "Alice", ink: 1, mode: "X", waiting: false },
                { name: "Bob", ink: 4, mode: "S", waiting: true },
              ],
            },
          ],
        },
      ),
    ],
  },
  breaker("closed"),
  breaker("half-open"),
  breaker("open"),
  {
    title: "Lock",
    text: "with its lease and fencing token, or free",
    span: [2, 1],
    nodes: [
      holder("A", { lock: true }, { lock: { holder: "Alice", token: 34, lease: "timer" } }),
      holder("B", { lock: true }, { lock: { holder: null } }),
    ],
  },
  {
    title: "Clocks",
    text: "skew you can see",
    span: [2, 1],
    nodes: [
      holder(
        "A",
        { clock: true },
        { correction: { from: 0, to: -12_000_000, since: 0, until: 0 } },
        { clock: { local: NOW + 12_000_000, since: NOW, rate: 1_000_000 } },
      ),
      holder(
        "B",
        { clock: true },
        {},
        { clock: { local: NOW + 12_000_000, since: NOW, rate: 1_000_000 } },
      ),
    ],
  },
  {
    title: "Key ranges",
    text: "shards with their heat",
    span: [2, 1],
    nodes: [
      holder(
        "Directory",
        { ranges: true },
        {
          ranges: [
            { label: "A–F", heat: 0.2 },
            { label: "G–J", heat: 1 },
            { label: "K–S", heat: 0.3 },
            { label: "T–Z", heat: 0.1 },
          ],
        },
      ),
    ],
  },
  {
    title: "Certificate",
    text: "who has signed",
    span: [2, 1],
    nodes: [
      ["A", "B"],
      ["A", "B", "C"],
    ].map((signers) =>
      holder(
        signers.at(-1)!,
        { certificate: true },
        { certificate: { value: "Oslo", signers, needed: 3 } },
      ),
    ),
  },
  {
    title: "Photos",
    text: "pictures that can be lost",
    span: [2, 1],
    nodes: [
      holder(
        "Album",
        { photos: 2 },
        {
          photos: [
            { value: "Wedding", label: "Wedding", subject: "couple" },
            { value: "Beach", label: "Beach", subject: "landscape", pending: true },
          ],
        },
      ),
    ],
  },
  {
    title: "Chunks",
    text: "sums that fill up around a ring",
    span: [2, 1],
    nodes: [
      holder(
        "Worker",
        { chunks: 4 },
        {
          chunks: {
            contributors: 4,
            sums: [
              { text: "3", sources: [0] },
              { text: "10", sources: [0, 1, 2, 3] },
              { text: "11", sources: [0, 2, 3] },
              { text: "9", sources: [0, 3] },
            ],
          },
        },
      ),
    ],
  },
  {
    title: "Tickets",
    text: "what was handed out",
    span: [2, 1],
    nodes: [
      holder(
        "Box office",
        { tickets: true, status: 1 },
        {
          tickets: [{ text: "Alice" }, { text: "Alice", severity: "bad" }],
          caption: "sold twice",
          severity: "bad",
        },
      ),
    ],
  },
];

const marks: Sample[] = [
  {
    title: "Leader",
    text: "crown and term",
    nodes: [database("A", { tone: "leader", isLeader: true, badge: term(2) })],
  },
  {
    title: "Follower",
    text: "with its election timer",
    nodes: [database("B", { badge: term(2), ring: "timer" })],
  },
  {
    title: "Candidate",
    text: "a dashed outline",
    nodes: [
      database("C", {
        tone: "candidate",
        shape: "dashed",
        badge: term(3),
        caption: "2 votes, needs 3",
      }),
    ],
  },
  { title: "Crashed", text: "the disk stays", nodes: [database("C", {}, { status: "crashed" })] },
  {
    title: "Paused",
    text: "nothing runs",
    nodes: [database("D", { ring: "timer" }, { status: "paused" })],
  },
  { title: "Slow", text: "every step takes longer", nodes: [database("E", {}, { slow: 1 })] },
  {
    title: "Overloaded",
    text: "red means failure",
    nodes: [
      server("Shop", 8, times(8, "page"), {
        overloaded: true,
        caption: "all 8 threads stuck",
        severity: "bad",
      }),
    ],
  },
  {
    title: "Byzantine",
    text: "the lie next to the truth",
    nodes: [database("D", { rows: [{ value: "Oslo" }], lie: "Rome" }, { traitor: "lies" })],
  },
  {
    title: "In a violation",
    text: "a guarantee failed here",
    nodes: [database("A")],
    scene: { highlighted: ["A"] },
  },
  {
    title: "Highlighted",
    text: "what this step is about",
    nodes: [database("A"), database("B")],
    scene: { highlight: { nodes: new Set(["A"]), ways: new Set(), only: true } },
  },
  { ...PAIR, title: "Cut link", text: "a gap you can see", network: { cut: CUT } },
];

const messages: Sample[] = [
  {
    ...PAIR,
    title: "Message",
    text: "carries its payload",
    messages: [{ from: "A", to: "B", progress: 0.5, label: "Park", value: "Park" }],
  },
  {
    ...PAIR,
    title: "Without labels",
    text: "for young readers",
    messages: [{ from: "A", to: "B", progress: 0.5, label: "Park", value: "Park" }],
    scene: { quiet: true },
  },
  {
    ...PAIR,
    title: "Stream",
    text: "many requests: width is rate",
    messages: Array.from({ length: 14 }, (_, i) => ({
      from: "A",
      to: "B",
      progress: (i + 0.5) / 14,
      label: "order",
      value: "order",
    })),
  },
  {
    ...PAIR,
    title: "Partition",
    text: "no message gets across",
    network: { cut: CUT, partition: [["A"], ["B"]] },
  },
  {
    title: "Stale answer",
    text: "said by the user who got it",
    nodes: [{ id: "Alice", body: "user", frame: outcomes("oooossss", "Read: Zoo", "stale") }],
  },
  {
    title: "Failed request",
    text: "no answer came",
    nodes: [{ id: "Alice", body: "user", frame: outcomes("oooooxxx", "Timed out") }],
  },
  {
    title: "Waiting",
    text: "a request is in progress",
    nodes: [{ id: "Alice", body: "user", view: { caption: "read x …" } }],
  },
  {
    title: "Overdue",
    text: "has waited too long",
    nodes: [{ id: "Alice", body: "user", frame: { ...outcomes("oooo"), overdue: 1 } }],
  },
  {
    title: "Outcomes",
    text: "served, degraded, or failed",
    nodes: [
      {
        id: "Customers",
        body: "crowd",
        room: { status: 0 },
        frame: outcomes("oooooosooxoxsxxoxxxxsxxxxxxxxoxxxxxxxxxx"),
      },
    ],
  },
];

function partition(
  label: string,
  length: number,
  name: string,
  offset: number,
  failed = false,
): Tape {
  const entries = Array.from({ length }, (_, i) => ({
    text: String(i),
    ink: "order",
    ...(i < offset && { state: "consumed" as const }),
  }));
  return { label, first: 0, entries, readers: [{ name, offset, failed }] };
}

function replica(id: string, view: View, entries: Tape["entries"]): SampleNode {
  return {
    id,
    body: "database",
    room: { tapes: { count: 1, entries: 5 }, status: 0 },
    view: { ...view, tapes: [{ first: 1, entries }] },
  };
}

const LOG = ["x=1", "y=4", "x=7", "y=2", "x=9"].map((text, i) => ({ text, ink: i < 2 ? 1 : 2 }));
const OWNERS = [
  { at: 0.1, node: "A" },
  { at: 0.36, node: "B" },
  { at: 0.6, node: "C" },
  { at: 0.85, node: "D" },
];
const RING: Ring = {
  type: "ring",
  headline: { title: "8 of 32", text: "keys moved" },
  nodes: OWNERS.map(({ at, node }, i) => ({
    id: node,
    epoch: i + 1,
    at,
    label: String(Math.round(100 * at)),
  })),
  points: OWNERS.map(({ at, node }) => ({ at, arc: { node } })),
  keys: Array.from({ length: 32 }, (_, i) => {
    const at = (i * 0.618) % 1;
    const { node } = OWNERS.find((owner) => owner.at >= at) ?? OWNERS[0]!;
    return {
      id: `k${i}`,
      label: `k${i}`,
      at,
      node,
      moved: node === "D",
      why: `k${i} belongs to ${node}.`,
    };
  }),
};

const systems: Sample[] = [
  {
    title: "Topic",
    text: "tapes with their readers’ offsets and lag",
    span: [3, 2],
    nodes: [
      {
        id: "Topic: orders",
        body: "broker",
        room: { tapes: { count: 3, entries: 10, readers: true } },
        view: {
          tapes: [
            partition("P0", 9, "Worker 1", 8),
            partition("P1", 10, "Worker 2", 2, true),
            partition("P2", 7, "Worker 3", 6),
          ],
        },
      },
    ],
  },
  {
    title: "Logs",
    text: "line up, so a conflict is obvious",
    span: [3, 2],
    nodes: [
      replica("A", { tone: "leader", isLeader: true, badge: term(2) }, LOG),
      replica(
        "B",
        { badge: term(2), ring: "timer" },
        LOG.map((entry, i) => (i < 4 ? entry : { ...entry, state: "pending" })),
      ),
      replica("C", { badge: term(1), ring: "timer" }, [
        ...LOG.slice(0, 2),
        { text: "y=5", ink: 1, state: "conflict" },
        { text: "x=3", ink: 1, state: "conflict" },
      ]),
    ],
    links: [
      ["A", "B"],
      ["B", "C"],
      ["A", "C"],
    ],
    messages: [{ from: "A", to: "B", progress: 0.5, label: "commit 5", tone: "leader" }],
  },
  {
    title: "Hash ring",
    text: "nodes on it and keys around it",
    span: [3, 3],
    nodes: OWNERS.map(({ node }) => ({ id: node, body: "database", view: { caption: "8 keys" } })),
    scene: { hashRing: RING },
  },
  {
    title: "World map",
    text: "nodes stand at their cities and can share a region",
    span: [4, 3],
    nodes: [
      { ...database("Origin"), at: [0.14, 0.3], city: NEW_YORK },
      { id: "Alice", body: "user", at: [0.3, 0.62], city: NEW_YORK },
      {
        id: "Edge",
        body: "edge",
        room: { rows: 1 },
        view: { rows: [{ value: "Park", expires: "timer" }] },
        at: [0.84, 0.72],
        city: { name: "Sydney", longitude: 151.2, latitude: -33.9 },
      },
      {
        ...database("Replica"),
        at: [0.46, 0.22],
        city: { name: "London", longitude: 0, latitude: 51.5 },
      },
    ],
    links: [
      ["Origin", "Alice"],
      ["Origin", "Replica"],
      ["Replica", "Edge"],
    ],
  },
  {
    title: "100 nodes",
    text: "shrink to dots and keep their state color",
    span: [3, 3],
    nodes: Array.from({ length: 100 }, (_, i): SampleNode => ({
      id: `n${i + 1}`,
      body: "server",
      at: [0.08 + (i % 10) * 0.093, 0.08 + Math.floor(i / 10) * 0.093],
      view: { tone: (i * 7) % 11 < 4 ? "leader" : "plain" },
      frame: { status: i % 23 === 5 ? "crashed" : "up" },
    })),
  },
];

const character = (face: Face, node: SampleNode, title: string, text: string): Sample => ({
  title,
  text,
  nodes: [node],
  scene: { faceOf: () => face, quiet: true },
});

const animalNamed = (name: string) => ANIMALS.find((animal) => animal === name.toLowerCase());

/** Returns every other animal, in rows of five. All of them together would be drawn as dots. */
const animals = (parity: number): SampleNode[] =>
  ANIMALS.filter((_, i) => i % 2 === parity).map((animal, i) => ({
    id: animal[0]!.toUpperCase() + animal.slice(1),
    body: "server",
    room: { status: 0 },
    at: [0.1 + (i % 5) * 0.2, 0.15 + Math.floor(i / 5) * 0.35],
  }));

const characters: Sample[] = [
  character(
    "girl",
    database("Rosa", { tone: "leader", isLeader: true }),
    "Girl",
    "in place of a database",
  ),
  character(
    "boy",
    database("Sam", {}, { status: "crashed" }),
    "Boy",
    "asleep, which means crashed",
  ),
  character("boy", { id: "Gus", body: "gateway" }, "Boy", "in place of a gateway"),
  {
    title: "Animals",
    text: "are chosen by name",
    span: [6, 2],
    nodes: animals(0),
    scene: { faceOf: animalNamed, quiet: true },
  },
  {
    title: "More animals",
    text: "for larger casts",
    span: [6, 2],
    nodes: animals(1),
    scene: { faceOf: animalNamed, quiet: true },
  },
];

export const SECTIONS: Readonly<Record<string, readonly Sample[]>> = {
  Bodies: bodies,
  Insides: insides,
  States: marks,
  Messages: messages,
  Systems: systems,
  Characters: characters,
};
