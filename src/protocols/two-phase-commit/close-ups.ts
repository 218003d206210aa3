/** Close-ups of the coordinator's ballot, of the logs on disk, and of the party that the client ends up with. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
  type Token,
} from "#sdk";
import type { CoordinatorRecord } from "./coordinator-state.ts";
import type { Tx } from "./messages.ts";
import type { ParticipantRecord } from "./participant-state.ts";
import { COORDINATOR, coordinatorIn, PARTICIPANT } from "./selectors.ts";
import { EMBLEMS } from "./topology.ts";
import { INKS } from "./view.ts";

const coordinators = nodeSelectors(COORDINATOR);
const participants = nodeSelectors(PARTICIPANT);

type Votes = Readonly<Record<NodeId, { readonly tx: Tx; readonly isYes: boolean }>>;

/** Shows the votes that have reached the coordinator for its latest transaction, and its decision. */
export const ballot = defineChecks().defineMetric<Votes>({
  id: "ballot",
  current: true,
  start: () => ({}),
  on: {
    deliver(votes, { peer, data }) {
      const { type, tx } = data.message as { readonly type: string; readonly tx: Tx };
      return type === "Yes" || type === "No"
        ? { ...votes, [peer]: { tx, isYes: type === "Yes" } }
        : votes;
    },
  },
  read: () => [],
  figure(votes, world) {
    const latest = coordinatorIn(coordinators.one(world))?.transactions.at(-1);
    const cards = Object.entries(EMBLEMS).map(([title, emblem], i): Card => {
      const vote = votes[title];
      const card: Card = { title, emblem, ...(i > 0 && { link: { sign: "+" } }) };
      if (!vote || vote.tx !== latest?.tx) return { ...card, state: "open", stamp: "?" };
      return {
        ...card,
        tone: "follower",
        severity: vote.isYes ? "good" : "bad",
        stamp: vote.isYes ? "yes" : "no",
      };
    });
    const decision: Card = latest?.decision
      ? {
          emblem: latest.decision === "commit" ? "party-popper" : "no-entry",
          title: latest.decision,
          epoch: valueColor(INKS[latest.decision]),
        }
      : { value: "?", state: "open" };
    return {
      type: "cards",
      title: "Counting the votes",
      rows: [{ cards: [...cards, { ...decision, link: { sign: "=" } }] }],
    };
  },
});

const entry = (text: string, ink: string): Token => ({ text, epoch: valueColor(ink) });

/** Shows what each node has on disk about its latest transaction. A crash doesn't change it. */
export const logs = figureMetric("logs", (world) => {
  const shops = participants.all(world).filter(({ spec }) => spec.id in EMBLEMS);
  const cards = [coordinators.one(world), ...shops].map(({ spec: { id }, disk, status }): Card => {
    const log = disk["log"] as readonly (CoordinatorRecord | ParticipantRecord)[] | undefined;
    const record = log?.at(-1);
    const last = record && ("decision" in record ? (record.decision ?? "began") : record.status);
    const token: Token = !last
      ? { text: "empty", state: "open" }
      : last === "commit" || last === "abort"
        ? entry(last, INKS[last])
        : entry(last === "yes" ? "voted yes" : "started", INKS.undecided);
    return {
      title: id,
      emblem: "floppy-disk",
      tokens: [token],
      ...(status === "crashed" && { severity: "bad", stamp: "down" }),
    };
  });
  return { type: "cards", title: "The log on each disk", rows: [{ cards }] };
});

/** Shows which parts of the latest booking are committed, and how the client feels about that. */
export const party = figureMetric("party", (world) => {
  const shops = participants.all(world).filter(({ spec }) => spec.id in EMBLEMS);
  const statuses = shops.map(
    ({ disk }) => (disk["log"] as readonly ParticipantRecord[] | undefined)?.at(-1)?.status,
  );
  // Aborting everywhere is safe, so only a mixed outcome is drawn as a failure.
  const isMixed = statuses.includes("abort") && statuses.includes("commit");
  const cards = shops.map(({ spec: { id } }, i): Card => ({
    title: id,
    emblem: EMBLEMS[id]!,
    ...(statuses[i] === "commit"
      ? { epoch: valueColor(INKS.commit), severity: "good", stamp: "booked" }
      : statuses[i] === "abort"
        ? { state: "idle", severity: isMixed ? "bad" : "plain", stamp: "aborted" }
        : { state: "open", stamp: "waiting" }),
  }));
  const emblem = statuses.includes("abort")
    ? isMixed
      ? "crying-face"
      : "neutral-face"
    : statuses.every((status) => status === "commit")
      ? "partying-face"
      : "hourglass-not-done";
  return {
    type: "cards",
    title: "Monday’s party",
    rows: [{ cards: [...cards, { title: "c1", tone: "client", emblem, link: { sign: "=" } }] }],
  };
});
