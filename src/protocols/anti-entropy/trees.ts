/** Collects the facts for the pictures of the small table's Merkle trees, and of the large table's repair. */
import { defineChecks, figureMetric, type Illustration, type NodeId, type World } from "#sdk";
import { rowsAt } from "./invariants.ts";
import type { ReplicaMessage } from "./machine.ts";
import { hashAt, shortHash } from "./merkle.ts";
import { isNumbered, LARGE, leafOf, LETTERS, MISSED, shapeOf } from "./table.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicaMessage>();

/** Something at n1, and then at n2. */
type Both = readonly [string, string];

/** A tree node whose hash the latest repair has sent. */
export interface Check {
  readonly level: number;
  readonly index: number;
  readonly from: NodeId;
  readonly hashes: Both;
  readonly hasArrived: boolean;
}

export interface Forest {
  /** The hashes by level, starting at the root. */
  readonly levels: readonly (readonly Both[])[];
  readonly rows: readonly { readonly name: string; readonly cities: Both }[];
}

interface Search {
  readonly checks: readonly Check[];
  /** The leaves whose rows the latest repair has sent. */
  readonly sent: readonly number[];
  /** The rows that a replica has replaced since that repair began. */
  readonly fixed: readonly number[];
  /** How many rows the repairs have sent, counting a row each time that it travels. */
  readonly shipped: number;
  /** The latest row that a client read, and the address that it got, which is null if the replica had none. */
  readonly lookup: { readonly row: number; readonly city: string | null } | null;
}

export interface Trees extends Forest, Search {
  /** Which hashes to show: n1's, both replicas', only those that were compared, or n1's and those that were compared. */
  readonly view: "one" | "both" | "compared" | "mine";
}

const CUSTOMERS = "Ann Bea Cy Dan Eve Fay Gus Hal Ida Jo Kim Lou Max Ned Oz Pam".split(" ");

const atBoth = (read: (id: NodeId) => string): Both => [read("n1"), read("n2")];

const hashesIn = (world: World, level: number, index: number): Both =>
  atBoth((id) => shortHash(hashAt(rowsAt(world, id), shapeOf(world.settings), level, index)));

function forestIn(world: World): Forest {
  return {
    levels: [0, 1, 2, 3].map((level) =>
      Array.from({ length: 1 << level }, (_, index) => hashesIn(world, level, index)),
    ),
    rows: LETTERS.map((key, i) => ({
      name: CUSTOMERS[i]!,
      cities: atBoth((id) => rowsAt(world, id)[key]?.value ?? "–"),
    })),
  };
}

const isSmall = ({ settings }: World): boolean => !shapeOf(settings).large;

const NO_SEARCH: Search = { checks: [], sent: [], fixed: [], shipped: 0, lookup: null };

const treesMetric = (id: string, view: Trees["view"], title: string) =>
  defineMetric<Search>({
    id,
    current: true,
    start: () => NO_SEARCH,
    on: {
      log: {
        // The view of both trees has no search to restart, so it keeps the rows of every repair.
        written: (search) => (view === "both" ? search : NO_SEARCH),
        shipped: (search, { rows }) => ({ ...search, shipped: search.shipped + rows }),
        stored: (search, { key }) => ({
          ...search,
          fixed: [...new Set([...search.fixed, LETTERS.indexOf(key)])],
        }),
      },
      send: {
        Hashes(search, { level, hashes }, { node: from }, world) {
          if (!isSmall(world)) return search;
          const earlier = search.checks.filter((check) => check.level < level);
          const checks = hashes.map(([index]): Check => {
            return { level, index, from, hashes: hashesIn(world, level, index), hasArrived: false };
          });
          return { ...(view === "both" ? search : NO_SEARCH), checks: [...earlier, ...checks] };
        },
        Leaves: (search, { leaves }, _, world) =>
          isSmall(world) ? { ...search, sent: [...new Set([...search.sent, ...leaves])] } : search,
      },
      deliver: {
        ClientReply(search, { reads, value }) {
          const row = LETTERS.findIndex((key) => key === reads);
          const city = typeof value === "string" ? value : null;
          return row < 0 ? search : { ...search, lookup: { row, city } };
        },
        Hashes: (search) => ({
          ...search,
          checks: search.checks.map((check) => ({ ...check, hasArrived: true })),
        }),
      },
    },
    read: () => [],
    figure: (search, world): Illustration<Trees> | null =>
      isSmall(world)
        ? {
            type: "illustration",
            name: "anti-entropy/trees",
            title,
            facts: { ...forestIn(world), ...search, view },
          }
        : null,
  });

const hashing = figureMetric("hashing", (world): Illustration<Forest> | null =>
  isSmall(world)
    ? {
        type: "illustration",
        name: "anti-entropy/hashing",
        title: "Before Fay moves: making fingerprints",
        facts: forestIn(world),
      }
    : null,
);

export interface Roster {
  readonly names: readonly string[];
}

const outage = figureMetric("outage", (): Illustration<Roster> => ({
  type: "illustration",
  name: "anti-entropy/outage",
  title: "Puzzle: which lost updates are cheap to find?",
  facts: { names: CUSTOMERS },
}));

const lineup = figureMetric("lineup", (): Illustration<Roster> => ({
  type: "illustration",
  name: "anti-entropy/lineup",
  title: "Puzzle: find the wrong address in four tries",
  facts: { names: CUSTOMERS },
}));

/** How many of the large table's leaves are drawn. */
const SAMPLE = 30;

interface Load {
  readonly hashes: number;
  /** The rows in the repair's first transfer, and the number of missed rows in each leaf that is drawn. Null until then. */
  readonly sent: { readonly rows: number; readonly missed: readonly number[] } | null;
}

export interface Shipment extends Load {
  readonly leaves: number;
  readonly perLeaf: number;
  readonly total: number;
  /** The fraction of the rows that differ. */
  readonly needed: number;
}

/**
 * Counts the missed rows in each of {@link SAMPLE} neighboring leaves. It picks the first stretch in which the fraction
 * of leaves that differ is closest to `share`, because an arbitrary stretch can be far from the whole table's.
 */
function typicalLeaves(world: World, share: number): readonly number[] {
  const shape = shapeOf(world.settings);
  const missed = Array.from({ length: Math.ceil(LARGE / shape.perLeaf) }, () => 0);
  for (const key of Object.keys(rowsAt(world, "n1")))
    if (isNumbered(key)) missed[leafOf(key, shape)]!++;
  const wanted = Math.max(1, Math.round(share * SAMPLE));
  let best = { start: 0, error: Infinity };
  for (let start = 0; start + SAMPLE <= missed.length && best.error > 0; start++) {
    const error = Math.abs(missed.slice(start, start + SAMPLE).filter(Boolean).length - wanted);
    if (error < best.error) best = { start, error };
  }
  return missed.slice(best.start, best.start + SAMPLE);
}

const shipment = defineMetric<Load>({
  id: "shipment",
  start: () => ({ hashes: 0, sent: null }),
  on: {
    send: {
      Hashes: (load, { hashes }) => ({ ...load, hashes: load.hashes + hashes.length }),
      Leaves(load, { count }, _, world) {
        if (load.sent || isSmall(world)) return load;
        return { ...load, sent: { rows: count, missed: typicalLeaves(world, count / LARGE) } };
      },
    },
  },
  read: () => [],
  figure(load, world): Illustration<Shipment> | null {
    if (isSmall(world)) return null;
    const { perLeaf } = shapeOf(world.settings);
    return {
      type: "illustration",
      name: "anti-entropy/shipment",
      title: "How much does the repair send?",
      facts: { ...load, leaves: SAMPLE, perLeaf, total: LARGE, needed: MISSED },
    };
  },
});

export const trees = [
  treesMetric("one-tree", "one", "Before Fay moves: n1’s tree of hashes"),
  treesMetric("both-trees", "both", "Merkle trees of n1 and n2"),
  treesMetric("asked", "compared", "What n1 and n2 have compared"),
  treesMetric("my-tree", "mine", "Your tree, and what n2 has sent"),
  hashing,
  outage,
  lineup,
  shipment,
];
