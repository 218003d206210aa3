/** The nodes of two-phase commit, with the states and messages that the third phase adds. */
import {
  clientRenderer,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import * as twoPhase from "../two-phase-commit/view.ts";
import type { Coordinator } from "./coordinator.ts";
import { logEvents } from "./text.ts";
import type { Message } from "./messages.ts";
import type { Participant, Progress } from "./participant.ts";

const { style, coordinatorStyle, participantStyle } = twoPhase;

const messages: MessageStyles<Message> = {
  ...twoPhase.messages,
  PreCommit: style("triangle", "leader", "pre-commit"),
  PreAbort: style("triangle", "candidate", "pre-abort"),
  PreAck: style("triangle", "follower", "ack"),
  StateReq: style("square", "candidate", "your state?"),
  State: {
    ...style("circle", "candidate", "its state"),
    label: ({ tx, stance }) => `T${tx}: ${stance}`,
  },
};
const MARKS: Partial<Record<string, string>> = {
  VoteReq: "1",
  Yes: "yes",
  PreCommit: "2",
  PreAck: "ack",
  Commit: "3",
  Ack: "noted",
};
const labeled = createMessageRenderer(messages);

/** A space–time diagram numbers a phase once, where it is sent: labels on all its arrows would overlap. */
const message: typeof labeled = (sent) => {
  const view = labeled(sent);
  return { ...view, mark: MARKS[sent.type] ?? "" };
};

/** The open cell of a transaction shows its pre-commit or pre-abort. */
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

const busy = coordinatorStyle.stateStyles["busy.collecting"]!;
const coordinatorStyles = {
  ...coordinatorStyle.stateStyles,
  "busy.preCommitting": { ...busy, ring: "ackTimeout" },
  "busy.asking": { ...busy, ring: "askInterval" },
};

const coordinator = createRenderer<Coordinator, Pick<Coordinator, "preCommitted">>({
  body: "server",
  stateStyles: coordinatorStyles,
  logEvents,
  message,
  help: {
    ...coordinatorStyle.help,
    log: "The decisions that it has written down.",
    "last pre-commit": "If it finds this transaction undecided after a crash, it has to ask.",
  },
  view(here, stateName) {
    const { preCommitted: tx, acks, participants } = here;
    const view = coordinatorStyle.view(here, stateName);
    return {
      ...view,
      cells: marked(view.cells, { tx, stance: "committable" }),
      fields: [...onDisk({ "last pre-commit": tx === 0 ? null : `T${tx}` }), ...view.fields!],
      ...(stateName === "busy.preCommitting" && {
        caption: `T${tx}: ${acks.length} of ${participants.length} acks`,
      }),
      ...(stateName === "busy.asking" && { caption: `T${tx}: asks for the decision` }),
    };
  },
  down({ preCommitted: tx = 0, ...disk }) {
    const view = coordinatorStyle.down!(disk);
    return { ...view, cells: marked(view.cells, { tx, stance: "committable" }) };
  },
});

const waits = (role: string, shape: StateStyle["shape"]): StateStyle => ({
  role,
  tone: "candidate",
  shape,
  ring: "decisionTimeout",
  legend: role,
});
const participantStyles: Readonly<Record<string, StateStyle>> = {
  ...participantStyle.stateStyles,
  "prepared.waiting": waits("uncertain", "dashed"),
  "prepared.waiting.committable": waits("committable", "circle"),
  "prepared.waiting.abortable": waits("abortable", "square"),
  "prepared.blocked": waits("blocked", "diamond"),
  "prepared.backup": {
    role: "backup",
    tone: "leader",
    shape: "dashed",
    ring: "answerTimeout",
    legend: "backup coordinator",
  },
};

const participant = createRenderer<Participant, Pick<Participant, "progress">>({
  body: "database",
  stateStyles: participantStyles,
  logEvents,
  message,
  help: {
    ...participantStyle.help,
    state: "What it answers when a backup coordinator asks.",
    attempt:
      "The latest attempt to finish the transaction that it has answered. 0 is the coordinator’s.",
  },
  view(here, stateName) {
    const { stance, attempt } = here.progress;
    const view = participantStyle.view(here, stateName);
    const own = stateName.startsWith("prepared") ? onDisk({ state: stance, attempt }) : [];
    return { ...view, cells: marked(view.cells, here.progress), fields: [...own, ...view.fields!] };
  },
  down({ progress, ...disk }) {
    const view = participantStyle.down!(disk);
    return { ...view, cells: marked(view.cells, progress) };
  },
});

export const renderers: Readonly<Record<string, NodeRenderer>> = {
  coordinator,
  participant,
  client: clientRenderer(message),
};

export const legend = createLegend([coordinatorStyles, participantStyles], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", legend: "client" },
});
