/** How a protocol shows, from tables: its modes, its messages, the rows of the inspector. Presenter and legend follow from them. */
import type { Disk, Message } from "../kernel/behavior.ts";
import { describeOperation, printValue } from "../kernel/operation.ts";
import type {
  Field,
  Glyph,
  LegendEntry,
  MessageView,
  NodeView,
  Presenter,
  Tone,
} from "../sdk/view/view.ts";
import type { ClientReply, ClientRequest } from "./client.ts";
import { modeOf, type Snapshot } from "./machine.ts";
import { narrator, type Notes } from "./notes.ts";

/** How a node looks in one mode. `means`: its line in the legend; none where another line says it. */
export type ModeLook = Pick<NodeView, "role" | "tone" | "shape" | "ring" | "crown"> & {
  readonly means?: string;
};

/** How one kind of message looks. */
export interface MessageLook<M> {
  readonly glyph: Glyph;
  readonly tone: Tone;
  readonly label: string | ((message: M) => string);
  readonly means?: string;
  /** What one message of the kind shows otherwise than another. */
  readonly varies?: (message: M) => Partial<MessageView>;
}

type ClientMessage = ClientRequest | ClientReply;

/**
 * A look for each kind of message that a protocol sends, by its name. What clients ask and are answered shows alike everywhere and
 * needs none.
 */
export type MessageLooks<M extends Message> = {
  readonly [T in Exclude<M, ClientMessage>["type"]]: MessageLook<Extract<M, { readonly type: T }>>;
};

/** What a row of the inspector tells; null: nothing now, and the row is left out. */
type Value = string | number | boolean | null;

/** A row by itself: its name, its value, and what it is for where that is not always the same. */
export type Row = readonly [name: string, value: Value, help?: string];

/** Rows by their names. What they are for stands in `NodeLook.help`. */
export type Rows = Readonly<Record<string, Value>>;

/** Rows about what survives a crash. */
export const onDisk = (...rows: readonly (Row | Rows)[]): Field[] => fieldsOf(rows, true);

/** Rows about what a crash takes away. */
export const inMemory = (...rows: readonly (Row | Rows)[]): Field[] => fieldsOf(rows, false);

function fieldsOf(rows: readonly (Row | Rows)[], durable: boolean): Field[] {
  const each = rows.flatMap((row): readonly Row[] => (isRow(row) ? [row] : Object.entries(row)));
  return each
    .filter(([, value]) => value !== null)
    .map(([name, value, help]) => ({
      name,
      value: String(value),
      durable,
      ...(help === undefined ? {} : { help }),
    }));
}

function isRow(row: Row | Rows): row is Row {
  return Array.isArray(row);
}

/** A message's own fields, for a closer look. */
export function messageFields(message: Message): MessageView["fields"] {
  return Object.entries(message)
    .filter(([name]) => name !== "type")
    .map(([name, value]) => ({
      name,
      value: typeof value === "object" ? JSON.stringify(value) : String(value),
    }));
}

/** What clients ask, and what they are answered. */
function viewClientMessage(message: ClientRequest | ClientReply): MessageView {
  const fields = messageFields(message);
  if (message.type === "ClientRequest")
    return {
      glyph: "diamond",
      tone: "client",
      label: describeOperation(message.operation),
      fields,
    };
  const { ok, reason, leader, reads, value } = message;
  return {
    glyph: ok ? "circle" : "cross",
    tone: "client",
    label: ok
      ? reads === undefined
        ? "done"
        : `${reads} = ${printValue(value)}`
      : reason !== undefined
        ? "refused"
        : leader
          ? `ask ${leader}`
          : "not the leader",
    fields,
  };
}

/** How messages show, from the table of their looks. */
export function messageView<M extends Message>(
  looks: MessageLooks<M>,
): (message: Message) => MessageView {
  return (message) => {
    const look = (looks as Readonly<Record<string, MessageLook<never>>>)[message.type];
    if (!look) return viewClientMessage(message as ClientMessage);
    const { glyph, tone, label } = look;
    const text = typeof label === "string" ? label : label(message as never);
    return {
      glyph,
      tone,
      label: text,
      fields: messageFields(message),
      ...look.varies?.(message as never),
    };
  };
}

/** One kind of node, by its modes (`follower`, `up.leader`); a substate looks like its state. `C`: its memory, `D`: its disk. */
export interface NodeLook<C, D> {
  readonly modes: Readonly<Record<string, ModeLook>>;
  readonly notes: Notes;
  readonly message: (message: Message) => MessageView;
  /** What the inspector's rows are for, by their names. */
  readonly help?: Readonly<Record<string, string>>;
  /** What is particular to this moment: badge, caption, cells, fields. */
  view(context: C, mode: string): Partial<NodeView>;
  /** Further rows of the inspector, where they are too many to be made with every `view`: the search asks for that often, and never for these. */
  fields?(context: C, mode: string): readonly Field[];
  /** What is left to see of it while it is down; nothing by default. */
  down?(disk: Partial<D>): Partial<ReturnType<Presenter["down"]>>;
}

export function presenterOf<C, D = Disk>(look: NodeLook<C, D>): Presenter {
  const { modes, notes, message, help = {} } = look;
  const lookOf = (mode: string): ModeLook | undefined =>
    modes[mode] ?? (mode.includes(".") ? lookOf(mode.slice(0, mode.lastIndexOf("."))) : undefined);
  const explained = (fields: readonly Field[]): Field[] =>
    fields.map((field) => ({ ...(field.name in help && { help: help[field.name]! }), ...field }));
  return {
    tone: (mode) => lookOf(mode)?.tone ?? "plain",
    view(state) {
      const { value, context } = state as Snapshot<C>;
      const mode = modeOf(value);
      const { means: _, ...shown } = lookOf(mode)!;
      const { fields = [], ...view } = look.view(context, mode);
      const rows = [...fields, ...(look.fields?.(context, mode) ?? [])];
      return { cells: [], fields: explained(rows), ...shown, ...view };
    },
    glance(state) {
      const { value, context } = state as Snapshot<C>;
      const mode = modeOf(value);
      return Object.assign({ cells: [] }, lookOf(mode)!, look.view(context, mode));
    },
    down(disk) {
      const { fields = [], ...view } = look.down?.(disk as Partial<D>) ?? {};
      return { cells: [], fields: explained(fields), ...view };
    },
    message,
    narrate: narrator(notes),
  };
}

/** The legend's lines: each look that says what it means, once. */
export function legendOf(
  modes: readonly Readonly<Record<string, ModeLook>>[],
  messages: Readonly<Record<string, MessageLook<never>>>,
): readonly LegendEntry[] {
  const lines = new Map<string, LegendEntry>();
  for (const { means, tone, shape, crown } of modes.flatMap((table) => Object.values(table)))
    if (means !== undefined)
      lines.set(means, { label: means, tone, shape, ...(crown ? { crown } : {}) });
  lines.set("down", { label: "down", tone: "crashed", shape: "circle" });
  for (const { means, tone, glyph } of Object.values(messages))
    if (means !== undefined) lines.set(means, { label: means, tone, glyph });
  return [...lines.values()];
}
