/** A close-up of the comparison between versions. */
import {
  causalContext,
  compareTags,
  covers,
  defineChecks,
  formatSeconds,
  formatValue,
  valueColor,
  type Card,
  type World,
} from "#sdk";
import { leaders } from "./invariants.ts";
import { leaderIndex } from "./machine.ts";
import { byTimestamp, EMPTY, rowAt, type Write } from "./rows.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents>();

/** The most leaders, and the most writes, that a close-up has room for. */
const MAX_SHOWN = 3;

const EMBLEMS = new Map([
  ["Oslo", "snow-capped-mountain"],
  ["Rome", "classical-building"],
  ["Paris", "tokyo-tower"],
]);

function pictureOf(value: string) {
  return { emblem: EMBLEMS.get(value) ?? "world-map", epoch: valueColor(value) };
}

/** Returns the last leader's versions of x, and a test for whether a write has reached it. */
function lastLeader(world: World) {
  const node = leaders.all(world).at(-1)!;
  const { table = EMPTY, received = [] } = leaders.contextOrDisk(node);
  const { id } = node.spec;
  const hasReceived = ({ tag }: Write) =>
    tag.by === id || (received[leaderIndex(tag.by)] ?? 0) >= tag.counter;
  return { id, row: rowAt(table, "x"), hasReceived };
}

function linkBetween(a: Write, b: Write, world: World): NonNullable<Card["link"]> {
  if (byTimestamp(world.settings)) return { sign: a.at === b.at ? "=" : a.at < b.at ? "<" : ">" };
  return covers(causalContext([b]), causalContext([a]))
    ? { sign: "<" }
    : { sign: "vs.", text: "concurrent" };
}

/** Compares the latest writes of x by timestamp or version vector, and shows which ones the last leader keeps. */
export const versions = defineMetric<readonly Write[]>({
  id: "versions",
  start: () => [],
  on: {
    log: {
      written: (all, { key, write }) => (key === "x" ? [...all, write].slice(-MAX_SHOWN) : all),
    },
  },
  read: () => [],
  figure(writes, world) {
    const names = leaders.names(world);
    if (names.length > MAX_SHOWN) return null;
    const { id, row, hasReceived } = lastLeader(world);
    const isDecided = writes.length > 1 && writes.every(hasReceived);
    const cards = writes.map((write, i): Card => {
      const value = formatValue(write.value);
      const counters = causalContext([write]);
      const { emblem, epoch } = pictureOf(value);
      const fields = byTimestamp(world.settings)
        ? [{ label: "time", text: formatSeconds(write.at), epoch }]
        : names.map((label) => ({
            label,
            text: String(counters[label] ?? 0),
            ...(counters[label] ? { epoch } : ({ state: "open" } as const)),
          }));
      const isKept = row.some(({ tag }) => compareTags(tag, write.tag) === 0);
      const link =
        i > 0 && (isDecided ? linkBetween(writes[i - 1]!, write, world) : { sign: "vs." as const });
      return {
        ...(fields.length < MAX_SHOWN ? { emblem, value } : { title: value }),
        epoch,
        fields,
        ...(link && { link }),
        ...(isDecided &&
          (isKept ? { severity: "good", stamp: "kept" } : { state: "gone", stamp: "dropped" })),
      };
    });
    if (cards.length === 0) cards.push({ value: "?", state: "open" });
    const isConflict = cards.at(-1)!.link?.text !== undefined;
    return {
      type: "cards",
      title: isConflict ? "Each has a write that the other lacks" : `What does ${id} keep?`,
      rows: [{ cards }],
    };
  },
});
