/** Draws the nodes of two-phase commit, plus the states and messages that the third phase adds. */
import {
  createLegend,
  onDisk,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
  type StateStyle,
  type StoredRow,
} from "#sdk";
import * as twoPhase from "../two-phase-commit/view.ts";
import type { Coordinator } from "./coordinator.ts";
import { logEvents } from "./text.ts";
import type { Message } from "./messages.ts";
import type { Participant, Progress } from "./participant.ts";

const { INKS, numbered, style, coordinatorStyle, participantStyle } = twoPhase;

const messages: MessageStyles<Message> = {
  ...twoPhase.messages,
  PreCommit: style("triangle", "leader", "pre-commit", INKS.preCommit),
  PreAbort: style("triangle", "candidate", "pre-abort", INKS.preAbort),
  PreAck: style("triangle", "follower", "got it"),
  StateReq: style("square", "candidate", "your state?"),
  State: {
    ...style("circle", "candidate", "state"),
    label: ({ tx, stance }) => numbered(tx, stance),
  },
};
const MARKS: Partial<Record<string, string>> = {
  VoteReq: "1",
  Yes: "yes",
  PreCommit: "2",
  PreAck: "ack",
  Commit: "3",
  Ack: "ack",
};
const labeled = twoPhase.messageRenderer<Message>(messages);

/** Adds short marks for the space-time diagram, where full labels would overlap. */
const message: typeof labeled = (sent) => {
  const view = labeled(sent);
  return { ...view, mark: MARKS[sent.type] ?? "" };
};

/** Marks an undecided transaction's cell with its pre-commit or pre-abort. */
function marked(
  cells: readonly Cell[] = [],
  { tx, stance }: Pick<Progress, "tx" | "stance"> = { tx: 0, stance: "uncertain" },
): readonly Cell[] {
  if (stance === "uncertain") return cells;
  const [text, legend] = stance === "committable" ? ["P", "pre-commit"] : ["PA", "pre-abort"];
  return cells.map((cell) =>
    cell.epoch === tx && !cell.settled ? { ...cell, text, title: `T${tx}: ${legend}` } : cell,
  );
}

const PRE_COMMIT: StoredRow = { value: INKS.preCommit, text: "pre-commit" };

/** Shows the pre-commit in the coordinator's log, in place of the start record once there is a decision. */
function coordinatorRows(
  { rows = [] }: Partial<NodeView>,
  preCommitted: number,
  shown: number | undefined,
): readonly StoredRow[] {
  if (shown !== preCommitted) return rows;
  const [start, decision] = rows;
  return decision ? [PRE_COMMIT, decision] : [start!, PRE_COMMIT];
}

const STANCE_INKS = {
  uncertain: INKS.undecided,
  committable: INKS.preCommit,
  abortable: INKS.preAbort,
};

/** Replaces a participant's `prepared` row with its state in the three-phase protocol. */
function participantRows(
  { rows = [], lock }: Partial<NodeView>,
  progress?: Progress,
): readonly StoredRow[] {
  if (!lock?.holder) return rows;
  const stance = progress && lock.holder === `T${progress.tx}` ? progress.stance : "uncertain";
  return [
    {
      ...rows[0],
      value: STANCE_INKS[stance],
      text: stance,
      pending: stance === "uncertain",
    },
  ];
}

const busy = coordinatorStyle.stateStyles["busy.collecting"]!;
const coordinatorStyles = {
  ...coordinatorStyle.stateStyles,
  "busy.preCommitting": { ...busy, ring: "ackTimeout" },
  "busy.asking": { ...busy, ring: "askInterval" },
};

const coordinator = createRenderer<Coordinator, Pick<Coordinator, "preCommitted" | "log">>({
  body: "server",
  room: { rows: 2 },
  stateStyles: coordinatorStyles,
  logEvents,
  message,
  help: {
    ...coordinatorStyle.help,
    log: "The decisions on disk.",
    "last pre-commit":
      "If this transaction is undecided after a crash, the coordinator has to ask the participants.",
  },
  view(context, stateName) {
    const { preCommitted: tx, acks, participants } = context;
    const view = coordinatorStyle.view(context, stateName);
    return {
      ...view,
      rows: coordinatorRows(view, tx, twoPhase.shownRecord(context.transactions)?.tx),
      cells: marked(view.cells, { tx, stance: "committable" }),
      fields: [...onDisk({ "last pre-commit": tx === 0 ? null : `T${tx}` }), ...view.fields!],
      ...(stateName === "busy.preCommitting" && {
        caption: numbered(
          tx,
          acks.length === 0
            ? "waiting for replies"
            : `${acks.length} of ${participants.length} got it`,
        ),
      }),
      ...(stateName === "busy.asking" && { caption: numbered(tx, "waiting") }),
    };
  },
  down({ preCommitted: tx = 0, ...disk }) {
    const view = coordinatorStyle.down!(disk);
    return {
      ...view,
      rows: coordinatorRows(view, tx, twoPhase.shownRecord(disk.log ?? [])?.tx),
      cells: marked(view.cells, { tx, stance: "committable" }),
    };
  },
});

const waitingStyle = (role: string, shape: Required<StateStyle>["shape"]): StateStyle => ({
  role,
  tone: "candidate",
  shape,
  ring: "decisionTimeout",
  legend: role,
});
const participantStyles: Readonly<Record<string, StateStyle>> = {
  ...participantStyle.stateStyles,
  "prepared.waiting": waitingStyle("uncertain", "dashed"),
  "prepared.waiting.committable": waitingStyle("committable", "circle"),
  "prepared.waiting.abortable": waitingStyle("abortable", "square"),
  "prepared.blocked": waitingStyle("blocked", "diamond"),
  "prepared.backup": {
    role: "backup",
    isLeader: true,
    tone: "leader",
    shape: "dashed",
    ring: "answerTimeout",
    legend: "backup coordinator",
  },
};

const participant = createRenderer<Participant, Pick<Participant, "progress">>({
  body: "database",
  room: { rows: 1, lock: true },
  stateStyles: participantStyles,
  logEvents,
  message,
  help: {
    ...participantStyle.help,
    state: "The state that this participant reports to a backup coordinator.",
    attempt:
      "The latest termination attempt that this participant answered. The coordinator’s is attempt 0.",
  },
  view(context, stateName) {
    const { stance, attempt } = context.progress;
    const view = participantStyle.view(context, stateName);
    const own = stateName.startsWith("prepared") ? onDisk({ state: stance, attempt }) : [];
    return {
      ...view,
      ...(stateName.startsWith("prepared.backup") && { caption: "backup" }),
      ...(stateName === "prepared.blocked" && { caption: "blocked" }),
      rows: participantRows(view, context.progress),
      cells: marked(view.cells, context.progress),
      fields: [...own, ...view.fields!],
    };
  },
  down({ progress, ...disk }) {
    const view = participantStyle.down!(disk);
    return { ...view, rows: participantRows(view, progress), cells: marked(view.cells, progress) };
  },
});

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  coordinator,
  participant,
  client: twoPhase.bookingClientRenderer(message),
};

export const legend = createLegend([coordinatorStyles, participantStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "client" },
});
