/** Three ways to connect four leaders, and how far the first leader's write gets when another one crashes. */

type Edge = readonly [from: number, to: number];

export interface Topology {
  readonly name: string;
  readonly definition: string;
  /** The one-way links. A two-way link is listed in both directions. */
  readonly links: readonly Edge[];
  /** The new links that get around the crash that blocks it, and what they do. */
  readonly repair?: { readonly links: readonly Edge[]; readonly text: string };
}

export const LEADERS = ["West", "North", "East", "South"] as const;
export const HUES = ["indigo", "purple", "orange", "cyan"] as const;
const ALL = [0, 1, 2, 3];
const PAIRS = ALL.flatMap((a) => ALL.filter((b) => b !== a).map((b): Edge => [a, b]));
const HUB = 2;

export const TOPOLOGIES: readonly Topology[] = [
  {
    name: "Ring",
    definition: "Each leader relays writes to the next one.",
    links: ALL.map((i) => [i, (i + 3) % 4]),
    repair: { links: [[0, 2]], text: "West sends straight to East." },
  },
  {
    name: "Star",
    definition: "One leader, the hub, relays every write.",
    links: PAIRS.filter((pair) => pair.includes(HUB)),
    repair: {
      links: PAIRS.filter((pair) => pair.includes(1) && !pair.includes(HUB)),
      text: "North is the new hub.",
    },
  },
  { name: "All-to-all", definition: "Each leader sends directly to all the others.", links: PAIRS },
];

/** Returns the topology after it's reconfigured to work without a crashed leader. */
export const repaired = (topology: Topology, crashed: number): Topology => ({
  ...topology,
  links: [
    ...topology.links.filter((link) => !link.includes(crashed)),
    ...(topology.repair?.links ?? []),
  ],
});

/** Returns the links that deliver the write, and the running leaders that never get it. */
export function relay({ links }: Topology, crashed: number | null) {
  const reached = [0];
  const used: Edge[] = [];
  // The loop also visits the leaders that it appends.
  for (const leader of reached)
    for (const link of links) {
      const [from, to] = link;
      if (from !== leader || to === crashed || reached.includes(to)) continue;
      reached.push(to);
      used.push(link);
    }
  return { used, stranded: ALL.filter((i) => i !== crashed && !reached.includes(i)) };
}

/** Returns whether a crash keeps the write from both of the other leaders. */
export const blocksAll = (topology: Topology, crashed: number): boolean =>
  relay(topology, crashed).stranded.length === LEADERS.length - 2;

export const canBlock = (topology: Topology): boolean =>
  ALL.slice(1).some((leader) => blocksAll(topology, leader));
