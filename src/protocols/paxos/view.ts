/**
 * Draws a proposer with the replies that it has collected, an acceptor with its accepted value, and a learner with
 * the result.
 */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  majority,
  ruleOn,
  type Badge,
  type Cell,
  type MessageStyles,
  type NodeRenderer,
  type NodeView,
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
    varies: ({ value }) => ({ value }),
    legend: "accept",
  },
  Accepted: {
    glyph: "star",
    tone: "follower",
    label: (proposal) => `accepted ${formatProposal(proposal)}`,
    varies: ({ value }) => ({ value }),
    legend: "accepted",
  },
  Nack: {
    glyph: "cross",
    tone: "crashed",
    label: ({ number, promised }) => `reject ${number}: promised ${promised}`,
    legend: "rejected",
  },
  Ask: {
    glyph: "ring",
    tone: "client",
    label: "any value?",
    legend: "any value?",
  },
};

const message = createMessageRenderer(messages);

/** Formats a proposal, as in `5: fig`. */
function formatProposal(proposal: Proposal | null): string {
  return proposal === null ? "none" : `${proposal.number}: ${proposal.value}`;
}

function badgeOf(number: Ballot, title: string): { readonly badge?: Badge } {
  return number === 0 ? {} : { badge: { text: String(number), epoch: number, title } };
}

function cellOf({ number, value }: Proposal, settled: boolean, title: string): Cell {
  return { text: `${number}: ${value}`, epoch: number, settled, title };
}

/** Returns a picture of the fruit that a value names. */
function fruitOf(value: string, label = value): NonNullable<NodeView["photos"]>[number] {
  return { value, label, subject: value === "fig" || value === "kiwi" ? value : "fruit" };
}

// ── A proposer ────────────────────────────────────────────────────────────────────────────────────────────────

const proposerStyles = {
  idle: { role: "proposer", tone: "plain", shape: "hexagon", ring: "begin", legend: "proposer" },
  preparing: {
    role: "preparing",
    tone: "candidate",
    shape: "dashed",
    ring: "phaseTimeout",
    legend: "in phase 1",
  },
  accepting: {
    role: "proposing",
    tone: "leader",
    shape: "hexagon",
    ring: "phaseTimeout",
    legend: "in phase 2",
  },
  backingOff: { role: "waiting", tone: "plain", shape: "hexagon", ring: "backoff" },
  done: { role: "done", tone: "leader", shape: "hexagon", ring: "again" },
} satisfies Record<string, StateStyle>;

const numberField = (number: Ballot) => onDisk({ number: number || "none" });

function proposerCaption(stateName: string, proposer: ProposerContext): string {
  const { promises, acceptedBy, acceptors, proposal, config } = proposer;
  const needed = majority(acceptors.length);
  switch (stateName) {
    case "preparing":
      return `${promises.length} of ${needed} promises`;
    case "accepting":
      return `${acceptedBy.length} of ${needed} yeses`;
    case "done":
      return `${proposal!.value} is chosen`;
    case "backingOff":
      return "backing off";
    default:
      return `wants ${config.value}`;
  }
}

/** Returns whether the proposer is in yet another round after at least three failed ones. */
function isStuck(stateName: string, { failures }: ProposerContext): boolean {
  return failures >= 3 && (stateName === "preparing" || stateName === "accepting");
}

/** Returns the acceptors whose replies the proposer has in its current phase: promises first, then acceptances. */
function certificateOf(
  stateName: string,
  proposer: ProposerContext,
): NonNullable<NodeView["certificate"]> {
  const { promises, proposal, acceptedBy, acceptors, config } = proposer;
  const needed = majority(acceptors.length);
  if (stateName === "preparing")
    return { value: "promises", signers: promises.map(({ from }) => from), needed };
  if (stateName === "accepting" || stateName === "done")
    return { value: proposal!.value, signers: acceptedBy.slice(0, needed), needed };
  return { value: config.value, signers: [], needed };
}

const proposerRenderer = createRenderer<ProposerContext, Pick<ProposerContext, "number">>({
  body: "user",
  room: { certificate: true, status: 1 },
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
      ...badgeOf(number, `its current ballot is ${number}`),
      // A person keeps the same shirt in every phase.
      tone: "plain",
      caption: proposerCaption(stateName, proposer),
      ...(stateName === "done" && { severity: "good" }),
      ...(isStuck(stateName, proposer) && {
        caption: `${failures} rounds failed`,
        severity: "bad",
      }),
      certificate: certificateOf(stateName, proposer),
      cells:
        proposal === null || stateName === "backingOff"
          ? []
          : [proposedCell(proposal, stateName === "done")],
      fields: [
        ...numberField(number),
        ...inMemory({
          "own value": config.value,
          promises: votes.join(" ") || "none",
          "must adopt": formatProposal(binding(proposer)),
          proposal: formatProposal(proposal),
          "accepted by": acceptedBy.join(" ") || "none",
          "highest seen": heard || "none",
          failures,
        }),
      ],
    };
  },
  down: ({ number = 0 }) => ({
    fields: numberField(number),
    ...badgeOf(number, `its last ballot was ${number}`),
  }),
});

function proposedCell(proposal: Proposal, chosen: boolean): Cell {
  const { number, value } = proposal;
  return chosen
    ? cellOf(proposal, true, `${value} is chosen with ballot ${number}`)
    : cellOf(proposal, false, `it proposes ${value} with ballot ${number}`);
}

// ── An acceptor ───────────────────────────────────────────────────────────────────────────────────────────────

const acceptorStyles = {
  ready: { role: "acceptor", tone: "follower", shape: "circle", legend: "acceptor" },
  writing: { role: "acceptor", tone: "follower", shape: "circle", ring: "write" },
} satisfies Record<string, StateStyle>;

/** Returns what an acceptor has promised and accepted. `fields` says whether that is on disk or in memory. */
function acceptorHoldings(
  { promised = 0, accepted = null }: Partial<AcceptorDisk>,
  fields: typeof onDisk,
) {
  return {
    ...badgeOf(promised, `has promised to reject ballots below ${promised}`),
    photos: accepted ? [fruitOf(accepted.value, formatProposal(accepted))] : [],
    // An acceptor can't know whether its value is chosen, so the cell is never settled.
    cells: accepted
      ? [cellOf(accepted, false, `has accepted ${accepted.value} with ballot ${accepted.number}`)]
      : [],
    fields: fields({ promised: promised || "none", accepted: formatProposal(accepted) }),
  };
}

const acceptorRenderer = createRenderer<AcceptorContext, AcceptorDisk>({
  body: "database",
  room: { photos: 1, status: 0 },
  stateStyles: acceptorStyles,
  logEvents,
  help,
  message,
  view(acceptor, stateName) {
    const keeps = ruleOn(acceptor, "durable-acceptor") ? onDisk : inMemory;
    const { fields, ...holdings } = acceptorHoldings(acceptor, keeps);
    return {
      ...holdings,
      ...(stateName === "writing" ? { caption: "writing to disk" } : {}),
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
  const latest = contradicted ?? learned;
  return {
    photos: latest ? [fruitOf(latest.value)] : [],
    cells: [learned, contradicted]
      .filter((proposal) => proposal !== null)
      .map((proposal) => ({
        ...cellOf(
          proposal,
          true,
          `knows that ${proposal.value} is chosen with ballot ${proposal.number}`,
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
    return contradicted ? `${learned.value} or ${contradicted.value}?` : `learned ${learned.value}`;
  const [newest] = tallies;
  return newest ? `${newest.value}: ${newest.by.length} of ${acceptors.length}` : "no value yet";
}

const learnerRenderer = createRenderer<LearnerContext, LearnerDisk>({
  body: "server",
  room: { photos: 1 },
  stateStyles: learnerStyles,
  logEvents,
  help,
  message,
  view(learner) {
    const { photos, cells, fields } = learnerHoldings(learner);
    const heard = learner.tallies.map(
      (tally) => `${formatProposal(tally)} (${tally.by.join(" ")})`,
    );
    return {
      tone: learnerStyles.learned.tone,
      caption: learnerCaption(learner),
      ...(learner.contradicted && { severity: "bad" }),
      photos,
      cells,
      fields: [...fields, ...inMemory({ reports: heard.join(", ") || "nothing" })],
    };
  },
  down: learnerHoldings,
});

export const paxosRenderers: Readonly<Record<string, NodeRenderer>> = {
  [PROPOSER]: proposerRenderer,
  [ACCEPTOR]: acceptorRenderer,
  [LEARNER]: learnerRenderer,
};

/** Returns a node's view without its badge, and with only the value on its picture. */
function withoutBallot<V extends Partial<NodeView>>(view: V): V {
  const photos = view.photos?.map(({ value }) => fruitOf(value));
  const plain = { ...view, ...(photos && { photos }) };
  Reflect.deleteProperty(plain, "badge");
  return plain;
}

/** The same renderers without ballots, for showing what goes wrong before ballots are introduced. */
export const valueRenderers: typeof paxosRenderers = Object.fromEntries(
  Object.entries(paxosRenderers).map(([kind, renderer]): [string, NodeRenderer] => [
    kind,
    {
      ...renderer,
      view: (state, node) => withoutBallot(renderer.view(state, node)),
      down: (disk) => withoutBallot(renderer.down(disk)),
      message(sent, isBrief) {
        const view = message(sent, isBrief);
        return view.value === undefined
          ? view
          : { ...view, label: sent.type === "Accept" ? `${view.value}?` : `yes, ${view.value}` };
      },
    },
  ]),
);

export const paxosLegend = createLegend([proposerStyles, acceptorStyles, learnerStyles], messages);
