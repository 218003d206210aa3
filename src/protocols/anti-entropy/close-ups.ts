/** Close-ups of how a hash is made, how the search narrows, which copy of Fay's row wins, and when repairs run. */
import {
  defineChecks,
  figureMetric,
  plural,
  ruleOn,
  SECOND,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
  type Settings,
  type World,
} from "#sdk";
import { rowsAt } from "./invariants.ts";
import type { ReplicaMessage } from "./machine.ts";
import { hashAt, shortHash } from "./merkle.ts";
import { CHECKSUM, GRACE, isIntact, rowOf, wins, type Row } from "./rows.ts";
import { LETTERS, shapeOf } from "./table.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicaMessage>();

const LEVELS = ["Root", "Halves", "Quarters", "Leaves"];

/** For each level that the latest repair has compared, the number of hashes and the indexes of those that differed. */
type Search = readonly { readonly hashes: number; readonly differing: readonly number[] }[];

/** Shows the rows of the small table that are still suspects after each level of the tree. */
export const search = defineMetric<Search>({
  id: "search",
  current: true,
  start: () => [],
  on: {
    deliver: {
      Hashes(levels, { level, hashes }, { node }, world) {
        const shape = shapeOf(world.settings);
        if (shape.large || level > levels.length) return levels;
        const differing = hashes.flatMap(([at, hash]) =>
          hashAt(rowsAt(world, node), shape, level, at) === hash ? [] : at,
        );
        return [...levels.slice(0, level), { hashes: hashes.length, differing }];
      },
    },
  },
  read: () => [],
  figure(levels) {
    const cards = LEVELS.map((title, level): Card => {
      const differing = levels[level]?.differing;
      const width = LETTERS.length >> level;
      const tokens = LETTERS.map((text, i): NonNullable<Card["tokens"]>[number] => {
        if (!differing) return { text, state: "open" };
        return differing.includes(Math.floor(i / width))
          ? { text, severity: "bad", state: "current" }
          : { text, severity: "good" };
      });
      const card = { title, tokens, tokensPerLine: 4, tone: "leader" } as const;
      return differing
        ? { ...card, stamp: `${width * differing.length} left` }
        : { ...card, state: "open", stamp: "?" };
    });
    const count = levels.reduce((sum, { hashes }) => sum + hashes, 0);
    const compared = plural(count, "{n} hash", "{n} hashes");
    return { type: "cards", title: `Still suspect after ${compared}`, rows: [{ cards }] };
  },
});

const PAIR = ["n1", "n2"] as const;
const EMBLEMS = new Map([
  ["Rome", "classical-building"],
  ["Oslo", "snow-capped-mountain"],
  ["Bern", "castle"],
  ["Nice", "beach-with-umbrella"],
]);

type Copies = readonly (Row | undefined)[];
const copiesIn = (world: World): Copies => PAIR.map((id) => rowsAt(world, id)["f"]);

function reasonFor(winner: Row, loser: Row | undefined, settings: Settings): string {
  if (!loser) return "Anything beats an empty spot.";
  if (winner.at !== loser.at) return "The newer one wins.";
  return ruleOn(settings, CHECKSUM) && !isIntact(loser)
    ? "It’s a tie, so the intact copy wins."
    : "It’s a tie, so the alphabet decides.";
}

function cardOf(
  title: NodeId,
  row: Row | undefined,
  other: Row | undefined,
  { settings, time }: World,
  isDecided: boolean,
): Card {
  if (!row) return { title, value: "nothing", state: "open" };
  const { value, at } = row;
  const fields = other ? [{ label: "written at", text: `${(at / SECOND).toFixed(1)} s` }] : [];
  const card = { title, epoch: valueColor(value ?? "gone"), fields };
  if (value === null) {
    const meter = { value: at + GRACE - time, max: GRACE };
    return { ...card, emblem: "headstone", value: "deleted", ...(!isDecided && { meter }) };
  }
  const isCaught = ruleOn(settings, CHECKSUM) && !isIntact(row);
  const checksums = [
    { label: "checksum", text: shortHash(row.checksum >>> 0) },
    { label: "hash now", text: shortHash(rowOf(value, at).checksum >>> 0), severity: "bad" },
  ] as const;
  const emblem = EMBLEMS.get(value) ?? (isIntact(row) ? "house" : "white-question-mark");
  return { ...card, emblem, value, ...(isCaught && { fields: checksums }) };
}

/** The two copies before the latest step, and the two that a repair last chose between. */
interface Duel {
  readonly before: Copies;
  readonly decided: Copies | null;
}

const reopen = (duel: Duel): Duel => ({ ...duel, decided: null });

/** Shows Fay's row at n1 and n2. Once one copy has replaced the other, it shows which one won, and why. */
export const duel = defineMetric<Duel>({
  id: "duel",
  current: true,
  start: (world) => ({ before: copiesIn(world), decided: null }),
  on: {
    log: {
      written: reopen,
      rotted: reopen,
      purged: reopen,
      stored: (state, { key }) => (key === "f" ? { ...state, decided: state.before } : state),
    },
  },
  step(state, _, world) {
    const before = copiesIn(world);
    return before.every((row, i) => row === state.before[i]) ? state : { ...state, before };
  },
  read: () => [],
  figure({ decided }, world) {
    const [a, b] = decided ?? copiesIn(world);
    const isFirst = a !== undefined && wins(world.settings, a, b);
    const [winner, loser] = isFirst ? [a, b] : [b, a];
    const verdict = (won: boolean): Card =>
      !decided ? {} : won ? { state: "current", stamp: "wins" } : { state: "gone" };
    const link = { sign: !decided ? "vs." : isFirst ? "to" : "from" } as const;
    const cards = [
      { ...cardOf("n1", a, b, world, decided !== null), ...verdict(isFirst) },
      { ...cardOf("n2", b, a, world, decided !== null), ...verdict(!isFirst), link },
    ];
    const title =
      decided && winner ? reasonFor(winner, loser, world.settings) : "Which copy will win?";
    return { type: "cards", title, rows: [{ cards }] };
  },
});

/** Shows how n1 computes the hash of Fay's leaf, and then the hash of that leaf's parent. */
export const hashing = figureMetric("hashing", (world) => {
  const [rows, shape] = [rowsAt(world, "n1"), shapeOf(world.settings)];
  if (shape.large) return null;
  const rowCard = (title: string, key: string): Card => {
    const value = rows[key]?.value ?? "deleted";
    return { title, value, epoch: valueColor(value) };
  };
  const hashCard = (title: string, level: number, index: number): Card => ({
    title,
    value: shortHash(hashAt(rows, shape, level, index)),
    tone: level === 3 ? "leader" : "candidate",
  });
  const sum = (left: Card, right: Card, result: Card) => ({
    cards: [
      left,
      { ...right, link: { sign: "+" } },
      { ...result, link: { sign: "to", text: "hash" } },
    ] satisfies Card[],
  });
  const leaf = hashCard("Leaf", 3, 2);
  return {
    type: "cards",
    title: "Making fingerprints",
    rows: [
      sum(rowCard("Eve", "e"), rowCard("Fay", "f"), leaf),
      sum(leaf, hashCard("Next leaf", 3, 3), hashCard("Parent", 2, 1)),
    ],
  };
});

interface Race {
  readonly deleted: Micros;
  /** Whether the tombstone has reached another replica, which makes a late repair harmless. */
  readonly hasSpread?: true;
  /** When repairs began after the delete, and which replica began each one. */
  readonly repairs: readonly { readonly from: Micros; readonly by: NodeId }[];
}

/** Draws the grace period of Fay's latest tombstone, and the repairs that followed her delete. */
export const race = defineMetric<Race | null>({
  id: "race",
  current: true,
  start: () => null,
  on: {
    log: {
      written: (state, { key, value }, { time }) =>
        key === "f" && value === null ? { deleted: time, repairs: [] } : state,
      stored: (state, { key, value }) =>
        state && key === "f" && value === null ? { ...state, hasSpread: true } : state,
    },
    deliver: {
      Hashes: (state, { level }, { time, peer }) =>
        state && level === 0 && time < state.deleted + 2 * GRACE
          ? { ...state, repairs: [...state.repairs, { from: time, by: peer }] }
          : state,
    },
  },
  read: () => [],
  figure(state, { time }) {
    const { deleted = time, repairs = [] } = state ?? {};
    const purge = deleted + GRACE;
    const late = state?.hasSpread ? ("plain" as const) : ("traitor" as const);
    const spansOf = (id: NodeId) =>
      repairs
        .filter(({ by }) => by === id)
        .map(({ from }) => ({
          from,
          to: from + SECOND / 2,
          tone: from < purge ? ("client" as const) : late,
        }));
    return {
      type: "times",
      title: "Does a repair come in time?",
      from: deleted,
      to: purge + GRACE,
      lines: [
        {
          label: "Tombstone",
          spans: state ? [{ from: deleted, to: purge, text: "grace period", tone: "leader" }] : [],
        },
        ...PAIR.map((id) => ({ label: `${id}’s repairs`, spans: spansOf(id) })),
      ],
    };
  },
});
