/** Close-ups of a state-based merge and its laws, of a duplicate message, and of which updates can be merged. */
import {
  defineChecks,
  figureMetric,
  valueColor,
  type Card,
  type GCounter,
  type LWWRegister,
  type NodeId,
  type ORSet,
  type PNCounter,
  type RGA,
  type World,
} from "#sdk";
import type { ReplicaMessage } from "./messages.ts";
import { mergePayloads, payloadOf, valueOf, type Payloads, type Schema } from "./objects.ts";
import { contextOrDisk, payloadsBefore, schemaOf } from "./selectors.ts";
import { OBJECT } from "./state.ts";
import type { logEvents } from "./text.ts";
import { formatTag } from "./view.ts";

const EMBLEMS = new Map([
  ["milk", "glass-of-milk"],
  ["tea", "hot-beverage"],
  ["egg", "egg"],
  ["Disco", "drum"],
  ["Picnic", "beach-with-umbrella"],
]);

/** Draws one copy of an object. A counter has an entry for each of `counters`, so that the copies line up. */
function cardOf(
  schema: Schema,
  payloads: Payloads,
  key: string,
  counters: readonly NodeId[],
): Card {
  const payload = payloadOf(schema, payloads, key);
  const value = valueOf(schema, payloads, key).replace("-", "−");
  const entries = (textOf: (id: NodeId) => string) =>
    counters.map((label) => ({
      label,
      text: textOf(label),
      epoch: valueColor(label.slice(1)),
      ...(textOf(label) === "0" && ({ state: "open" } as const)),
    }));
  switch (schema[key]!) {
    case "g-counter": {
      const fields = entries((id) => String((payload as GCounter)[id] ?? 0));
      return { emblem: "red-heart", value, fields };
    }
    case "pn-counter": {
      const { up, down } = payload as PNCounter;
      const fields = [
        ...Object.entries(up).map(([id, count]) => [`${id} baked`, id, count] as const),
        ...counters.map((id) => [`${id} sold`, id, down[id] ?? 0] as const),
      ].map(([label, id, count]) => ({
        label,
        text: String(count),
        epoch: valueColor(id.slice(1)),
        ...(count === 0 && ({ state: "open" } as const)),
      }));
      const isNegative = value.startsWith("−");
      return { value: `${value} left`, fields, ...(isNegative && { severity: "bad" }) };
    }
    case "lww-register": {
      const register = payload as LWWRegister;
      if (register === null) return { value: "empty" };
      const [{ counter, by }, epoch] = [register.stamp, valueColor(value)];
      const tokens = [{ text: `(${counter}, ${by})`, epoch }];
      return { emblem: EMBLEMS.get(value) ?? "party-popper", value, epoch, tokens };
    }
    case "or-set": {
      const tokens = (payload as ORSet).flatMap(({ element, tags, removed }) => [
        ...removed.map((tag) => ({
          emblem: "cross-mark",
          text: `${element} ${formatTag(tag)}`,
          state: "gone" as const,
        })),
        ...tags.map((tag) => ({
          emblem: EMBLEMS.get(element) ?? "shopping-cart",
          text: `${element} ${formatTag(tag)}`,
          epoch: valueColor(element),
        })),
      ]);
      return { tokens, tokensPerLine: 1 };
    }
    case "rga": {
      const tokens = (payload as RGA).map(({ text, id, deleted }) => ({
        text,
        epoch: valueColor(id.by.slice(1)),
        ...(deleted && ({ state: "gone" } as const)),
      }));
      return { value, tokens };
    }
  }
}

/** Describes the letters of `copy` that `other` lacks, as in `h (n2:4) follows c (n1:1)`. */
function newLetters(copy: RGA, other: RGA): readonly string[] {
  return copy.flatMap(({ text, id }, i) =>
    i === 0 || other.some((letter) => formatTag(letter.id) === formatTag(id))
      ? []
      : [`${text} (${formatTag(id)}) follows ${copy[i - 1]!.text} (${formatTag(copy[i - 1]!.id)})`],
  );
}

/** The two copies that went into a merge. */
interface Merge {
  readonly own: Payloads;
  readonly received: Payloads;
}

const payloadsAt = (world: World, id: NodeId) => contextOrDisk(world.node(id)).payloads ?? {};

/**
 * Creates the close-up of what `to` does with `from`'s copy. It shows their last merge that mattered, until either one
 * accepts another update. Before a merge, it shows their current copies without a result.
 */
function mergeOf(id: string, from: NodeId, to: NodeId) {
  return defineChecks<typeof logEvents, ReplicaMessage>().defineMetric<Merge | null>({
    id,
    start: () => null,
    on: { log: { updated: (last, _, { node }) => (node === from || node === to ? null : last) } },
    step(last, step, world) {
      const event = step.events.find(({ type }) => type === "deliver");
      if (event?.type !== "deliver" || event.node !== to || event.peer !== from) return last;
      const [message, own] = [event.data.message as ReplicaMessage, payloadsBefore(step)];
      if (message.type !== "State" || (last && own === payloadsAt(world, to))) return last;
      return { own, received: message.payloads };
    },
    read: () => [],
    figure(last, world) {
      const key = world.settings.parameters[OBJECT];
      if (key === undefined) return null;
      const schema = schemaOf(world.node(to));
      const own = last?.own ?? payloadsAt(world, to);
      const received = last?.received ?? payloadsAt(world, from);
      const merged = mergePayloads(schema, own, received);
      const copy = (payloads: Payloads): Card => ({
        tone: "follower",
        ...cardOf(schema, payloads, key, ["n1", "n2"]),
      });
      const result: Card = last
        ? { ...copy(merged), state: "current" }
        : { value: "?", state: "open" };
      const cards: Card[] = [
        { title: last ? `${to} before` : `${to}’s copy`, ...copy(own) },
        { title: `${from}’s copy`, ...copy(received), link: { sign: "vs." } },
        { title: `Merged at ${to}`, ...result, link: { sign: "to" } },
      ];
      const [mine, theirs] = [own, received].map((one) => payloadOf(schema, one, key) as RGA);
      const letters =
        schema[key] === "rga" ? [...newLetters(theirs!, mine!), ...newLetters(mine!, theirs!)] : [];
      return {
        type: "cards",
        ...(letters.length > 0 && { below: letters.slice(0, 2).join("; ") }),
        title: last ? RULES[schema[key]!] : "How will they merge?",
        rows: [{ cards }],
      };
    },
  });
}

const RULES = {
  "g-counter": "Keep the larger number in each entry",
  "pn-counter": "Keep every cake baked and every sale",
  "lww-register": "Keep the higher timestamp",
  "or-set": "Keep every tag, unless it has a tombstone",
  rga: "Keep every letter after the one it followed",
};

export const merges = [mergeOf("b-into-a", "n2", "n1"), mergeOf("a-into-c", "n1", "n3")];

/** Creates a close-up that merges the replicas' own likes in two ways. Each way is a pair of groups of replicas. */
function lawOf(id: string, title: string, ways: readonly (readonly (readonly NodeId[])[])[]) {
  return figureMetric(id, (world) => {
    const schema = schemaOf(world.node("n1"));
    const likesIn = (payloads: Payloads) => payloadOf(schema, payloads, "likes") as GCounter;
    const ownLikes = (node: NodeId): Payloads => ({
      likes: { [node]: likesIn(payloadsAt(world, node))[node] ?? 0 },
    });
    const merge = (copies: readonly Payloads[]) =>
      copies.reduce((a, b) => mergePayloads(schema, a, b));
    const entries = (payloads: Payloads): Card => {
      const tokens = ["n1", "n2", "n3"].flatMap((node) => {
        const count = likesIn(payloads)[node];
        return count ? [{ text: `${node}=${count}`, epoch: valueColor(node.slice(1)) }] : [];
      });
      return { tokens: tokens.length > 0 ? tokens : [{ text: "empty", state: "open" }] };
    };
    const rows = ways.map((groups) => {
      const copies = groups.map((group) => merge(group.map(ownLikes)));
      const cards = groups.map((group, i): Card => ({
        title: group.join(" with "),
        tone: "follower",
        ...entries(copies[i]!),
        ...(i > 0 && { link: { sign: "vs." } }),
      }));
      const result: Card = {
        title: `${valueOf(schema, merge(copies), "likes")} ♥`,
        severity: "good",
        ...entries(merge(copies)),
        link: { sign: "to" },
      };
      return { cards: [...cards, result] };
    });
    return { type: "cards", title, rows };
  });
}

export const laws = [
  lawOf("orders", "Two orders, one result", [
    [["n2"], ["n1"]],
    [["n1"], ["n2"]],
  ]),
];

/** Shows the first two messages that carry likes from n1 to n2, each with n2's count after it arrived. */
export const inbox = defineChecks<typeof logEvents, ReplicaMessage>().defineMetric<readonly Card[]>(
  {
    id: "inbox",
    start: () => [],
    step(cards, { events }, world) {
      const event = events.find(({ type }) => type === "deliver");
      if (cards.length === 2 || event?.type !== "deliver") return cards;
      const message = event.data.message as ReplicaMessage;
      if (event.node !== "n2" || event.peer !== "n1" || message.type === "Acknowledge")
        return cards;
      const schema = schemaOf(world.node("n2"));
      const likesIn = (payloads: Payloads) => valueOf(schema, payloads, "likes");
      const [likes, actual] = ["n2", "n1"].map((id) => likesIn(payloadsAt(world, id)));
      const card: Card = {
        emblem: "envelope",
        value: message.type === "State" ? `n1 = ${likesIn(message.payloads)}` : "add one",
        tone: "follower",
        severity: likes === actual ? "good" : "bad",
        stamp: `n2 shows ${likes} ♥`,
      };
      return [...cards, card];
    },
    read: () => [],
    figure(arrived) {
      const cards = ["The message", "Its duplicate"].map((title, i): Card => ({
        title,
        ...(arrived[i] ?? { value: "?", state: "open" }),
        ...(i > 0 && { link: { sign: "to", text: "then" } }),
      }));
      return { type: "cards", title: "What n2 receives from n1", rows: [{ cards }] };
    },
  },
);

/** The picture on an invitation, by its last word without a plural s. */
const ATTRACTIONS = new Map([
  ["cat", "cat-face"],
  ["chat", "speech-balloon"],
  ["chart", "bar-chart"],
]);

/** Shows the invitation as the first two replicas would print it. */
export const invitations = figureMetric("invitations", (world) => {
  const cards = ["n1", "n2"].map((id): Card => {
    const value = valueOf(schemaOf(world.node(id)), payloadsAt(world, id), "story");
    const emblem = ATTRACTIONS.get(value.replace(/s$/, "")) ?? "red-question-mark";
    return { title: `${id}’s invitation`, tone: "follower", emblem, value: `${value}!` };
  });
  return { type: "cards", title: "Come for the…", rows: [{ cards }] };
});

/** Sorts examples by whether two updates that are valid alone are always valid together. */
export const mergeable = figureMetric("mergeable", () => {
  const safe = { severity: "good", stamp: "just merge" } as const;
  const unsafe = { severity: "bad", stamp: "ask first" } as const;
  return {
    type: "cards",
    title: "Are both updates still valid together?",
    rows: [
      {
        cards: [
          { title: "Two likes", emblem: "red-heart", ...safe },
          { title: "Milk and tea", emblem: "shopping-cart", ...safe },
        ],
      },
      {
        cards: [
          { title: "One cake, two sales", emblem: "birthday-cake", ...unsafe },
          { title: "Same username", emblem: "identification-card", ...unsafe },
        ],
      },
    ],
  };
});
