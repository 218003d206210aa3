/** Close-ups of the jam that two proposers make together, and of how a proposer picks its value. */
import { figureMetric, valueColor, type Card, type Token, type World } from "#sdk";
import type { PaxosMessage } from "./messages.ts";
import { binding, type ProposerContext, type Vote } from "./proposer-state.ts";
import { proposers } from "./selectors.ts";

const JARS = 6;

const chip = (text: string): Token => ({ text, epoch: valueColor(text) });

/** Shows the first proposer's labels and the second one's jars. Each acts on the value that it believes is chosen. */
export const jars = figureMetric("jars", (world) => {
  const [printer, filler] = proposers.all(world).map((node) => ({
    id: node.spec.id,
    value: node.stateName === "done" ? proposers.getContext(node)?.proposal?.value : undefined,
  }));
  if (!printer || !filler) return null;
  const card = (title: string, emblem: string, value: string | undefined): Card => ({
    title,
    tokens: Array.from({ length: JARS }, () => ({
      emblem,
      ...(!value && { state: "open" }),
    })),
    tokensPerLine: JARS / 2,
    ...(value ? { value, epoch: valueColor(value) } : { value: "?", state: "open" }),
  });
  const [ready, match] = [Boolean(printer.value && filler.value), printer.value === filler.value];
  const cards: Card[] = [
    card(`${printer.id}’s labels`, "label", printer.value),
    {
      ...card(`${filler.id}’s jars`, "jar", filler.value),
      link: { sign: !ready ? "+" : match ? "=" : "≠" },
    },
    {
      title: "Batch",
      link: { sign: "to" },
      ...(!ready
        ? { emblem: "delivery-truck", state: "idle", stamp: "waiting" }
        : match
          ? { emblem: "delivery-truck", severity: "good", stamp: "ship it" }
          : { emblem: "ambulance", severity: "bad", stamp: "recall" }),
    },
  ];
  return { type: "cards", title: "Tonight’s 10,000 jars", rows: [{ cards }] };
});

/** Returns the promises that a proposer has received for its ballot, and those that are on their way to it. */
function promisesTo({ id, number, promises }: ProposerContext, { packets, nodes }: World): Vote[] {
  const inFlight = packets.values().flatMap(({ from, to, fate, message: sent }) => {
    const message = sent as PaxosMessage;
    return message.type === "Promise" &&
      message.number === number &&
      nodes[to]!.spec.id === id &&
      fate === "arrives"
      ? { from: nodes[from]!.spec.id, accepted: message.accepted }
      : [];
  });
  return [...promises, ...inFlight];
}

/** Shows what each acceptor reported to the running proposer with the highest ballot, and what it then proposed. */
export const reports = figureMetric("reports", (world) => {
  const proposer = proposers
    .all(world)
    .flatMap((node) => proposers.getContext(node) ?? [])
    .toSorted((a, b) => b.number - a.number)[0];
  if (!proposer) return null;
  const { id, acceptors, proposal, config } = proposer;
  const [promises, highest] = [promisesTo(proposer, world), proposal && binding(proposer)];
  const hasChoice = promises.filter(({ accepted }) => accepted).length > 1;
  const heard = acceptors.map((title): Card => {
    const report = promises.find(({ from }) => from === title)?.accepted;
    if (report === undefined) return { title, value: "?", state: "open" };
    if (report === null) return { title, tokens: [{ text: "nothing", state: "open" }] };
    return {
      title,
      epoch: valueColor(report.value),
      tokens: [chip(report.value), { text: `ballot ${report.number}` }],
      tokensPerLine: 1,
      ...(report.number === highest?.number && {
        state: "current",
        ...(hasChoice && { stamp: "highest" }),
      }),
    };
  });
  const verdict: Card = !highest
    ? { stamp: "own value" }
    : highest.value === proposal?.value
      ? { severity: "good", stamp: "adopted" }
      : { severity: "bad", stamp: "ignored it" };
  const pick: Card = {
    title: "Proposal",
    link: { sign: "to" },
    ...(proposal
      ? { value: proposal.value, epoch: valueColor(proposal.value), ...verdict }
      : { value: "?", state: "open" }),
  };
  return {
    type: "cards",
    title: `${id} wants ${config.value}, and hears…`,
    rows: [{ cards: [...heard, pick] }],
  };
});
