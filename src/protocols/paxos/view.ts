/** How proposers, acceptors and learners show: a number is an epoch, so a round has one colour wherever it is seen. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  ruleOn,
  type Badge,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type StateStyle,
} from "#sdk";
import type { AcceptorContext, AcceptorDisk } from "./acceptor-state.ts";
import { help, logEvents } from "./text.ts";
import type { LearnerContext, LearnerDisk } from "./learner.ts";
import type { Ballot, PaxosMessage, Proposal } from "./messages.ts";
import { binding, type ProposerContext } from "./proposer-state.ts";
import { ACCEPTOR, LEARNER, PROPOSER } from "./selectors.ts";

const messages: MessageStyles<PaxosMessage> = {
  Prepare: {
    glyph: "square",
    tone: "candidate",
    label: ({ number }) => `prepare ${number}`,
    legend: "prepare",
  },
  Promise: {
    glyph: "circle",
    tone: "follower",
    label: ({ number, accepted }) =>
      `promise ${number}${accepted ? `, has ${formatProposal(accepted)}` : ""}`,
    legend: "promise",
  },
  Accept: {
    glyph: "triangle",
    tone: "leader",
    label: (proposal) => `accept ${formatProposal(proposal)}`,
    legend: "accept",
  },
  Accepted: {
    glyph: "star",
    tone: "follower",
    label: (proposal) => `accepted ${formatProposal(proposal)}`,
    legend: "accepted",
  },
  Nack: {
    glyph: "cross",
    tone: "crashed",
    label: ({ number, promised }) => `no to ${number}: promised ${promised}`,
    legend: "refused",
  },
  Ask: {
    glyph: "ring",
    tone: "client",
    label: "what is accepted?",
    legend: "what is accepted?",
  },
};

const message = createMessageRenderer(messages);

/** `5: fig`. */
function formatProposal(proposal: Proposal | null): string {
  return proposal === null ? "none" : `${proposal.number}: ${proposal.value}`;
}

function badgeOf(number: Ballot, title: string): { readonly badge?: Badge } {
  return number === 0 ? {} : { badge: { text: String(number), epoch: number, title } };
}

function cellOf({ number, value }: Proposal, settled: boolean, title: string): Cell {
  return { text: `${number}: ${value}`, epoch: number, settled, title };
}

// ── A proposer ────────────────────────────────────────────────────────────────────────────────────────────────

const proposerStyles = {
  idle: { role: "proposer", tone: "plain", shape: "hexagon", ring: "begin", legend: "proposer" },
  preparing: {
    role: "preparing",
    tone: "candidate",
    shape: "dashed",
    ring: "phaseTimeout",
    legend: "asks for promises",
  },
  accepting: {
    role: "proposing",
    tone: "leader",
    shape: "hexagon",
    ring: "phaseTimeout",
    legend: "asks to accept",
  },
  backingOff: { role: "waiting", tone: "plain", shape: "hexagon", ring: "backoff" },
  done: { role: "done", tone: "leader", shape: "hexagon", ring: "again", isLeader: true },
} satisfies Record<string, StateStyle>;

const numberField = (number: Ballot) => onDisk({ number: number || "none" });

function proposerCaption(stateName: string, proposer: ProposerContext): string {
  const { promises, acceptedBy, acceptors, proposal, config } = proposer;
  switch (stateName) {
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

const proposerRenderer = createRenderer<ProposerContext, Pick<ProposerContext, "number">>({
  body: "server",
  stateStyles: proposerStyles,
  logEvents,
  help,
  message,
  view(proposer, stateName) {
    const { number, heard, promises, proposal, acceptedBy, failures, config } = proposer;
    const votes = promises.map(({ from, accepted }) =>
      accepted ? `${from} (${formatProposal(accepted)})` : from,
    );
    return {
      ...badgeOf(number, `its round has number ${number}`),
      caption: proposerCaption(stateName, proposer),
      cells:
        proposal === null || stateName === "backingOff"
          ? []
          : [proposedCell(proposal, stateName === "done")],
      fields: [
        ...numberField(number),
        ...inMemory({
          "own value": config.value,
          promises: votes.join(" ") || "none",
          "bound to": formatProposal(binding(proposer)),
          proposal: formatProposal(proposal),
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

const acceptorStyles = {
  ready: { role: "acceptor", tone: "follower", shape: "circle", legend: "acceptor" },
  writing: { role: "acceptor", tone: "follower", shape: "circle", ring: "write" },
} satisfies Record<string, StateStyle>;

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
    fields: fields({ promised: promised || "none", accepted: formatProposal(accepted) }),
  };
}

const acceptorRenderer = createRenderer<AcceptorContext, AcceptorDisk>({
  body: "database",
  stateStyles: acceptorStyles,
  logEvents,
  help,
  message,
  view(acceptor, stateName) {
    const keeps = ruleOn(acceptor, "durable-acceptor") ? onDisk : inMemory;
    const { fields, ...holdings } = acceptorHoldings(acceptor, keeps);
    return {
      ...holdings,
      ...(stateName === "writing" ? { caption: "writing …" } : {}),
      fields: [...fields, ...inMemory({ writing: acceptor.withheld.length || "nothing" })],
    };
  },
  down: (disk) => acceptorHoldings(disk, onDisk),
});

// ── A learner ─────────────────────────────────────────────────────────────────────────────────────────────────

const learnerStyles = {
  learned: { role: "learner", tone: "client", shape: "square", legend: "learner" },
  learning: { role: "learner", tone: "plain", shape: "square", ring: "ask" },
} satisfies Record<string, StateStyle>;

function learnerHoldings({ learned = null, contradicted = null }: Partial<LearnerDisk>) {
  const conflict = contradicted === null ? {} : { conflict: true };
  return {
    cells: [learned, contradicted]
      .filter((proposal) => proposal !== null)
      .map((proposal) => ({
        ...cellOf(
          proposal,
          true,
          `knows that ${proposal.value} is chosen, under number ${proposal.number}`,
        ),
        ...conflict,
      })),
    fields: onDisk({
      learned: formatProposal(learned),
      "contradicted by": formatProposal(contradicted),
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

const learnerRenderer = createRenderer<LearnerContext, LearnerDisk>({
  body: "server",
  stateStyles: learnerStyles,
  logEvents,
  help,
  message,
  view(learner) {
    const { cells, fields } = learnerHoldings(learner);
    const heard = learner.tallies.map(
      (tally) => `${formatProposal(tally)} (${tally.by.join(" ")})`,
    );
    return {
      tone: learnerStyles.learned.tone,
      caption: learnerCaption(learner),
      cells,
      fields: [...fields, ...inMemory({ "has heard": heard.join(", ") || "nothing" })],
    };
  },
  down: learnerHoldings,
});

export const paxosRenderers: Readonly<Record<string, NodeRenderer>> = {
  [PROPOSER]: proposerRenderer,
  [ACCEPTOR]: acceptorRenderer,
  [LEARNER]: learnerRenderer,
};

export const paxosLegend = createLegend([proposerStyles, acceptorStyles, learnerStyles], messages);
