/** The nodes of two-phase commit, with the states and messages that the third phase adds. */
import type { Cell, Presenter } from "../../sdk/view/view.ts";
import { clientPresenter } from "../../protocols/client-view.ts";
import { legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import * as twoPhase from "../../protocols/two-phase-commit/view.ts";
import type { Coordinator } from "./coordinator.ts";
import { notes } from "./en/notes.ts";
import type { Message } from "./messages.ts";
import type { Participant, Progress } from "./participant.ts";

const { look, coordinatorLook, participantLook } = twoPhase;

const messages: MessageLooks<Message> = {
  ...twoPhase.messages,
  PreCommit: look("triangle", "leader", "pre-commit"),
  PreAbort: look("triangle", "candidate", "pre-abort"),
  PreAck: look("triangle", "follower", "ack"),
  StateReq: look("square", "candidate", "your state?"),
  State: {
    ...look("circle", "candidate", "its state"),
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
const labelled = messageView(messages);

/** A space–time diagram numbers a phase once, where it is sent: labels on all its arrows would overlap. */
const message: typeof labelled = (sent) => {
  const view = labelled(sent);
  return { ...view, mark: MARKS[sent.type] ?? "" };
};

/** The open cell of a transaction shows its pre-commit or pre-abort. */
function marked(
  cells: readonly Cell[] = [],
  { tx, stance }: Pick<Progress, "tx" | "stance"> = { tx: 0, stance: "uncertain" },
): readonly Cell[] {
  if (stance === "uncertain") return cells;
  const [text, means] = stance === "committable" ? ["P", "pre-commit"] : ["PA", "pre-abort"];
  return cells.map((cell) =>
    cell.epoch === tx && !cell.settled ? { ...cell, text, title: `T${tx}: ${means}` } : cell,
  );
}

const busy = coordinatorLook.modes["busy.collecting"]!;
const coordinatorModes = {
  ...coordinatorLook.modes,
  "busy.preCommitting": { ...busy, ring: "ackTimeout" },
  "busy.asking": { ...busy, ring: "askInterval" },
};

const coordinator = presenterOf<Coordinator, Pick<Coordinator, "preCommitted">>({
  modes: coordinatorModes,
  notes,
  message,
  help: {
    ...coordinatorLook.help,
    log: "The decisions that it has written down.",
    "last pre-commit": "If it finds this transaction undecided after a crash, it has to ask.",
  },
  view(here, mode) {
    const { preCommitted: tx, acks, participants } = here;
    const view = coordinatorLook.view(here, mode);
    return {
      ...view,
      cells: marked(view.cells, { tx, stance: "committable" }),
      fields: [...onDisk({ "last pre-commit": tx === 0 ? null : `T${tx}` }), ...view.fields!],
      ...(mode === "busy.preCommitting" && {
        caption: `T${tx}: ${acks.length} of ${participants.length} acks`,
      }),
      ...(mode === "busy.asking" && { caption: `T${tx}: asks for the decision` }),
    };
  },
  down({ preCommitted: tx = 0, ...disk }) {
    const view = coordinatorLook.down!(disk);
    return { ...view, cells: marked(view.cells, { tx, stance: "committable" }) };
  },
});

const waits = (role: string, shape: ModeLook["shape"]): ModeLook => ({
  role,
  tone: "candidate",
  shape,
  ring: "decisionTimeout",
  means: role,
});
const participantModes: Readonly<Record<string, ModeLook>> = {
  ...participantLook.modes,
  "prepared.waiting": waits("uncertain", "dashed"),
  "prepared.waiting.committable": waits("committable", "circle"),
  "prepared.waiting.abortable": waits("abortable", "square"),
  "prepared.blocked": waits("blocked", "diamond"),
  "prepared.backup": {
    role: "backup",
    tone: "leader",
    shape: "dashed",
    ring: "answerTimeout",
    means: "backup coordinator",
  },
};

const participant = presenterOf<Participant, Pick<Participant, "progress">>({
  modes: participantModes,
  notes,
  message,
  help: {
    ...participantLook.help,
    state: "What it answers when a backup coordinator asks.",
    attempt:
      "The latest attempt to finish the transaction that it has answered. 0 is the coordinator’s.",
  },
  view(here, mode) {
    const { stance, attempt } = here.progress;
    const view = participantLook.view(here, mode);
    const own = mode.startsWith("prepared") ? onDisk({ state: stance, attempt }) : [];
    return { ...view, cells: marked(view.cells, here.progress), fields: [...own, ...view.fields!] };
  },
  down({ progress, ...disk }) {
    const view = participantLook.down!(disk);
    return { ...view, cells: marked(view.cells, progress) };
  },
});

export const presenters: Readonly<Record<string, Presenter>> = {
  coordinator,
  participant,
  client: clientPresenter(message),
};

export const legend = legendOf([coordinatorModes, participantModes], {
  ...messages,
  ClientRequest: { glyph: "diamond", tone: "client", label: "", means: "client" },
});
