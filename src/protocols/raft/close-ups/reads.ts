/** Close-ups of the two checks that a leader makes before it answers a read with ReadIndex, and of the logs. */
import {
  formatValue,
  figureMetric,
  majority,
  nodeSelectors,
  replicatedLog,
  termAt,
  valueColor,
  type Card,
  type ClientContext,
  type TableRow,
  type World,
} from "#sdk";
import { skipsLeadershipCheck } from "../reads.ts";
import { raftOf, serversOf } from "../selectors.ts";
import type { RaftContext } from "../state.ts";
import { nameOf } from "../view.ts";

const clients = nodeSelectors<ClientContext>("client");

/** Returns the answer that this leader is sending or, if it has none, the one that a client last got for a read. */
function latestAnswer({ served }: RaftContext, world: World): string | null {
  const results = clients.all(world).flatMap((node) => clients.getContext(node)?.last ?? []);
  const read =
    served[0] ??
    results.find(({ operation, outcome }) => operation.f === "read" && outcome === "ok");
  return read ? formatValue(read.value) : null;
}

/** Shows the checks of the leader that has a read waiting, or else of the oldest running leader. */
export const checklist = figureMetric("checklist", (world) => {
  const leaders = serversOf(world)
    .flatMap((node) => (node.stateName === "leader" ? (raftOf(node) ?? []) : []))
    .toSorted((a, b) => b.reads.length - a.reads.length || a.currentTerm - b.currentTerm);
  const leader = leaders[0];
  const cards: [Card, Card, Card] = [
    { title: "Read index", value: "?", state: "open" },
    { title: "Still the leader?", value: "?", state: "open", link: { sign: "+" } },
    { title: "Answer", emblem: "airplane-departure", state: "idle", link: { sign: "to" } },
  ];
  if (!leader) return { type: "cards", title: "There is no leader to ask", rows: [{ cards }] };
  const { id, log, commitIndex, currentTerm, reads, answeredRound, members } = leader;
  const committed = replicatedLog.entryAt(log, commitIndex);
  cards[0] =
    termAt(log, commitIndex) === currentTerm
      ? {
          title: cards[0].title!,
          tokens: [
            {
              text: `#${commitIndex}${committed ? ` ${nameOf(committed.command)}` : ""}`,
              epoch: currentTerm,
            },
          ],
          severity: "good",
          stamp: "known",
        }
      : {
          title: cards[0].title!,
          tokens: [{ text: "no-op pending", state: "open" }],
          severity: "warning",
          stamp: "not yet",
        };
  const answer = reads.length === 0 ? latestAnswer(leader, world) : null;
  if (reads.length > 0 || answer !== null) {
    const { voters } = members.configuration;
    // A read is answered only after a majority has replied to its round, which is the latest one that they replied to.
    const round = reads[0]?.round ?? Math.max(...Object.values(answeredRound));
    const confirmed = voters.filter(
      (voter) => voter === id || (answeredRound[voter] ?? 0) >= round,
    );
    cards[1] = {
      title: cards[1].title!,
      link: { sign: "+" },
      tokens: voters.map((text) => ({
        text,
        ...(confirmed.includes(text) ? { severity: "good" } : { state: "open" }),
      })),
      severity: confirmed.length >= majority(voters.length) ? "good" : "warning",
      stamp: `${confirmed.length} of ${voters.length}`,
    };
    cards[2] =
      answer === null
        ? { ...cards[2], emblem: "hourglass-not-done", state: "open", stamp: "waiting" }
        : {
            ...cards[2],
            value: answer,
            epoch: valueColor(answer),
            state: "current",
            severity: "good",
          };
  }
  if (skipsLeadershipCheck(leader)) {
    const { title } = cards[1];
    cards[1] = {
      title: title!,
      link: { sign: "+" },
      value: "?",
      severity: "bad",
      stamp: "skipped",
    };
    if (answer !== null) cards[2] = { ...cards[2], severity: "warning", stamp: "unchecked" };
  }
  return { type: "cards", title: `Before ${id} answers a read`, rows: [{ cards }] };
});

/** The number of entries shown of each log. */
const ENTRIES = 4;

/** Shows the first entries of each server's log. An entry is dashed until that server knows that it's committed. */
export const logs = figureMetric("logs", (world) => {
  const indexes = Array.from({ length: ENTRIES }, (_, i) => i + 1);
  const rows = serversOf(world).map((node): TableRow => {
    const raft = raftOf(node);
    const cells = indexes.map((index) => {
      const entry = raft && replicatedLog.entryAt(raft.log, index);
      if (!raft || !entry) return null;
      const text = nameOf(entry.command);
      const cell = { text, ...(text !== "no-op" && { epoch: valueColor(text) }) };
      return index > raft.commitIndex ? { ...cell, state: "open" as const } : cell;
    });
    return { label: node.spec.id, cells, ...(!raft && { note: "down" }) };
  });
  return { type: "table", title: "The logs", columns: indexes.map((index) => `#${index}`), rows };
});
