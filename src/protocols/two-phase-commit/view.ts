/** How the coordinator, the participants and what they send show: their logs as cells, one column for each transaction. */
import type { Badge, Cell, Field, Glyph, Tone } from "../../sdk/view/view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLook, MessageLooks, ModeLook, NodeLook } from "../look.ts";
import type { CoordinatorContext, CoordinatorRecord, Transaction } from "./coordinator-state.ts";
import { help, participantHelp } from "./en/help.ts";
import type { CommitMessage, Tx, Work } from "./messages.ts";
import { notes } from "./en/notes.ts";
import { holderOf, isPrepared } from "./participant-state.ts";
import type { Entry, ParticipantContext, ParticipantRecord } from "./participant-state.ts";

export const messages: MessageLooks<CommitMessage> = {
  VoteReq: look("square", "leader", "your vote?"),
  Yes: look("circle", "follower", "yes"),
  No: look("cross", "follower", "no"),
  Commit: look("star", "leader", "commit"),
  Abort: look("cross", "leader", "abort"),
  DecisionReq: look("ring", "candidate", "what is decided?"),
  Ack: look("bar", "follower", "noted"),
};

/** A message about a transaction, labelled `T3: commit`. */
export function look(glyph: Glyph, tone: Tone, means: string): MessageLook<{ readonly tx: Tx }> {
  return { glyph, tone, label: ({ tx }) => `T${tx}: ${means}`, means };
}

export const message = messageView(messages);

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
const told = (parts: readonly string[], none: string, between = "  "): string =>
  parts.join(between) || none;

// ── The coordinator ───────────────────────────────────────────────────────────────────────────────────────────

const busy: ModeLook = {
  role: "coordinator",
  tone: "leader",
  shape: "square",
  ring: "voteTimeout",
  means: "coordinator",
};
const { means: _, ...quiet } = { ...busy, tone: "plain" } as const;
const coordinatorModes = {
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

function captionOf({ tx, decision, yes, told }: Transaction, participants: number): string {
  if (decision === null) return `T${tx}: ${yes.length} of ${participants} yes`;
  return `T${tx} ${decision}, ${told.length} of ${participants} noted`;
}

function tellRecords(records: readonly Pick<CoordinatorRecord, "tx" | "decision">[]): string {
  return (
    lastOf(records)
      .map(({ tx, decision }) => `T${tx} ${decision ?? "started"}`)
      .join("  ") || "empty"
  );
}

export const coordinatorLook: NodeLook<
  CoordinatorContext,
  { readonly log: readonly CoordinatorRecord[] }
> = {
  modes: coordinatorModes,
  notes,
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
          log: tellRecords(transactions.filter(({ logged }) => logged)),
          "last number": `T${last}`,
        }),
        ...inMemory({
          "only remembered": told(
            transactions
              .filter(({ decision, logged }) => decision !== null && !logged)
              .map(({ tx, decision }) => `T${tx} ${decision}`),
            "nothing",
          ),
          votes: told(
            open
              .filter(({ decision }) => decision === null)
              .map(({ tx, yes }) => `T${tx}: ${told(yes, "none", " ")}`),
            "none awaited",
            ", ",
          ),
          acknowledged: told(
            open
              .filter(({ decision }) => decision !== null)
              .map((each) => `T${each.tx}: ${told(each.told, "nobody", " ")}`),
            "all",
            ", ",
          ),
        }),
      ],
    };
  },
  down: ({ log = [] }) => ({
    cells: lastOf(log).map(coordinatorCell),
    fields: onDisk({ log: tellRecords(log) }),
  }),
};

export const coordinatorPresenter = presenterOf(coordinatorLook);

// ── A participant ─────────────────────────────────────────────────────────────────────────────────────────────

const working: ModeLook = {
  role: "participant",
  tone: "follower",
  shape: "circle",
  means: "participant",
};
const participantModes = {
  recovering: working,
  working,
  "prepared.waiting": {
    role: "prepared",
    tone: "candidate",
    shape: "dashed",
    ring: "decisionTimeout",
    means: "prepared",
  },
  "prepared.blocked": {
    role: "blocked",
    tone: "candidate",
    shape: "diamond",
    ring: "askInterval",
    means: "blocked",
  },
} satisfies Record<string, ModeLook>;

/** How each standing is written in a cell, and told. */
const STANDINGS = {
  began: { text: "…", settled: false, means: "begun, no vote written" },
  yes: { text: "Y", settled: false, means: "voted Yes, prepared" },
  commit: { text: "C", settled: true, means: "committed" },
  abort: { text: "A", settled: true, means: "aborted" },
};

function participantCell({ tx, standing, damaged, ...work }: ParticipantRecord): Cell {
  const { text, settled, means } = STANDINGS[standing];
  return {
    column: `T${tx}`,
    epoch: tx,
    ...(damaged ? { conflict: true } : {}),
    text,
    settled,
    title: `T${tx}, ${describeWork(work)}: ${means}`,
  };
}

/** What is left of the day that the latest transaction is about: `mon: 4 rooms, locked`. */
function tellDay(context: ParticipantContext): string {
  const { entries, free, config } = context;
  const day = entries.findLast((each) => each.day !== "")?.day ?? Object.keys(free)[0]!;
  const state = holderOf(context, day) === null ? " free" : ", locked";
  const good = free[day] === 1 ? config.good.replace(/s$/, "") : config.good;
  return `${day}: ${free[day]} ${good}${state}`;
}

function durableFields(
  free: Readonly<Record<string, number>>,
  entries: readonly (ParticipantRecord & Partial<Pick<Entry, "logged">>)[],
): Field[] {
  const places = Object.entries(free).map(([day, left]) => `${day} ${left}`);
  const records = lastOf(entries.filter(({ logged = true }) => logged));
  return onDisk({
    free: places.join(", "),
    log: told(
      records.map(({ tx, standing }) => `T${tx} ${standing}`),
      "empty",
    ),
  });
}

export const participantLook: NodeLook<
  ParticipantContext,
  {
    readonly log: readonly ParticipantRecord[];
    readonly free: Readonly<Record<string, number>>;
  }
> = {
  modes: participantModes,
  notes,
  help: participantHelp,
  message,
  view(participant) {
    const { entries, free } = participant;
    const prepared = entries.filter(isPrepared);
    const oldest = prepared[0];
    return {
      ...(oldest && { badge: badgeOf(oldest.tx, `holds a lock for T${oldest.tx}`) }),
      caption: tellDay(participant),
      cells: lastOf(entries).map(participantCell),
      fields: [
        ...durableFields(free, entries),
        ...inMemory({
          "only remembered": told(
            prepared.filter(({ logged }) => !logged).map(({ tx }) => `T${tx} yes`),
            "nothing",
          ),
          locks: told(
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

export const participantPresenter = presenterOf(participantLook);

export const commitLegend = legendOf([coordinatorModes, participantModes], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", means: "client" },
});
