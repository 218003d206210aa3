/** How the coordinator, the participants and what they send show: their logs as cells, one column for each transaction. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Badge,
  type Cell,
  type Field,
  type Glyph,
  type MessageStyle,
  type MessageStyles,
  type NodeStyle,
  type StateStyle,
  type Tone,
} from "#sdk";
import type { CoordinatorContext, CoordinatorRecord, Transaction } from "./coordinator-state.ts";
import { help, logEvents, participantHelp } from "./text.ts";
import type { CommitMessage, Tx, Work } from "./messages.ts";
import {
  holderOf,
  isPrepared,
  type Entry,
  type ParticipantContext,
  type ParticipantRecord,
} from "./participant-state.ts";

export const messages: MessageStyles<CommitMessage> = {
  VoteReq: style("square", "leader", "your vote?"),
  Yes: style("circle", "follower", "yes"),
  No: style("cross", "follower", "no"),
  Commit: style("star", "leader", "commit"),
  Abort: style("cross", "leader", "abort"),
  DecisionReq: style("ring", "candidate", "what is decided?"),
  Ack: style("bar", "follower", "noted"),
};

/** A message about a transaction, labelled `T3: commit`. */
export function style(glyph: Glyph, tone: Tone, legend: string): MessageStyle<{ readonly tx: Tx }> {
  return { glyph, tone, label: ({ tx }) => `T${tx}: ${legend}`, legend };
}

export const message = createMessageRenderer(messages);

/** How many cells are shown. */
const SHOWN = 12;

function lastOf<T>(list: readonly T[]): readonly T[] {
  return list.slice(-SHOWN);
}

function badgeOf(tx: Tx, title: string): Badge {
  return { text: `T${tx}`, epoch: tx, title };
}

function describeWork({ day, change }: Work): string {
  if (day === "") return "unheard of";
  return change < 0 ? `book ${day}` : `cancel ${day}`;
}

/** One after the other, or what to say when there are none. */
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

/** Settled once the decision is on disk, as everything is that a crash has left. */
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

function captionOf({ tx, decision, yes, notified }: Transaction, participants: number): string {
  if (decision === null) return `T${tx}: ${yes.length} of ${participants} yes`;
  return `T${tx} ${decision}, ${notified.length} of ${participants} noted`;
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
  stateStyles: coordinatorStyles,
  logEvents,
  help,
  message,
  view({ transactions, participants, last }) {
    const open = transactions.filter(({ ended }) => !ended);
    const oldest = open[0];
    return {
      tone: "leader",
      ...(oldest && {
        badge: badgeOf(oldest.tx, `T${oldest.tx} is the oldest transaction under way`),
        caption: captionOf(oldest, participants.length),
      }),
      cells: lastOf(transactions).map(coordinatorCell),
      fields: [
        ...onDisk({
          log: formatRecords(transactions.filter(({ logged }) => logged)),
          "last number": `T${last}`,
        }),
        ...inMemory({
          "only remembered": joinOr(
            transactions
              .filter(({ decision, logged }) => decision !== null && !logged)
              .map(({ tx, decision }) => `T${tx} ${decision}`),
            "nothing",
          ),
          votes: joinOr(
            open
              .filter(({ decision }) => decision === null)
              .map(({ tx, yes }) => `T${tx}: ${joinOr(yes, "none", " ")}`),
            "none awaited",
            ", ",
          ),
          acknowledged: joinOr(
            open
              .filter(({ decision }) => decision !== null)
              .map(
                (transaction) =>
                  `T${transaction.tx}: ${joinOr(transaction.notified, "nobody", " ")}`,
              ),
            "all",
            ", ",
          ),
        }),
      ],
    };
  },
  down: ({ log = [] }) => ({
    cells: lastOf(log).map(coordinatorCell),
    fields: onDisk({ log: formatRecords(log) }),
  }),
};

export const coordinatorRenderer = createRenderer(coordinatorStyle);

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

/** How each status is written in a cell, and told. */
const STATUS_STYLES = {
  began: { text: "…", settled: false, description: "begun, no vote written" },
  yes: { text: "Y", settled: false, description: "voted Yes, prepared" },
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

/** What is left of the day that the latest transaction is about: `mon: 4 rooms, locked`. */
function formatDay(context: ParticipantContext): string {
  const { entries, free, config } = context;
  const day = entries.findLast((entry) => entry.day !== "")?.day ?? Object.keys(free)[0]!;
  const suffix = holderOf(context, day) === null ? " free" : ", locked";
  const good = free[day] === 1 ? config.good.replace(/s$/, "") : config.good;
  return `${day}: ${free[day]} ${good}${suffix}`;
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
  stateStyles: participantStyles,
  logEvents,
  help: participantHelp,
  message,
  view(participant) {
    const { entries, free } = participant;
    const prepared = entries.filter(isPrepared);
    const oldest = prepared[0];
    return {
      ...(oldest && { badge: badgeOf(oldest.tx, `holds a lock for T${oldest.tx}`) }),
      caption: formatDay(participant),
      cells: lastOf(entries).map(participantCell),
      fields: [
        ...durableFields(free, entries),
        ...inMemory({
          "only remembered": joinOr(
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
    cells: lastOf(log).map(participantCell),
    fields: durableFields(free, log),
  }),
};

export const participantRenderer = createRenderer(participantStyle);

export const commitLegend = createLegend([coordinatorStyles, participantStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "client" },
});
