/** How replicas and their messages look. A replica shows the selected object's state, with its value below. */
import {
  clientRenderer,
  clientStyle,
  formatValue,
  formatVector,
  inMemory,
  createLegend,
  visibleCharacters,
  createMessageRenderer,
  onDisk,
  plural,
  createRenderer,
  orSetElements,
  type Cell,
  type ClientRequest,
  type GCounter,
  type LWWRegister,
  type MessageStyles,
  type NodeId,
  type NodeRenderer,
  type NodeView,
  type Operation,
  type ORSet,
  type PNCounter,
  type RGA,
  type StateStyle,
  type StoredRow,
  type Tag,
} from "#sdk";
import { help, logEvents, rowHelp } from "./text.ts";
import { nameOf, type ReplicaMessage } from "./messages.ts";
import { payloadOf, valueOf, type Payloads, type Schema } from "./objects.ts";
import { NOTHING_TO_REMOVE, OBJECT, type ReplicaContext, type ReplicaDisk } from "./state.ts";
import { REPLICA } from "./selectors.ts";

/** What the renderers need to know about the scenario, even while a replica is down. */
export interface ViewConfig {
  /** The objects. */
  readonly schema: Schema;
  /** The replicas, in the order of their colors. */
  readonly replicas: readonly NodeId[];
}

const settled: StateStyle = {
  role: "in sync",
  tone: "follower",
  shape: "circle",
  legend: "replica",
};
const spreading: StateStyle = {
  role: "replicating",
  tone: "follower",
  shape: "circle",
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
    tone: "follower",
    label: ({ payloads }) => contentsOf(schema, payloads),
    legend: "State: a replica’s whole state",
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
    label({ update }) {
      if (update.asked === "increment likes") return "add one";
      // An update's name would look like one of the cart's tags.
      if (update.key === "cart") return update.asked.replace(" cart", "");
      return `${nameOf(update)}: ${update.asked}`;
    },
    legend: "Downstream: one operation",
    varies: ({ update }) => ({
      fields: [
        { name: "update", value: nameOf(update) },
        { name: update.key, value: JSON.stringify(update.operation) },
        { name: "dependencies", value: formatVector(update.saw) },
      ],
    }),
  },
  Acknowledge: {
    glyph: "circle",
    tone: "follower",
    label: "ack",
    legend: "Acknowledge",
    varies: ({ seen }) => ({ fields: [{ name: "seen", value: formatVector(seen) }] }),
  },
});

export const crdtLegend = createLegend([stateStyles, { client: clientStyle }], messagesOf({}));

/** Creates the renderers for replicas and clients. */
export function crdtRenderers(config: ViewConfig): Readonly<Record<string, NodeRenderer>> {
  const { schema } = config;
  const styled = createMessageRenderer(messagesOf(schema));
  const message: NodeRenderer["message"] = (sent, isBrief) => {
    const label = sent.type === "ClientRequest" && requestOf((sent as ClientRequest).operation);
    return { ...styled(sent, isBrief), ...(label && { label }) };
  };
  const replica = createRenderer<ReplicaContext, ReplicaDisk>({
    body: "database",
    room: { rows: ROWS, photos: 2, status: 0 },
    stateStyles,
    logEvents,
    help,
    message,
    view(context) {
      const { payloads, parameters, known, waiting, peers } = context;
      const chosen = parameters[OBJECT];
      const held = plural(waiting.length, "holding {n} update", "holding {n} updates");
      return {
        ...(chosen !== undefined && statusOf(schema, payloads, chosen)),
        ...(waiting.length > 0 && { caption: held, severity: "warning" }),
        rows: fit([
          ...(waiting.length > 0
            ? [{ value: "held", text: `${waiting.length} held`, pending: true }]
            : []),
          ...(chosen === undefined
            ? rowsOfAll(schema, payloads)
            : rowsOf(schema, payloads, chosen)),
        ]),
        photos: chosen === undefined ? [] : photosOf(schema, payloads, chosen),
        cells:
          chosen === undefined ? cellsOfAll(config, context) : cellsOf(config, payloads, chosen),
        fields: [
          ...fieldsOf(schema, context),
          ...inMemory({
            "peer vectors": peers
              .map((peer) => `${peer}: ${formatVector(known[peer] ?? {})}`)
              .join("; "),
            waiting: waiting.map(nameOf).join(" ") || "none",
          }),
        ],
      };
    },
    down: (disk) => ({
      rows: fit(rowsOfAll(schema, disk.payloads ?? {})),
      cells: cellsOfAll(config, disk),
      fields: fieldsOf(schema, disk),
    }),
  });
  return {
    [REPLICA]: replica,
    client: { ...clientRenderer(message, ask), answer, request: requestOf },
  };
}

/** Words a request in the story's terms, or returns undefined if its usual label is clear. */
function requestOf({ f, key, value }: Operation): string | undefined {
  if (f === "read" && key === "story") return "read";
  const text = formatValue(value);
  const texts: Readonly<Record<string, string>> = {
    increment: key === "stock" ? "bake a cake" : "like",
    decrement: "sell a cake",
    add: `add ${text}`,
    remove: `remove ${text}`,
    insert: `type ${text.replace(/@\d+$/, "")}`,
  };
  return texts[f];
}

/** Words a request while the client waits. */
function ask(operation: Operation): string | undefined {
  if (operation.f === "assign") return `Saving ${formatValue(operation.value)}…`;
  const request = requestOf(operation);
  return request && `${request}…`;
}

/** Words a result briefly enough for a phone. Removing something that isn't there is a valid answer, not a failure. */
const answer: NonNullable<NodeRenderer["answer"]> = (result) => {
  const { operation, outcome, data } = result;
  const { f, key = "" } = operation;
  if (data?.["reason"] === NOTHING_TO_REMOVE)
    return {
      service: "served",
      text: f === "remove" ? `No ${formatValue(operation.value)} to remove` : `Nothing to ${f}`,
      note: undefined,
    };
  if (outcome !== "ok") return {};
  if (f === "read" && key === "story")
    return { text: `I see “${formatValue(result.value)}”`, note: undefined };
  if (f === "read" && key === "title" && result.value)
    return { text: `${formatValue(result.value)} it is!`, note: undefined };
  const value = formatValue(operation.value);
  const texts: Readonly<Record<string, string>> = {
    read: `Our ${key}: ${Array.isArray(result.value) ? result.value.map(formatValue).join(", ") || "empty" : formatValue(result.value)}`,
    increment: key === "stock" ? "Baked a cake" : "I like it! ♥",
    decrement: "Sold a $40 cake",
    assign: `Saved ${value}`,
    add: `Added ${value}`,
    remove: `Removed ${value}`,
    insert: `Typed ${value.replace(/@\d+$/, "")}`,
    delete: "Deleted a letter",
  };
  const text = texts[f];
  return text === undefined ? {} : { text, note: undefined };
};

/** A replica has room for this many rows. */
const ROWS = 3;

/** Replaces the rows that don't fit with a count. */
function fit(rows: readonly StoredRow[]): readonly StoredRow[] {
  if (rows.length <= ROWS) return rows;
  const more = { value: "more", text: `+${rows.length - ROWS + 1} more`, pending: true };
  return [...rows.slice(0, ROWS - 1), more];
}

/** Returns a set's rows: one per tag, including tombstones, or one per element if the tags don't fit. */
function setRows(set: ORSet): readonly StoredRow[] {
  const byTag = set.flatMap(({ element: value, tags, removed }): StoredRow[] => [
    ...removed.map((tag) => ({
      value,
      text: `✕ ${value} ${formatTag(tag)}`,
      pending: true,
      title: "A tombstone: this tag was removed.",
    })),
    ...tags.map((tag) => ({ value, text: `${value} ${formatTag(tag)}` })),
  ]);
  return byTag.length <= ROWS ? byTag : orSetElements(set).map((value) => ({ value }));
}

/** Returns the rows that show an object's state inside a replica. */
function rowsOf(schema: Schema, payloads: Payloads, key: string): readonly StoredRow[] {
  const payload = payloadOf(schema, payloads, key);
  switch (schema[key]!) {
    // An entry's color comes from its replica's number, which is the same in every copy.
    case "g-counter":
      return Object.entries(payload as GCounter).map(([id, count]) => ({
        value: id.slice(1),
        text: `${id} = ${count} ♥`,
      }));
    case "pn-counter": {
      const { up, down } = payload as PNCounter;
      return Object.entries({ baked: up, sold: down }).flatMap(([verb, counts]) =>
        Object.entries(counts).map(([id, count]) => ({
          value: id.slice(1),
          text: `${id} ${verb} ${count}`,
        })),
      );
    }
    case "or-set":
      return setRows(payload as ORSet);
    case "lww-register": {
      const register = payload as LWWRegister;
      if (register === null) return [];
      const { value, stamp } = register;
      return [{ value, text: `${value} (${stamp.counter}, ${stamp.by})` }];
    }
    case "rga": {
      const value = valueOf(schema, payloads, key);
      return value === "" ? [] : [{ value }];
    }
  }
}

/** Returns the rows for when no object is selected. A lone object is shown in full. */
function rowsOfAll(schema: Schema, payloads: Payloads): readonly StoredRow[] {
  const keys = Object.keys(payloads);
  if (keys.length === 1) return rowsOf(schema, payloads, keys[0]!);
  return keys.map((key) => ({ key, value: valueOf(schema, payloads, key) || "empty" }));
}

/** The values that have a picture of their own. */
const SUBJECTS = new Map<string, NonNullable<NodeView["photos"]>[number]["subject"]>([
  ["milk", "milk"],
  ["tea", "tea"],
  ["egg", "eggs"],
  ["Disco", "drum"],
  ["Picnic", "beach"],
]);

/** Returns pictures of what a read of an object would return. */
function photosOf(
  schema: Schema,
  payloads: Payloads,
  key: string,
): NonNullable<NodeView["photos"]> {
  const value = valueOf(schema, payloads, key);
  switch (schema[key]!) {
    case "g-counter":
      return [
        { value: key, label: plural(Number(value), "{n} like", "{n} likes"), subject: "heart" },
      ];
    case "pn-counter":
      return [
        {
          value: key,
          label: `${value.replace("-", "−")} left`,
          subject: "cake",
          pending: Number(value) <= 0,
        },
      ];
    case "or-set":
      return orSetElements(payloadOf(schema, payloads, key) as ORSet).map((item) => ({
        value: item,
        label: item,
        subject: SUBJECTS.get(item) ?? "fruit",
      }));
    case "lww-register":
      return value === "" ? [] : [{ value, label: value, subject: SUBJECTS.get(value) ?? "hall" }];
    case "rga":
      return value === "" ? [] : [{ value, label: value, subject: "page" }];
  }
}

/** Returns the status line for an object, which says what a read would return. */
function statusOf(
  schema: Schema,
  payloads: Payloads,
  key: string,
): Pick<NodeView, "caption" | "severity"> {
  const value = valueOf(schema, payloads, key);
  if (value === "") return { caption: `${key}: empty` };
  switch (schema[key]!) {
    case "rga":
      return { caption: `“${value}”` };
    case "g-counter":
    case "pn-counter":
      return {
        caption: `${key} = ${value.replace("-", "−")}`,
        severity: Number(value) < 0 ? "bad" : "plain",
      };
    case "or-set":
      return { caption: `${key}: ${value.replaceAll(" ", ", ")}` };
    case "lww-register": {
      const { stamp } = payloadOf(schema, payloads, key) as NonNullable<LWWRegister>;
      return { caption: `timestamp (${stamp.counter}, ${stamp.by})` };
    }
  }
}

/** Returns an object's cells, each in the color of the replica that created it. */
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
      return [cell(`${key}=${value}`, key, stamp.by, `${value}, timestamp ${formatTag(stamp)}`)];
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

/** Returns one cell for each nonempty object, or the contents of the only one. */
function cellsOfAll(config: ViewConfig, { payloads = {} }: Partial<ReplicaDisk>): Cell[] {
  const { schema } = config;
  const keys = Object.keys(schema).filter((key) => Object.hasOwn(payloads, key));
  if (keys.length === 1) return cellsOf(config, payloads, keys[0]!);
  return keys.map((key) => {
    const value = valueOf(schema, payloads, key);
    const shown = value === "" ? "∅" : value;
    const title = `${key} (${schema[key]!}): ${shown}`;
    return { text: `${key}=${shown}`, column: key, settled: true, title };
  });
}

/** Formats one replica's entry of a PN-counter, as in `+2−1`. */
export function countedBy({ up, down }: PNCounter, id: NodeId): string {
  const [plus, minus] = [up[id] ?? 0, down[id] ?? 0];
  return `${plus > 0 ? `+${plus}` : ""}${minus > 0 ? `−${minus}` : ""}` || "0";
}

/** Returns the label of a `State` message. It lists the contents only if there is a single object. */
function contentsOf(schema: Schema, payloads: Payloads): string {
  const [key, ...more] = Object.keys(payloads);
  if (key === undefined || more.length > 0 || !Object.hasOwn(schema, key)) return "full state";
  const payload = payloadOf(schema, payloads, key);
  switch (schema[key]!) {
    case "pn-counter":
      return rowsOf(schema, payloads, key)
        .map(({ text }) => text)
        .join(", ");
    case "g-counter":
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

/** Formats a tag, as in `n1:3`. A tag without a replica is just its number. */
export function formatTag({ counter, by }: Tag): string {
  return by === "" ? String(counter) : `${by}:${counter}`;
}

/** Formats an object's full state, marking tombstones with ✕. */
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
          [element, ...tags.map(formatTag), ...removed.map((tag) => `✕${formatTag(tag)}`)].join(
            " ",
          ),
        )
        .join(" · ");
    case "rga":
      return (payload as RGA)
        .map(({ text, id, deleted }) => `${deleted ? "✕" : ""}${text} ${formatTag(id)}`)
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
