/** Describes how the coordinator, the participants, their logs and locks, and the clients are drawn. */
import {
  clientRenderer,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type Field,
  type Glyph,
  type MessageStyle,
  type MessageStyles,
  type NodeRenderer,
  type NodeStyle,
  type NodeView,
  type StoredRow,
  type StateStyle,
  type Tone,
} from "#sdk";
import type { CoordinatorContext, CoordinatorRecord, Transaction } from "./coordinator-state.ts";
import { help, logEvents, participantHelp, withDayNames } from "./text.ts";
import type { CommitMessage, Tx, Work } from "./messages.ts";
import {
  isPrepared,
  type Entry,
  type ParticipantContext,
  type ParticipantRecord,
} from "./participant-state.ts";

/** The values that color a transaction's stages. Consecutive integers always get different colors. */
export const INKS = { abort: "0", preCommit: "1", undecided: "2", preAbort: "3", commit: "5" };

export const messages: MessageStyles<CommitMessage> = {
  VoteReq: style("square", "leader", "prepare"),
  Yes: style("circle", "follower", "yes", INKS.commit),
  No: style("cross", "follower", "no", INKS.abort),
  Commit: style("star", "leader", "commit", INKS.commit),
  Abort: style("cross", "leader", "abort", INKS.abort),
  DecisionReq: style("ring", "candidate", "decision?"),
  Ack: style("bar", "follower", "ack"),
};

/** Adds the transaction's number to a label, such as `T3: commit`. The first transaction needs none. */
export const numbered = (tx: Tx, text: string): string => (tx === 1 ? text : `T${tx}: ${text}`);

/** Returns the style of a message about a transaction. */
export function style(
  glyph: Glyph,
  tone: Tone,
  legend: string,
  value?: string,
): MessageStyle<{ readonly tx: Tx }> {
  return {
    glyph,
    tone,
    label: ({ tx }) => numbered(tx, legend),
    legend,
    ...(value !== undefined && { varies: () => ({ value }) }),
  };
}

/** Creates a message renderer that spells out the day in a client's request. */
export function messageRenderer<M extends { readonly type: string }>(
  styles: MessageStyles<M>,
): NodeRenderer["message"] {
  const render = createMessageRenderer(styles);
  return (sent) => {
    const view = render(sent);
    return { ...view, label: withDayNames(view.label) };
  };
}

const message = messageRenderer<CommitMessage>(messages);

/** How many log records the inspector and the state table show. */
const SHOWN = 12;

function lastOf<T>(list: readonly T[]): readonly T[] {
  return list.slice(-SHOWN);
}

function describeWork({ day, change }: Work): string {
  if (day === "") return "unknown work";
  return change < 0 ? `book ${withDayNames(day)}` : `cancel ${withDayNames(day)}`;
}

/** Joins the parts, or returns `none` if there aren't any. */
const joinOr = (parts: readonly string[], none: string, between = "  "): string =>
  parts.join(between) || none;

// ── The coordinator ───────────────────────────────────────────────────────────────────────────────────────────

const busy: StateStyle = {
  role: "coordinator",
  tone: "leader",
  shape: "square",
  ring: "voteTimeout",
  legend: "coordinator",
};
const { legend: _, ...quiet } = { ...busy, tone: "plain" } as const;
const coordinatorStyles = {
  recovering: quiet,
  idle: quiet,
  "busy.collecting": busy,
  "busy.announcing": busy,
};

/** Returns a transaction's cell, which is settled once the decision is on disk. */
function coordinatorCell({
  tx,
  decision,
  ended,
  logged = true,
  ...work
}: Pick<Transaction, "tx" | "decision" | "ended" | "day" | "change"> &
  Partial<Pick<Transaction, "logged">>): Cell {
  const what = describeWork(work);
  const cell = { column: `T${tx}`, epoch: tx };
  if (decision === null)
    return { ...cell, text: "?", settled: false, title: `T${tx}, ${what}: started, not decided` };
  const end = ended ? "ended" : "not acknowledged by all";
  return {
    ...cell,
    text: decision === "commit" ? "C" : "A",
    settled: logged,
    title: `T${tx}, ${what}: ${decision}, ${end}`,
  };
}

/** Returns the transaction that the coordinator shows: the oldest open one, or else the last one. */
export function shownRecord<R extends CoordinatorRecord>(records: readonly R[]): R | undefined {
  return records.find(({ ended }) => !ended) ?? records.at(-1);
}

function coordinatorRows(
  records: readonly (CoordinatorRecord & Partial<Pick<Transaction, "logged">>)[],
): StoredRow[] {
  const record = shownRecord(records);
  if (!record) return [];
  const { tx, decision, logged = true } = record;
  const title = `T${tx}, ${describeWork(record)}`;
  // The participants may be showing another transaction, if there is one.
  const prefix = records.length > 1 ? `T${tx}: ` : "";
  const start = { value: INKS.undecided, text: `${prefix}started`, title };
  if (decision === null) return [start];
  return [start, { value: INKS[decision], text: prefix + decision, pending: !logged, title }];
}

function captionOf({ tx, yes }: Transaction, participants: number): string {
  return numbered(
    tx,
    yes.length === 0 ? "waiting for votes" : `${yes.length} of ${participants} said yes`,
  );
}

function formatRecords(records: readonly Pick<CoordinatorRecord, "tx" | "decision">[]): string {
  return (
    lastOf(records)
      .map(({ tx, decision }) => `T${tx} ${decision ?? "started"}`)
      .join("  ") || "empty"
  );
}

export const coordinatorStyle: NodeStyle<
  CoordinatorContext,
  { readonly log: readonly CoordinatorRecord[] }
> = {
  body: "server",
  room: { rows: 2 },
  stateStyles: coordinatorStyles,
  logEvents,
  help,
  message,
  view({ transactions, participants, last }) {
    const open = transactions.filter(({ ended }) => !ended);
    const oldest = open[0];
    return {
      tone: "leader",
      ...(oldest?.decision === null && { caption: captionOf(oldest, participants.length) }),
      rows: coordinatorRows(transactions),
      cells: lastOf(transactions).map(coordinatorCell),
      fields: [
        ...onDisk({
          log: formatRecords(transactions.filter(({ logged }) => logged)),
          "last number": `T${last}`,
        }),
        ...inMemory({
          "not logged": joinOr(
            transactions
              .filter(({ decision, logged }) => decision !== null && !logged)
              .map(({ tx, decision }) => `T${tx} ${decision}`),
            "nothing",
          ),
          votes: joinOr(
            open
              .filter(({ decision }) => decision === null)
              .map(({ tx, yes }) => `T${tx}: ${joinOr(yes, "none", " ")}`),
            "none pending",
            ", ",
          ),
          acknowledged: joinOr(
            open
              .filter(({ decision }) => decision !== null)
              .map(
                (transaction) => `T${transaction.tx}: ${joinOr(transaction.notified, "none", " ")}`,
              ),
            "all",
            ", ",
          ),
        }),
      ],
    };
  },
  down: ({ log = [] }) => ({
    rows: coordinatorRows(log),
    cells: lastOf(log).map(coordinatorCell),
    fields: onDisk({ log: formatRecords(log) }),
  }),
};

// ── A participant ─────────────────────────────────────────────────────────────────────────────────────────────

const working: StateStyle = {
  role: "participant",
  tone: "follower",
  shape: "circle",
  legend: "participant",
};
const participantStyles = {
  recovering: working,
  working,
  "prepared.waiting": {
    role: "prepared",
    tone: "candidate",
    shape: "dashed",
    ring: "decisionTimeout",
    legend: "prepared",
  },
  "prepared.blocked": {
    role: "blocked",
    tone: "candidate",
    shape: "diamond",
    ring: "askInterval",
    legend: "blocked",
  },
} satisfies Record<string, StateStyle>;

/** The cell for each status. */
const STATUS_STYLES = {
  began: { text: "…", settled: false, description: "started, no vote logged" },
  yes: { text: "Y", settled: false, description: "voted yes, prepared" },
  commit: { text: "C", settled: true, description: "committed" },
  abort: { text: "A", settled: true, description: "aborted" },
};

function participantCell({ tx, status, damaged, ...work }: ParticipantRecord): Cell {
  const { text, settled, description } = STATUS_STYLES[status];
  return {
    column: `T${tx}`,
    epoch: tx,
    ...(damaged ? { conflict: true } : {}),
    text,
    settled,
    title: `T${tx}, ${describeWork(work)}: ${description}`,
  };
}

const STATUS_ROWS = {
  began: { value: INKS.undecided, text: "no vote", pending: true },
  yes: { value: INKS.undecided, text: "prepared", pending: true },
  commit: { value: INKS.commit, text: "committed" },
  abort: { value: INKS.abort, text: "aborted" },
};

/** Returns the oldest prepared transaction and its lock, or else the outcome of the last transaction. */
function participantParts(records: readonly ParticipantRecord[]): Pick<NodeView, "rows" | "lock"> {
  const record = records.find(isPrepared) ?? records.at(-1);
  if (!record) return { rows: [], lock: { holder: null } };
  const { tx, status, day, damaged } = record;
  // Wednesday is too long to fit under a padlock.
  const label = withDayNames(day).replace("Wednesday", "Wed");
  return {
    rows: [{ ...STATUS_ROWS[status], conflict: damaged, title: participantCell(record).title }],
    lock: isPrepared(record) ? { holder: `T${tx}`, label } : { holder: null },
  };
}

/** Returns a warning, such as `Mon: no rooms left` if the latest transaction's day is sold out. */
function participantStatus(
  { entries, free, config }: ParticipantContext,
  stateName: string,
): Pick<NodeView, "caption" | "severity"> {
  if (stateName === "prepared.blocked") return { caption: "in doubt", severity: "warning" };
  if (entries.at(-1)?.damaged) return { caption: "mixed outcome", severity: "bad" };
  const day = entries.findLast((entry) => entry.day !== "")?.day ?? Object.keys(free)[0]!;
  return free[day]! > 0
    ? {}
    : { caption: `${withDayNames(day).slice(0, 3)}: no ${config.good} left` };
}

function durableFields(
  free: Readonly<Record<string, number>>,
  entries: readonly (ParticipantRecord & Partial<Pick<Entry, "logged">>)[],
): Field[] {
  const availability = Object.entries(free).map(([day, left]) => `${day} ${left}`);
  const records = lastOf(entries.filter(({ logged = true }) => logged));
  return onDisk({
    free: availability.join(", "),
    log: joinOr(
      records.map(({ tx, status }) => `T${tx} ${status}`),
      "empty",
    ),
  });
}

export const participantStyle: NodeStyle<
  ParticipantContext,
  {
    readonly log: readonly ParticipantRecord[];
    readonly free: Readonly<Record<string, number>>;
  }
> = {
  body: "database",
  room: { rows: 1, lock: true },
  stateStyles: participantStyles,
  logEvents,
  help: participantHelp,
  message,
  view(participant, stateName) {
    const { entries, free } = participant;
    const prepared = entries.filter(isPrepared);
    return {
      ...participantParts(entries),
      ...participantStatus(participant, stateName),
      cells: lastOf(entries).map(participantCell),
      fields: [
        ...durableFields(free, entries),
        ...inMemory({
          "not logged": joinOr(
            prepared.filter(({ logged }) => !logged).map(({ tx }) => `T${tx} yes`),
            "nothing",
          ),
          locks: joinOr(
            prepared.map(({ tx, day }) => `${day}: T${tx}`),
            "none",
            ", ",
          ),
        }),
      ],
    };
  },
  down: ({ log = [], free = {} }) => ({
    ...participantParts(log),
    cells: lastOf(log).map(participantCell),
    fields: durableFields(free, log),
  }),
};

/** Creates the renderer for a client, who says what happened to the booking. */
export function bookingClientRenderer(renderMessage: NodeRenderer["message"]): NodeRenderer {
  const base = clientRenderer(renderMessage);
  return {
    ...base,
    view(...args) {
      const view = base.view(...args);
      return view.caption === undefined ? view : { ...view, caption: withDayNames(view.caption) };
    },
    request: ({ f, key = "" }) => `${f} ${withDayNames(key)}`,
    answer({ operation: { f, key = "" }, outcome, value, data }) {
      const day = withDayNames(key);
      if (outcome === "ok") {
        const text = f === "read" ? `${String(value)} left` : f === "book" ? "Booked" : "Refunded";
        return { text, note: day };
      }
      const isLocked = String(data?.["reason"]).startsWith("locked");
      return { note: isLocked ? `${day} is locked` : `${f} ${day}` };
    },
  };
}

export const commitRenderers: Readonly<Record<string, NodeRenderer>> = {
  coordinator: createRenderer(coordinatorStyle),
  participant: createRenderer(participantStyle),
  client: bookingClientRenderer(message),
};

export const commitLegend = createLegend([coordinatorStyles, participantStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "client" },
});
