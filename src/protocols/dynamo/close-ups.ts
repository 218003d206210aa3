/** Close-ups of the quorum arithmetic, of the responses to a read, and of two writes' timestamps. */
import {
  compareTags,
  defineChecks,
  formatSeconds,
  formatValue,
  valueColor,
  type Card,
  type Micros,
  type NodeId,
} from "#sdk";
import { quorums } from "./figure.ts";
import type { DynamoMessage, Version } from "./messages.ts";
import { homeIn } from "./selectors.ts";
import { quorumsOf, type DynamoDisk } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, DynamoMessage>();

/** Shows W + R against N, with a seat for each member of the latest write quorum and read quorum. */
export const overlap: typeof quorums = {
  ...quorums,
  id: "overlap",
  figure({ read, write }, world) {
    const settings = quorumsOf(world.settings);
    const { n } = settings;
    // Once a read has started, a change of settings affects neither it nor the write before it.
    const [r, w] = read ? [read.need, write?.need ?? settings.w] : [settings.r, settings.w];
    const [stored, answered] = [write?.nodes ?? [], read?.nodes ?? []];
    const both = stored.filter((id) => answered.includes(id));
    const seats = (ids: readonly NodeId[], size: number, tone: "leader" | "follower"): Card => ({
      tone,
      tokens: Array.from({ length: Math.max(size, ids.length) }, (_, i) =>
        ids[i] === undefined
          ? { text: "?", state: "open" }
          : { text: ids[i], tone, ...(both.includes(ids[i]) && { state: "current" }) },
      ),
    });
    const cards: Card[] = [
      {
        title: "Write needs",
        value: `W = ${w}`,
        ...seats(stored, w, "leader"),
        ...(write &&
          stored.length > 0 &&
          stored.length < write.need && { severity: "warning", stamp: "too few" }),
      },
      {
        title: "Read needs",
        value: `R = ${r}`,
        link: { sign: "+" },
        ...seats(answered, r, "follower"),
      },
      {
        title: "Replicas",
        value: `N = ${n}`,
        link: { sign: r + w > n ? ">" : r + w === n ? "=" : "<" },
        tokens: homeIn(world, "x").map((text) =>
          both.includes(text)
            ? { text, severity: "good", state: "current" }
            : { text, ...(world.node(text).status === "crashed" && { severity: "bad" }) },
        ),
        ...(both.length > 0 && { severity: "good", stamp: `${both.join(", ")} in both` }),
        ...(both.length === 0 &&
          stored.length >= w &&
          answered.length >= r && { severity: "bad", stamp: "no overlap" }),
      },
    ];
    const title = r + w > n ? "Someone has to be in both" : "They can miss each other";
    return { type: "cards", title, rows: [{ cards }] };
  },
};

const EMBLEMS = new Map([
  ["Rome", "classical-building"],
  ["Oslo", "snow-capped-mountain"],
  ["Lima", "beach-with-umbrella"],
]);

function cityOf(version: Version | null): Card {
  const value = formatValue(version?.value);
  return { value, emblem: EMBLEMS.get(value) ?? "house", epoch: valueColor(value) };
}

interface Read {
  readonly client: NodeId;
  readonly op: number;
  readonly heard: Readonly<Record<NodeId, Version | null>>;
  readonly outcome: "ok" | "failed" | null;
}

/** Shows what each replica contributed to the latest read of x, and which response won. */
export const responses = defineMetric<Read | null>({
  id: "responses",
  start: () => null,
  on: {
    deliver: {
      ClientRequest(read, { op, operation: { f, key } }, { node, peer }, world) {
        if (f !== "read" || key !== "x") return read;
        const own = (world.node(node).disk as DynamoDisk).copies?.["x"] ?? null;
        return { client: peer, op, heard: { [node]: own }, outcome: null };
      },
      ReadResponse: (read, { client, op, version }, { peer }) =>
        read?.client === client && read.op === op && read.outcome === null
          ? { ...read, heard: { ...read.heard, [peer]: version } }
          : read,
    },
    log: {
      "read-done": (read) => read && { ...read, outcome: "ok" },
      "read-failed": (read) => read && { ...read, outcome: "failed" },
    },
  },
  read: () => [],
  figure(read, world) {
    const tags = Object.values(read?.heard ?? {}).flatMap((version) => version?.tag ?? []);
    const newest = tags.toSorted(compareTags).at(-1);
    const cards = homeIn(world, "x").map((title): Card => {
      const version = read?.heard[title];
      if (version === undefined)
        return { title, value: "?", state: "open", ...(read?.outcome && { stamp: "not heard" }) };
      if (version === null) return { title, value: "nothing" };
      const wins = read?.outcome === "ok" && compareTags(version.tag, newest!) === 0;
      return {
        title: `${title} said`,
        ...cityOf(version),
        fields: [{ label: "time", text: formatSeconds(version.tag.counter) }],
        ...(wins && { state: "current", stamp: "wins" }),
      };
    });
    const title = read ? `The responses to ${read.client}’s read` : "No one has read x yet";
    return { type: "cards", title, rows: [{ cards }] };
  },
});

/** Compares the last two writes of x, by when they really happened and by their timestamps. */
export const timestamps = defineMetric<readonly (Version & { readonly at: Micros })[]>({
  id: "timestamps",
  start: () => [],
  on: {
    send: {
      WriteRequest: (writes, { key, version }, { time }) =>
        key !== "x" || writes.some(({ tag }) => compareTags(tag, version.tag) === 0)
          ? writes
          : [...writes.slice(-1), { ...version, at: time }],
    },
  },
  read: () => [],
  figure(writes) {
    const [first, second] = writes;
    const isBackward = first && second && compareTags(first.tag, second.tag) > 0;
    const cards = writes.map((write, i): Card => {
      const [real, stamped] = [formatSeconds(write.at), formatSeconds(write.tag.counter)];
      return {
        ...cityOf(write),
        fields: [
          { label: "real time", text: real },
          {
            label: `${write.tag.by}’s clock`,
            text: stamped,
            severity: real === stamped ? "good" : "bad",
          },
        ],
        ...(i === 1 && { link: { sign: isBackward ? ">" : "<" } }),
        ...(i === (isBackward ? 0 : 1) && { state: "current", stamp: "counts as newer" }),
      };
    });
    return { type: "cards", title: "The last two writes, in their real order", rows: [{ cards }] };
  },
});
