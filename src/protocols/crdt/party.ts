/** The facts for the pictures of the party's boards, of a duplicate message, and of the paths to one state. */
import {
  defineChecks,
  figureMetric,
  formatValue,
  metricValue,
  numberOf,
  ruleOn,
  type ClientRequest,
  type GCounter,
  type Illustration,
  type LWWRegister,
  type Micros,
  type NodeId,
  type Operation,
  type ORSet,
  type PNCounter,
  type RGA,
  type World,
} from "#sdk";
import type { ReplicaMessage } from "./messages.ts";
import { answerOf, payloadOf, valueOf, type ObjectType, type Payloads } from "./objects.ts";
import { contextOrDisk, payloadsBefore, schemaOf } from "./selectors.ts";
import { OBJECT, OP_BASED, SPREAD, TOMBSTONES, type ReplicaContext } from "./state.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ReplicaMessage | ClientRequest>();

const PAIR = ["n1", "n2"];
const TRIO = [...PAIR, "n3"];
const MAX_SENDS = 16;
/** The most items in a copy, and letters in the mail, that the picture keeps. */
const MAX_ITEMS = 6;
const MAX_LETTERS = 16;

/** A counter's entry, a register's value, a set's tag, or a text's letter. `count` is the entry's or the tag's number. */
export interface Item {
  readonly text: string;
  readonly by: NodeId;
  readonly count: number;
  readonly isGone: boolean;
}

/** One copy of the selected object. */
export interface Copy {
  readonly type: ObjectType;
  readonly value: string;
  readonly items: readonly Item[];
  /** Whether to leave out a set's tags, which the lesson introduces after tombstones. */
  readonly hidesTags?: boolean;
}

function itemsOf(type: ObjectType, payload: unknown): readonly Item[] {
  const entries = (text: string, counter: GCounter) =>
    TRIO.flatMap((by) => (counter[by] ? [{ text, by, count: counter[by], isGone: false }] : []));
  const tagged = (text: string, tag: RGA[number]["id"], isGone: boolean): Item => ({
    text,
    by: tag.by,
    count: tag.counter,
    isGone,
  });
  switch (type) {
    case "g-counter":
      return entries("like", payload as GCounter);
    case "pn-counter":
      return [
        ...entries("baked", (payload as PNCounter).up),
        ...entries("sold", (payload as PNCounter).down),
      ];
    case "lww-register": {
      const register = payload as LWWRegister;
      return register ? [tagged(register.value, register.stamp, false)] : [];
    }
    case "or-set":
      return (payload as ORSet).flatMap(({ element, tags, removed }) => [
        ...removed.slice(-MAX_ITEMS).map((tag) => tagged(element, tag, true)),
        ...tags.slice(-MAX_ITEMS).map((tag) => tagged(element, tag, false)),
      ]);
    case "rga":
      return (payload as RGA)
        .slice(0, MAX_ITEMS)
        .map(({ text, id, deleted }) => tagged(text, id, deleted));
  }
}

const payloadsAt = (world: World, id: NodeId) => contextOrDisk(world.node(id)).payloads ?? {};

function copyOf(world: World, payloads: Payloads): Copy {
  const schema = schemaOf(world.node("n1"));
  const key = world.settings.parameters[OBJECT] ?? "likes";
  const type = schema[key]!;
  const items = itemsOf(type, payloadOf(schema, payloads, key)).slice(0, MAX_ITEMS);
  return { type, value: valueOf(schema, payloads, key).replace("-", "−"), items };
}

/** A state in the mail. Once it has arrived, it has the receiver's copy from before and after the merge. */
export interface Letter<Contents = Copy> {
  readonly id: number;
  readonly sent: Contents;
  readonly merge: readonly [before: Contents, after: Contents] | null;
}

export interface Replica {
  readonly id: NodeId;
  readonly client: NodeId;
  readonly copy: Copy;
  /** How many operations are waiting for their dependencies. */
  readonly held: number;
  /** The value that the client last added or assigned, if a replica that has seen that update no longer has it. */
  readonly lost: string | null;
  /** The client's likes, or the item that it last added, once every replica has them. */
  readonly kept: Item | null;
  /** An item that the replica has, even though its client's latest update tried to remove it. */
  readonly unwanted: string | null;
  /** Whether the client's latest finished request was a read. */
  readonly hasRead: boolean;
}

export interface Race {
  /** Each replica's first write, with the times at which it leaves for the other replica and arrives. */
  readonly writes: readonly (Item & { readonly sent: Micros; readonly arrives: Micros })[];
  /** The average delay between replicas. */
  readonly delay: Micros;
}

export interface Party {
  readonly replicas: readonly Replica[];
  readonly letters: readonly Letter[];
  /** When each of the latest operations was sent, and its timestamp if it writes a register. */
  readonly sends: readonly {
    readonly id: number;
    readonly time: Micros;
    readonly stamp: NonNullable<LWWRegister>["stamp"] | null;
  }[];
  /** The first two operations that reached the third replica, in order of arrival. */
  readonly arrivals: readonly number[];
  readonly isOpBased: boolean;
  readonly keepsTombstones: boolean;
  /** Whether the picture shows the second merge of an exchange, when the clients' answers are old news. */
  readonly isReturnTrip: boolean;
  readonly race: Race | null;
}

/** The party in the lab, where a copy shows a summary of its long history. */
export interface BusyParty {
  readonly replicas: readonly Omit<Replica, "lost" | "kept" | "unwanted" | "hasRead">[];
}

interface Mail {
  readonly writes: Race["writes"];
  readonly letters: readonly Letter<Payloads>[];
  readonly sends: Party["sends"];
  readonly arrivals: Party["arrivals"];
  /** Each client's latest acknowledged update. */
  readonly requests: Readonly<Record<NodeId, Operation>>;
  /** The item that each client's latest update tried to remove, if any. */
  readonly unwanted: Readonly<Record<NodeId, string | null>>;
  readonly hasRead: Readonly<Record<NodeId, boolean>>;
}

/** Returns whether a replica has seen all of another's updates. */
function hasSeen(id: NodeId, origin: NodeId, world: World): boolean {
  const seenAt = (one: NodeId) => contextOrDisk(world.node(one)).seen?.[origin] ?? 0;
  return seenAt(id) >= seenAt(origin);
}

/** Forgets the requests that a replica has seen and is now removing or overwriting on purpose, because they aren't lost. */
function withoutReplaced(mail: Mail, replica: NodeId, update: Operation, world: World): Mail {
  const kept = Object.entries(mail.requests).filter(([client, { key, value }]) => {
    const replaces = update.f === "assign" || (update.f === "remove" && value === update.value);
    return !(replaces && key === update.key && hasSeen(replica, client.replace("c", "n"), world));
  });
  return { ...mail, requests: Object.fromEntries(kept) };
}

function lostBy(
  request: Operation | undefined,
  home: NodeId,
  ids: readonly NodeId[],
  world: World,
) {
  if (request?.f !== "add" && request?.f !== "assign") return null;
  const holds = (id: NodeId) =>
    [answerOf(schemaOf(world.node(id)), payloadsAt(world, id), request.key!)]
      .flat()
      .includes(request.value);
  return ids.some((id) => hasSeen(id, home, world) && !holds(id))
    ? formatValue(request.value)
    : null;
}

function keptBy(
  request: Operation | undefined,
  home: NodeId,
  ids: readonly NodeId[],
  world: World,
): Item | null {
  if (request?.f !== "add" && request?.f !== "increment") return null;
  const text = request.f === "add" ? request.value : "like";
  const [first, ...others] = ids.map((id) =>
    copyOf(world, payloadsAt(world, id)).items.findLast(
      (item) => item.by === home && item.text === text,
    ),
  );
  const isEverywhere = [first, ...others].every(
    (item) => item && !item.isGone && item.count === first?.count,
  );
  return first && isEverywhere ? first : null;
}

const TITLES: Readonly<Record<ObjectType, string>> = {
  "g-counter": "The party’s likes",
  "pn-counter": "Cakes for sale",
  "lww-register": "The party’s title",
  "or-set": "The shopping cart",
  rga: "The invitation: “Come for the…”",
};

/** Returns the writes in flight between the first two replicas, unless their sender already has one in the race. */
function newWrites({ writes }: Mail, world: World): Race["writes"] {
  if (writes.length >= PAIR.length || world.settings.parameters[OBJECT] !== "title") return [];
  return [...world.packets.values()].flatMap(({ from, to, message, sent, arrives }) => {
    const [by, receiver] = [world.nodes[from]!.spec.id, world.nodes[to]!.spec.id];
    if ((message as ReplicaMessage).type !== "Downstream") return [];
    if (!PAIR.includes(by) || !PAIR.includes(receiver) || writes.some((one) => one.by === by))
      return [];
    const item = copyOf(world, payloadsAt(world, by)).items.find((one) => one.by === by);
    return item ? [{ ...item, sent, arrives }] : [];
  });
}

/** Creates the picture of these replicas. It opens the letters on the listed links, such as `n2>n1`. */
function partyOf(
  id: string,
  ids: readonly NodeId[],
  links: readonly string[],
  { hasRace = false, hidesTags = false, name = "crdt/party" } = {},
) {
  return defineMetric<Mail>({
    id,
    start: () => ({
      writes: [],
      letters: [],
      sends: [],
      arrivals: [],
      requests: {},
      unwanted: {},
      hasRead: {},
    }),
    on: {
      deliver: {
        ClientRequest: (mail, { operation }, { node }, world) => ({
          ...withoutReplaced(mail, node, operation, world),
          ...(operation.f === "add" && {
            unwanted: { ...mail.unwanted, [node.replace("n", "c")]: null },
          }),
        }),
      },
      return(mail, { node, data: { operation, outcome } }) {
        if (!ids.includes(node.replace("c", "n"))) return mail;
        const hasRead = { ...mail.hasRead, [node]: operation.f === "read" };
        if (operation.f === "read") return { ...mail, hasRead };
        const removed = operation.f === "remove" ? formatValue(operation.value) : null;
        return {
          ...mail,
          hasRead,
          unwanted: { ...mail.unwanted, [node]: removed },
          requests: outcome === "ok" ? { ...mail.requests, [node]: operation } : mail.requests,
        };
      },
    },
    step(mail, step, world) {
      const added = hasRace ? newWrites(mail, world) : [];
      if (added.length > 0) return { ...mail, writes: [...mail.writes, ...added] };
      let { letters, sends, arrivals } = mail;
      for (const event of step.events) {
        if (event.type !== "send" && event.type !== "deliver") continue;
        const message = event.data.message as ReplicaMessage;
        if (message.type === "Downstream" && event.type === "send") {
          const { stamp = null } = message.update.operation as Partial<NonNullable<LWWRegister>>;
          sends = [...sends, { id: event.message!, time: world.time, stamp }].slice(-MAX_SENDS);
        } else if (message.type === "Downstream" && event.node === "n3" && arrivals.length < 2)
          arrivals = [...arrivals, event.message!];
        if (message.type !== "State") continue;
        if (event.type === "send" && links.includes(`${event.node}>${event.peer}`))
          letters = [...letters, { id: event.message!, sent: message.payloads, merge: null }].slice(
            -MAX_LETTERS,
          );
        if (event.type === "deliver" && links.includes(`${event.peer}>${event.node}`)) {
          const merge = [payloadsBefore(step), payloadsAt(world, event.node!)] as const;
          letters = letters.map((one) => (one.id === event.message ? { ...one, merge } : one));
        }
      }
      return letters === mail.letters && sends === mail.sends && arrivals === mail.arrivals
        ? mail
        : { ...mail, letters, sends, arrivals };
    },
    read: () => [],
    figure(
      { writes, letters, sends, arrivals, requests, unwanted, hasRead },
      world,
    ): Illustration<Party> {
      const shown = (payloads: Payloads): Copy => ({ ...copyOf(world, payloads), hidesTags });
      const replicas = ids.map((home) => {
        const client = home.replace("n", "c");
        const { waiting = [] }: Partial<ReplicaContext> = contextOrDisk(world.node(home));
        const copy = shown(payloadsAt(world, home));
        return {
          id: home,
          client,
          copy,
          held: waiting.length,
          lost: lostBy(requests[client], home, ids, world),
          kept: keptBy(requests[client], home, ids, world),
          unwanted:
            copy.items.find(({ text, isGone }) => !isGone && text === unwanted[client])?.text ??
            null,
          hasRead: hasRead[client] ?? false,
        };
      });
      const opened = letters.map(({ sent, merge, ...letter }): Letter => ({
        ...letter,
        sent: shown(sent),
        merge: merge && [copyOf(world, merge[0]), copyOf(world, merge[1])],
      }));
      return {
        type: "illustration",
        name,
        title: TITLES[replicas[0]!.copy.type],
        facts: {
          replicas,
          letters: opened,
          sends,
          arrivals,
          isOpBased: world.settings.parameters[SPREAD] === OP_BASED,
          keepsTombstones: ruleOn(world.settings, TOMBSTONES),
          isReturnTrip: ids === PAIR && links.includes("n1>n2"),
          race: hasRace ? { writes, delay: numberOf(world.settings.parameters["delay"]) } : null,
        },
      };
    },
  });
}

/** Returns one tag for each element of a set: its last, or its last tombstone if it has been removed. */
function lastTags(set: ORSet): Item[] {
  return set.slice(0, MAX_ITEMS).flatMap(({ element, tags, removed }) => {
    const isGone = tags.length === 0;
    const tag = (isGone ? removed : tags).at(-1);
    return tag ? [{ text: element, by: tag.by, count: tag.counter, isGone }] : [];
  });
}

const busyParty = figureMetric("busy-party", (world): Illustration<BusyParty> | null => {
  if (world.settings.parameters["servers"] !== "3") return null;
  const replicas = TRIO.map((id) => {
    const { waiting = [], payloads = {} }: Partial<ReplicaContext> = contextOrDisk(world.node(id));
    const copy = copyOf(world, payloads);
    const set = payloads[world.settings.parameters[OBJECT]!] as ORSet | undefined;
    return {
      id,
      client: id.replace("n", "c"),
      copy: copy.type === "or-set" ? { ...copy, items: lastTags(set ?? []) } : copy,
      held: waiting.length,
    };
  });
  const { type } = replicas[0]!.copy;
  return {
    type: "illustration",
    name: "crdt/party",
    title: type === "or-set" ? `${TITLES[type]} (showing one tag per item)` : TITLES[type],
    facts: { replicas },
  };
});

/** The first two replicas' carts. */
export type Carts = readonly Copy[];

const graveyard = figureMetric("graveyard", (world): Illustration<Carts> => ({
  type: "illustration",
  name: "crdt/graveyard",
  title: "What does a cart have to store?",
  facts: PAIR.map((id) => copyOf(world, payloadsAt(world, id))),
}));

export interface Inbox {
  readonly sender: Copy;
  readonly receiver: Copy;
  /** What the first two messages from n1 to n2 said. */
  readonly arrived: readonly string[];
}

const inbox = defineMetric<readonly string[]>({
  id: "inbox",
  start: () => [],
  step(arrived, { events }, world) {
    const event = events.find(({ type }) => type === "deliver");
    if (arrived.length === 2 || event?.type !== "deliver") return arrived;
    const message = event.data.message as ReplicaMessage;
    if (event.node !== "n2" || event.peer !== "n1" || message.type === "Acknowledge")
      return arrived;
    return [
      ...arrived,
      message.type === "State" ? `n1 = ${copyOf(world, message.payloads).value}` : "add one",
    ];
  },
  read(_, world) {
    const { type, value } = copyOf(world, payloadsAt(world, "n2"));
    if (type !== "g-counter") return [];
    return [metricValue("likes-at-b", "likes at replica B", Number(value), { kind: "current" })];
  },
  figure: (arrived, world): Illustration<Inbox> => ({
    type: "illustration",
    name: "crdt/inbox",
    title: "What n2 receives from n1",
    facts: {
      sender: copyOf(world, payloadsAt(world, "n1")),
      receiver: copyOf(world, payloadsAt(world, "n2")),
      arrived,
    },
  }),
});

/** The first states that each replica's likes went through, as n1's entry and n2's entry. */
export type Paths = Readonly<Record<NodeId, readonly (readonly [number, number])[]>>;

const paths = defineMetric<Paths>({
  id: "paths",
  start: () => Object.fromEntries(TRIO.map((id) => [id, [[0, 0]]])),
  step(all, { node }, world) {
    const id = node?.spec.id ?? "";
    const path = all[id];
    if (!path || path.length === MAX_ITEMS) return all;
    const { n1 = 0, n2 = 0 } = (payloadsAt(world, id)["likes"] ?? {}) as GCounter;
    const [x, y] = path.at(-1)!;
    return x === n1 && y === n2 ? all : { ...all, [id]: [...path, [n1, n2]] };
  },
  read: () => [],
  figure: (facts): Illustration<Paths> => ({
    type: "illustration",
    name: "crdt/paths",
    title: "The path that each copy took",
    facts,
  }),
});

const mergeable = figureMetric("mergeable", (): Illustration<object> => ({
  type: "illustration",
  name: "crdt/mergeable",
  title: "Are both updates still valid together?",
  facts: {},
}));

/** These pictures don't depend on the run. */
const examples = (
  [
    { id: "hand-merge", name: "crdt/hand-merge", title: "What does n1 have after the merge?" },
    { id: "laws", name: "crdt/laws", title: "The three laws of a merge" },
    { id: "spelling", name: "crdt/spelling", title: "The invitation: “Come for the…”" },
    { id: "grouping", name: "crdt/grouping", title: "Two ways to group the merges" },
    { id: "merging", name: "crdt/merging", title: "Same copies, different answer?" },
    { id: "positions", name: "crdt/positions", title: "What if edits used positions?" },
  ] as const
).map(({ id, ...picture }) =>
  figureMetric(id, (): Illustration<object> => ({ type: "illustration", ...picture, facts: {} })),
);

/** Two ways to get a removal wrong. */
export interface Removal {
  readonly hasTombstone: boolean;
}

const removals = [
  { id: "zombie", title: "What if a remove just erased the item?", hasTombstone: false },
  { id: "two-phase", title: "What if c2 adds milk again?", hasTombstone: true },
].map(({ id, title, ...facts }) =>
  figureMetric(id, (): Illustration<Removal> => ({
    type: "illustration",
    name: "crdt/zombie",
    title,
    facts,
  })),
);

export const illustrations = [
  ...examples,
  ...removals,
  partyOf("untagged", PAIR, ["n2>n1"], { hidesTags: true }),
  partyOf("untagged-a-into-b", PAIR, ["n1>n2"], { hidesTags: true }),
  partyOf("untagged-trio", TRIO, [], { hidesTags: true }),
  partyOf("party", PAIR, ["n2>n1"]),
  partyOf("race", PAIR, [], { hasRace: true }),
  partyOf("a-into-b", PAIR, ["n1>n2"]),
  partyOf("relay", TRIO, ["n1>n2", "n2>n3"]),
  partyOf("a-into-c", TRIO, ["n1>n3"], { name: "crdt/repeat" }),
  partyOf("trio", TRIO, ["n2>n1", "n3>n1"]),
  partyOf("typing", PAIR, ["n2>n1", "n1>n2"], { name: "crdt/typing" }),
  busyParty,
  graveyard,
  inbox,
  paths,
  mergeable,
];
