/** How replicas and what goes between them show: each replica shows the selected object, with each part in the color of the replica that made it. */
import {
  clientRenderer,
  clientStyle,
  formatVector,
  inMemory,
  createLegend,
  visibleCharacters,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  type Badge,
  type Cell,
  type GCounter,
  type LWWRegister,
  type MessageStyles,
  type NodeId,
  type NodeRenderer,
  type ORSet,
  type PNCounter,
  type RGA,
  type StateStyle,
  type Tag,
} from "#sdk";
import { help, logEvents, rowHelp } from "./text.ts";
import { nameOf, type ReplicaMessage } from "./messages.ts";
import { payloadOf, valueOf, type Payloads, type Schema } from "./objects.ts";
import { behind, isOpBased, OBJECT, type ReplicaContext, type ReplicaDisk } from "./state.ts";
import { REPLICA } from "./selectors.ts";

/** What a replica needs no words for, and one that is down cannot tell. */
export interface ViewConfig {
  /** The objects. */
  readonly schema: Schema;
  /** The replicas, in the order of their colours. */
  readonly replicas: readonly NodeId[];
}

const settled: StateStyle = {
  role: "settled",
  tone: "follower",
  shape: "circle",
  legend: "replica that knows everybody to have what it has",
};
const spreading: StateStyle = {
  role: "spreading",
  tone: "candidate",
  shape: "dashed",
  legend: "replica with news for somebody",
};

const stateStyles = {
  stateBased: settled,
  opBased: settled,
  "stateBased.spreading": { ...spreading, ring: "gossip" },
  "opBased.spreading": { ...spreading, ring: "resend" },
};

const messagesOf = (schema: Schema): MessageStyles<ReplicaMessage> => ({
  State: {
    glyph: "square",
    tone: "leader",
    label: ({ payloads }) => contentsOf(schema, payloads),
    legend: "State: all that a replica holds",
    varies: ({ seen, payloads }) => ({
      fields: [
        { name: "seen", value: formatVector(seen) },
        ...Object.keys(payloads).map((name) => ({
          name,
          value: formatPayload(schema, payloads, name),
        })),
      ],
    }),
  },
  Downstream: {
    glyph: "triangle",
    tone: "candidate",
    label: ({ update }) => `${nameOf(update)}: ${update.asked}`,
    legend: "Downstream: one operation",
    varies: ({ update }) => ({
      fields: [
        { name: "update", value: nameOf(update) },
        { name: update.key, value: JSON.stringify(update.operation) },
        { name: "causes", value: formatVector(update.saw) },
      ],
    }),
  },
  Acknowledge: {
    glyph: "circle",
    tone: "follower",
    label: ({ seen }) => `has ${formatVector(seen)}`,
    legend: "Acknowledge",
    varies: ({ seen }) => ({ fields: [{ name: "seen", value: formatVector(seen) }] }),
  },
});

export const crdtLegend = createLegend([stateStyles, { clientLook: clientStyle }], messagesOf({}));

/** The presenters of all that takes part. */
export function crdtRenderers(cast: ViewConfig): Readonly<Record<string, NodeRenderer>> {
  const { schema } = cast;
  const message = createMessageRenderer(messagesOf(schema));
  const replica = createRenderer<ReplicaContext, ReplicaDisk>({
    body: "database",
    stateStyles,
    logEvents,
    help,
    message,
    view(context) {
      const { payloads, parameters, known, waiting, peers } = context;
      const chosen = parameters[OBJECT];
      const caption =
        missing(context) ??
        (chosen === undefined ? null : textOfValue(schema, payloads, chosen)) ??
        newsFor(context);
      return {
        badge: badgeOf(context),
        ...(caption === null ? {} : { caption }),
        cells: chosen === undefined ? cellsOfAll(cast, context) : cellsOf(cast, payloads, chosen),
        fields: [
          ...fieldsOf(schema, context),
          ...inMemory({
            "known of others": peers
              .map((peer) => `${peer}: ${formatVector(known[peer] ?? {})}`)
              .join("; "),
            waiting: waiting.map(nameOf).join(" ") || "none",
          }),
        ],
      };
    },
    down: (disk) => ({
      badge: badgeOf(disk),
      cells: cellsOfAll(cast, disk),
      fields: fieldsOf(schema, disk),
    }),
  });
  return { [REPLICA]: replica, client: clientRenderer(message) };
}

/** How many updates it has seen. */
function badgeOf({ seen = {} }: Partial<ReplicaDisk>): Badge {
  const count = Object.values(seen).reduce((sum, value) => sum + value, 0);
  return { text: String(count), title: plural(count, "{n} update seen", "{n} updates seen") };
}

/** How many updates wait here. */
function missing({ waiting }: ReplicaContext): string | null {
  return waiting.length === 0
    ? null
    : plural(waiting.length, "{n} waits for its causes", "{n} wait for their causes");
}

/** The replicas that are not known to have it all. */
function newsFor(context: ReplicaContext): string | null {
  const { peers, known, outbox, id } = context;
  const who = isOpBased(context)
    ? peers.filter((peer) => outbox.some(({ number }) => number > (known[peer]?.[id] ?? 0)))
    : behind(context);
  return who.length === 0 ? null : `news for ${who.join(", ")}`;
}

/** An object’s value as a line, where its cells do not say it by themselves. */
function textOfValue(schema: Schema, payloads: Payloads, key: string): string | null {
  const value = valueOf(schema, payloads, key);
  switch (schema[key]!) {
    case "rga":
      return value === "" ? "no text yet" : `“${value}”`;
    case "g-counter":
    case "pn-counter":
      return `${key} = ${value.replace("-", "−")}`;
    case "or-set":
    case "lww-register":
      return value === "" ? `${key}: nothing in it` : null;
  }
}

/** The contents of one object, each part in the colour of the replica from which it comes. */
function cellsOf({ schema, replicas }: ViewConfig, payloads: Payloads, key: string): Cell[] {
  const payload = payloadOf(schema, payloads, key);
  const cell = (text: string, column: string, by: string, title: string): Cell => {
    const index = replicas.indexOf(by);
    return { text, column, settled: true, title, ...(index < 0 ? {} : { epoch: index + 1 }) };
  };
  switch (schema[key]!) {
    case "g-counter":
      return Object.entries(payload as GCounter).map(([id, count]) =>
        cell(`${id}=${count}`, id, id, `${id} has counted ${count}`),
      );
    case "pn-counter": {
      const { up, down } = payload as PNCounter;
      const ids = [...new Set([...Object.keys(up), ...Object.keys(down)])].toSorted();
      return ids.map((id) => {
        const title = `${id} has counted ${up[id] ?? 0} up and ${down[id] ?? 0} down`;
        return cell(`${id} ${countedBy({ up, down }, id)}`, id, id, title);
      });
    }
    case "lww-register": {
      const register = payload as LWWRegister;
      if (register === null) return [];
      const { value, stamp } = register;
      return [cell(`${key}=${value}`, key, stamp.by, `${value}, stamp ${formatTag(stamp)}`)];
    }
    case "or-set":
      return (payload as ORSet)
        .filter(({ tags }) => tags.length > 0)
        .map(({ element, tags }) => {
          const named = tags.map(formatTag).join(", ");
          return cell(element, element, tags[0]!.by, `${element}, tags ${named}`);
        });
    case "rga":
      return visibleCharacters(payload as RGA).map(({ text, id }, i) =>
        cell(text, String(i + 1), id.by, `${text}, letter ${formatTag(id)}`),
      );
  }
}

/** All objects: where one alone holds anything its contents, else a value for each that does. */
function cellsOfAll(cast: ViewConfig, { payloads = {} }: Partial<ReplicaDisk>): Cell[] {
  const { schema } = cast;
  const keys = Object.keys(schema).filter((key) => Object.hasOwn(payloads, key));
  if (keys.length === 1) return cellsOf(cast, payloads, keys[0]!);
  return keys.map((key) => {
    const value = valueOf(schema, payloads, key);
    const shown = value === "" ? "∅" : value;
    const title = `${key} (${schema[key]!}): ${shown}`;
    return { text: `${key}=${shown}`, column: key, settled: true, title };
  });
}

/** What a replica has counted: `+2−1`, and only what it has. */
export function countedBy({ up, down }: PNCounter, id: NodeId): string {
  const [plus, minus] = [up[id] ?? 0, down[id] ?? 0];
  return `${plus > 0 ? `+${plus}` : ""}${minus > 0 ? `−${minus}` : ""}` || "0";
}

/** What a copy on its way says of the only object that it holds; of several it would be too long. */
function contentsOf(schema: Schema, payloads: Payloads): string {
  const [key, ...more] = Object.keys(payloads);
  if (key === undefined || more.length > 0 || !Object.hasOwn(schema, key)) return "all I hold";
  const payload = payloadOf(schema, payloads, key);
  switch (schema[key]!) {
    case "g-counter":
    case "pn-counter":
      return cellsOf({ schema, replicas: [] }, payloads, key)
        .map(({ text }) => text)
        .join(", ");
    case "lww-register": {
      const { value, stamp } = payload as NonNullable<LWWRegister>;
      return `${value} (${stamp.counter}, ${stamp.by})`;
    }
    case "or-set":
      return formatPayload(schema, payloads, key).replaceAll(" · ", ", ");
    case "rga":
      return valueOf(schema, payloads, key);
  }
}

/** `n1.3`; of a tag that does not say whose it is, the number alone. */
export function formatTag({ counter, by }: Tag): string {
  return by === "" ? String(counter) : `${by}.${counter}`;
}

/** All that an object’s payload holds, tombstones (†) too. */
function formatPayload(schema: Schema, payloads: Payloads, key: string): string {
  const payload = payloadOf(schema, payloads, key);
  switch (schema[key]!) {
    case "g-counter":
      return formatVector(payload as GCounter);
    case "pn-counter": {
      const { up, down } = payload as PNCounter;
      return `+ ${formatVector(up)} − ${formatVector(down)}`;
    }
    case "lww-register": {
      const register = payload as LWWRegister;
      return register === null ? "nothing" : `${register.value} ${formatTag(register.stamp)}`;
    }
    case "or-set":
      return (payload as ORSet)
        .map(({ element, tags, removed }) =>
          [element, ...tags.map(formatTag), ...removed.map((tag) => `†${formatTag(tag)}`)].join(
            " ",
          ),
        )
        .join(" · ");
    case "rga":
      return (payload as RGA)
        .map(({ text, id, deleted }) => `${deleted ? "†" : ""}${text} ${formatTag(id)}`)
        .join(" · ");
  }
}

function fieldsOf(schema: Schema, { seen = {}, outbox = [], payloads = {} }: Partial<ReplicaDisk>) {
  return onDisk(
    { seen: formatVector(seen), "not acknowledged": outbox.map(nameOf).join(" ") || "none" },
    ...Object.keys(payloads).map(
      (key) => [key, formatPayload(schema, payloads, key), rowHelp.key] as const,
    ),
  );
}
