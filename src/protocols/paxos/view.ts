/** How proposers, acceptors and learners show: a number is an epoch, so a round has one colour wherever it is seen. */
import { ruleOn } from "../../kernel/settings.ts";
import type { Badge, Cell, Presenter } from "../../sdk/view/view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../look.ts";
import type { MessageLooks, ModeLook } from "../look.ts";
import type { AcceptorContext, AcceptorDisk } from "./acceptor-state.ts";
import { help } from "./en/help.ts";
import type { LearnerContext, LearnerDisk } from "./learner.ts";
import type { Ballot, PaxosMessage, Proposal } from "./messages.ts";
import { notes } from "./en/notes.ts";
import { binding, type ProposerContext } from "./proposer-state.ts";
import { ACCEPTOR, LEARNER, PROPOSER } from "./world.ts";

const messages: MessageLooks<PaxosMessage> = {
  Prepare: {
    glyph: "square",
    tone: "candidate",
    label: ({ number }) => `prepare ${number}`,
    means: "prepare",
  },
  Promise: {
    glyph: "circle",
    tone: "follower",
    label: ({ number, accepted }) =>
      `promise ${number}${accepted ? `, has ${printProposal(accepted)}` : ""}`,
    means: "promise",
  },
  Accept: {
    glyph: "triangle",
    tone: "leader",
    label: (proposal) => `accept ${printProposal(proposal)}`,
    means: "accept",
  },
  Accepted: {
    glyph: "star",
    tone: "follower",
    label: (proposal) => `accepted ${printProposal(proposal)}`,
    means: "accepted",
  },
  Nack: {
    glyph: "cross",
    tone: "crashed",
    label: ({ number, promised }) => `no to ${number}: promised ${promised}`,
    means: "refused",
  },
  Ask: {
    glyph: "ring",
    tone: "client",
    label: "what is accepted?",
    means: "what is accepted?",
  },
};

const message = messageView(messages);

/** `5: fig`. */
function printProposal(proposal: Proposal | null): string {
  return proposal === null ? "none" : `${proposal.number}: ${proposal.value}`;
}

function badgeOf(number: Ballot, title: string): { readonly badge?: Badge } {
  return number === 0 ? {} : { badge: { text: String(number), epoch: number, title } };
}

function cellOf({ number, value }: Proposal, settled: boolean, title: string): Cell {
  return { text: `${number}: ${value}`, epoch: number, settled, title };
}

// ── A proposer ────────────────────────────────────────────────────────────────────────────────────────────────

const proposerModes = {
  idle: { role: "proposer", tone: "plain", shape: "hexagon", ring: "begin", means: "proposer" },
  preparing: {
    role: "preparing",
    tone: "candidate",
    shape: "dashed",
    ring: "phaseTimeout",
    means: "asks for promises",
  },
  accepting: {
    role: "proposing",
    tone: "leader",
    shape: "hexagon",
    ring: "phaseTimeout",
    means: "asks to accept",
  },
  backingOff: { role: "waiting", tone: "plain", shape: "hexagon", ring: "backoff" },
  done: { role: "done", tone: "leader", shape: "hexagon", ring: "again", crown: true },
} satisfies Record<string, ModeLook>;

const numberField = (number: Ballot) => onDisk({ number: number || "none" });

function proposerCaption(mode: string, proposer: ProposerContext): string {
  const { promises, acceptedBy, acceptors, proposal, config } = proposer;
  switch (mode) {
    case "preparing":
      return `${promises.length} of ${acceptors.length} promised`;
    case "accepting":
      return `${proposal!.value}: ${acceptedBy.length} of ${acceptors.length} accepted`;
    case "done":
      return `${proposal!.value} is chosen`;
    default:
      return `wants ${config.value}`;
  }
}

const proposerPresenter = presenterOf<ProposerContext, Pick<ProposerContext, "number">>({
  modes: proposerModes,
  notes,
  help,
  message,
  view(proposer, mode) {
    const { number, heard, promises, proposal, acceptedBy, failures, config } = proposer;
    const votes = promises.map(({ from, accepted }) =>
      accepted ? `${from} (${printProposal(accepted)})` : from,
    );
    return {
      ...badgeOf(number, `its round has number ${number}`),
      caption: proposerCaption(mode, proposer),
      cells:
        proposal === null || mode === "backingOff" ? [] : [proposedCell(proposal, mode === "done")],
      fields: [
        ...numberField(number),
        ...inMemory({
          "own value": config.value,
          promises: votes.join(" ") || "none",
          "bound to": printProposal(binding(proposer)),
          proposal: printProposal(proposal),
          "accepted by": acceptedBy.join(" ") || "nobody",
          "highest heard": heard || "none",
          failures,
        }),
      ],
    };
  },
  down: ({ number = 0 }) => ({
    fields: numberField(number),
    ...badgeOf(number, `its last round had number ${number}`),
  }),
});

function proposedCell(proposal: Proposal, chosen: boolean): Cell {
  const { number, value } = proposal;
  return chosen
    ? cellOf(proposal, true, `${value} is chosen, under number ${number}`)
    : cellOf(proposal, false, `it proposes ${value} under number ${number}`);
}

// ── An acceptor ───────────────────────────────────────────────────────────────────────────────────────────────

const acceptorModes = {
  ready: { role: "acceptor", tone: "follower", shape: "circle", means: "acceptor" },
  writing: { role: "acceptor", tone: "follower", shape: "circle", ring: "write" },
} satisfies Record<string, ModeLook>;

/** What an acceptor has promised and accepted. `fields`: where it keeps that. */
function acceptorHoldings(
  { promised = 0, accepted = null }: Partial<AcceptorDisk>,
  fields: typeof onDisk,
) {
  return {
    ...badgeOf(promised, `has promised to accept nothing below ${promised}`),
    // It cannot know whether what it has accepted is chosen: a higher number may replace it.
    cells: accepted
      ? [cellOf(accepted, false, `has accepted ${accepted.value} under number ${accepted.number}`)]
      : [],
    fields: fields({ promised: promised || "none", accepted: printProposal(accepted) }),
  };
}

const acceptorPresenter = presenterOf<AcceptorContext, AcceptorDisk>({
  modes: acceptorModes,
  notes,
  help,
  message,
  view(acceptor, mode) {
    const keeps = ruleOn(acceptor, "durable-acceptor") ? onDisk : inMemory;
    const { fields, ...holdings } = acceptorHoldings(acceptor, keeps);
    return {
      ...holdings,
      ...(mode === "writing" ? { caption: "writing …" } : {}),
      fields: [...fields, ...inMemory({ writing: acceptor.withheld.length || "nothing" })],
    };
  },
  down: (disk) => acceptorHoldings(disk, onDisk),
});

// ── A learner ─────────────────────────────────────────────────────────────────────────────────────────────────

const learnerModes = {
  learned: { role: "learner", tone: "client", shape: "square", means: "learner" },
  learning: { role: "learner", tone: "plain", shape: "square", ring: "ask" },
} satisfies Record<string, ModeLook>;

function learnerHoldings({ learned = null, contradicted = null }: Partial<LearnerDisk>) {
  const conflict = contradicted === null ? {} : { conflict: true };
  return {
    cells: [learned, contradicted]
      .filter((proposal) => proposal !== null)
      .map((each) => ({
        ...cellOf(each, true, `knows that ${each.value} is chosen, under number ${each.number}`),
        ...conflict,
      })),
    fields: onDisk({
      learned: printProposal(learned),
      "contradicted by": printProposal(contradicted),
    }),
  };
}

function learnerCaption({ learned, contradicted, tallies, acceptors }: LearnerContext): string {
  if (learned)
    return contradicted ? `${learned.value} or ${contradicted.value}?` : `it is ${learned.value}`;
  const [newest] = tallies;
  return newest
    ? `${newest.value}: ${newest.by.length} of ${acceptors.length} accepted`
    : "has heard nothing";
}

const learnerPresenter = presenterOf<LearnerContext, LearnerDisk>({
  modes: learnerModes,
  notes,
  help,
  message,
  view(learner) {
    const { cells, fields } = learnerHoldings(learner);
    const heard = learner.tallies.map((each) => `${printProposal(each)} (${each.by.join(" ")})`);
    return {
      tone: learnerModes.learned.tone,
      caption: learnerCaption(learner),
      cells,
      fields: [...fields, ...inMemory({ "has heard": heard.join(", ") || "nothing" })],
    };
  },
  down: learnerHoldings,
});

export const paxosPresenters: Readonly<Record<string, Presenter>> = {
  [PROPOSER]: proposerPresenter,
  [ACCEPTOR]: acceptorPresenter,
  [LEARNER]: learnerPresenter,
};

export const paxosLegend = legendOf([proposerModes, acceptorModes, learnerModes], messages);
