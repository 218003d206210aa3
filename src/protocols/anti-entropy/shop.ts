/** Collects the facts for the picture of the shop: Fay's row at each replica, where her laptop went, and when repairs ran. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  ruleOn,
  type Illustration,
  type Micros,
  type NodeId,
  type Settings,
  type World,
} from "#sdk";
import { replicas, rowsAt } from "./invariants.ts";
import type { ReplicaMessage } from "./machine.ts";
import { hashAt, shortHash } from "./merkle.ts";
import { CHECKSUM, GRACE, GRACE_PERIOD, isIntact, rowOf, type Row, type Rows } from "./rows.ts";
import { LETTERS, shapeOf, SMALL } from "./table.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicaMessage>();

/** A version of Fay's row. Its value is null if it's a tombstone. */
export type Version = Pick<Row, "value" | "at">;

export interface Copy extends Version {
  /** The checksum that was saved with the row, and the hash of what it holds now. It's null while checksums are off. */
  readonly checksums: readonly [saved: string, now: string] | null;
}

export interface Race {
  readonly deleted: Micros;
  readonly grace: Micros;
  /** When the tombstone reached a second replica, or null until then. */
  readonly spread: Micros | null;
  readonly repairs: readonly Micros[];
}

/** A replica forgets a delete by erasing the row right away, or by purging its tombstone after the grace period. */
export type Forgetting = "erased" | "purged";

interface Story {
  /** How each replica forgot Fay's latest delete, if it did. */
  readonly forgot: Readonly<Record<NodeId, Forgetting>>;
  /** The address that Fay last entered, or null if she deleted it. */
  readonly wanted: string | null;
  /** The address that the latest request for her row read, if any. */
  readonly shippedTo: string | null;
  /** The version that one replica last sent to the other. */
  readonly cargo: Version | null;
  /** Why the latest version to be copied replaced the one that was there. */
  readonly reason: string | null;
  /** The timestamp of the version that it replaced, if there was one. */
  readonly replacedAt: Micros | null;
  /** The replica that received the copied version. */
  readonly receiver: NodeId | null;
  /** When n2 last crashed, and when it came back. */
  readonly outage: readonly [from: Micros, until: Micros | null] | null;
  readonly race: Race | null;
  /** How many of the other customers' rows n2 has stored since the run began. */
  readonly refilled: number;
}

export interface Shop extends Story {
  /** Fay's row at n1 and at n2, or null where there is none. */
  readonly copies: readonly (Copy | null)[];
  /** How many of the other customers' rows n1 and n2 have. */
  readonly others: readonly number[];
  /** Whether the picture shows the grace period in place of the street. */
  readonly isTimed: boolean;
}

const PAIR = ["n1", "n2"];

const copiesIn = (world: World) => PAIR.map((id) => rowsAt(world, id)["f"]);

function reasonFor(winner: Version, loser: Row | undefined, settings: Settings): string {
  if (!loser) return "Anything beats an empty spot.";
  if (winner.at > loser.at) return "The newer one wins.";
  if (winner.at < loser.at) return "The older one arrived last.";
  return ruleOn(settings, CHECKSUM) && !isIntact(loser)
    ? "It’s a tie, so the intact copy wins."
    : "It’s a tie, so the alphabet decides.";
}

function copyOf(row: Row | undefined, settings: Settings): Copy | null {
  if (!row) return null;
  const { value, at, checksum } = row;
  const hashes = [shortHash(checksum >>> 0), shortHash(rowOf(value, at).checksum >>> 0)] as const;
  return { value, at, checksums: ruleOn(settings, CHECKSUM) ? hashes : null };
}

/** The story so far, and the two copies before the latest step. */
type State = Story & { readonly before: readonly (Row | undefined)[] };

const load = (state: State, { rows }: { readonly rows: Rows }): State => ({
  ...state,
  cargo: rows["f"] ?? null,
});

const reopen = (state: State): State => ({ ...state, reason: null });

/** Creates a picture of the shop. It can add the grace period or the checksums, or show only the delivery. */
const shopMetric = (id: string, extra?: "grace" | "checksums" | "delivery") =>
  defineMetric<State>({
    id,
    current: true,
    start: (world) => ({
      wanted: SMALL["f"]!.value,
      forgot: {},
      shippedTo: null,
      cargo: null,
      reason: null,
      replacedAt: null,
      receiver: null,
      outage: null,
      race: null,
      refilled: 0,
      before: copiesIn(world),
    }),
    on: {
      // A new request ends the previous delivery, and Fay has already moved by the time that she reports it.
      call(state, { data: { operation } }) {
        const { f, key, value } = operation;
        if (key !== "f") return state;
        const move = f === "write" && typeof value === "string" && { wanted: value, reason: null };
        return { ...state, ...move, shippedTo: null };
      },
      log: {
        written(state, { key, value }, { time }) {
          if (key !== "f") return state;
          const race =
            value === null ? { deleted: time, grace: GRACE, spread: null, repairs: [] } : null;
          return { ...state, wanted: value, shippedTo: null, reason: null, race, forgot: {} };
        },
        rotted: reopen,
        purged(state, { keys }, { node }, { settings }) {
          if (!keys.includes("f")) return reopen(state);
          const how = ruleOn(settings, GRACE_PERIOD) ? "purged" : "erased";
          return reopen({ ...state, forgot: { ...state.forgot, [node]: how } });
        },
        stored(state, row, { node, time }, { settings }) {
          if (row.key !== "f" && node === "n2") return { ...state, refilled: state.refilled + 1 };
          if (row.key !== "f" || !PAIR.includes(node)) return state;
          const { race, before } = state;
          const loser = before[PAIR.indexOf(node)];
          return {
            ...state,
            receiver: node,
            reason: reasonFor(row, loser, settings),
            replacedAt: loser?.at ?? null,
            race: race && row.value === null ? { ...race, spread: race.spread ?? time } : race,
          };
        },
      },
      crash: (state, { node, time }) =>
        node === "n2" ? { ...state, outage: [time, null] } : state,
      restart: (state, { node, time }) =>
        node === "n2" && state.outage ? { ...state, outage: [state.outage[0], time] } : state,
      send: { Write: load, Leaves: load },
      deliver: {
        ClientReply: (state, { reads, value }) =>
          reads === "f" ? { ...state, shippedTo: typeof value === "string" ? value : null } : state,
        Hashes(state, { level }, { time }) {
          const { race } = state;
          if (!race || level > 0 || time > race.deleted + 2 * GRACE) return state;
          return { ...state, race: { ...race, repairs: [...race.repairs, time] } };
        },
      },
    },
    step(state, _, world) {
      const before = copiesIn(world);
      return before.every((row, i) => row === state.before[i]) ? state : { ...state, before };
    },
    read: () => [],
    figure(
      { wanted, shippedTo, cargo, reason, replacedAt, receiver, outage, race, refilled, forgot },
      world,
    ): Illustration<Shop> {
      const copies = copiesIn(world)
        .map((row) => copyOf(row, world.settings))
        .map((copy) => (copy && extra !== "checksums" ? { ...copy, checksums: null } : copy));
      return {
        type: "illustration",
        name: extra === "delivery" ? "anti-entropy/delivery" : "anti-entropy/shop",
        title:
          extra === "grace" || extra === "delivery"
            ? "Does the delete stick?"
            : "Where does Fay live?",
        facts: {
          wanted,
          shippedTo,
          cargo,
          reason,
          replacedAt,
          receiver,
          outage,
          race,
          refilled,
          forgot,
          copies,
          others: PAIR.map(
            (node) => LETTERS.filter((key) => key !== "f" && rowsAt(world, node)[key]).length,
          ),
          isTimed: extra === "grace",
        },
      };
    },
  });

export interface Branches {
  /** Fay's and Max's rows at each replica, or null where there is none. */
  readonly branches: readonly {
    readonly id: NodeId;
    readonly fay: Copy | null;
    readonly max: Copy | null;
    /** The root hash of the replica's Merkle tree. */
    readonly root: string;
  }[];
  /** How many rows the table has, and how many of them aren't the same on every replica's disk. */
  readonly total: number;
  readonly differing: number;
  /** Whether every replica would return the same values, even if timestamps or tombstones differ. */
  readonly valuesMatch: boolean;
}

const MAX_BRANCHES = 3;

/** Shows every replica's copy of the two rows that the lab's clients use. */
const branches = figureMetric("branches", (world): Illustration<Branches> | null => {
  const { settings } = world;
  const ids = replicas.names(world);
  if (ids.length > MAX_BRANCHES || shapeOf(settings).large) return null;
  const copyAt = (id: NodeId, key: string) => {
    const row = rowsAt(world, id)[key];
    const copy = copyOf(row, settings);
    // Checksums are only worth showing when they catch something.
    return copy && row && isIntact(row) ? { ...copy, checksums: null } : copy;
  };
  const differs = (key: string) => {
    const [first, ...others] = ids.map((id) => rowsAt(world, id)[key]);
    return others.some((row) => row?.value !== first?.value || row?.at !== first?.at);
  };
  const hasOneValue = (key: string) =>
    new Set(ids.map((id) => rowsAt(world, id)[key]?.value ?? null)).size === 1;
  return {
    type: "illustration",
    name: "anti-entropy/branches",
    title: "Where do Fay and Max live?",
    facts: {
      branches: ids.map((id) => ({
        id,
        fay: copyAt(id, "f"),
        max: copyAt(id, "m"),
        root: shortHash(hashAt(rowsAt(world, id), shapeOf(settings), 0, 0)),
      })),
      total: LETTERS.length,
      differing: LETTERS.filter(differs).length,
      valuesMatch: LETTERS.every(hasOneValue),
    },
  };
});

/** One of three ways for n2 to catch up. The simulated replicas use only the last one. */
export interface Remedy {
  readonly step: number;
  /** When the picture starts to move, in simulated µs. */
  readonly startsAt: number;
}

const remedies = ["Hinted handoff", "Read repair", "Anti-entropy"].map((title, step) =>
  figureMetric(`remedy-${step + 1}`, (): Illustration<Remedy> => ({
    type: "illustration",
    name: "anti-entropy/remedies",
    title,
    facts: { step, startsAt: 1_900_000 + 300_000 * step },
  })),
);

export const shops = [
  ...remedies,
  fixedPicture("depth", {
    name: "anti-entropy/depth",
    title: "The cost of finding one differing leaf",
  }),
  branches,
  shopMetric("shop"),
  shopMetric("grace", "grace"),
  shopMetric("delivery", "delivery"),
  shopMetric("checksums", "checksums"),
];
