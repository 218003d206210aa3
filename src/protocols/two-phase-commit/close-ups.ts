/** Close-ups of the coordinator's ballot, and of the party that the client ends up with. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  valueColor,
  type Card,
  type NodeId,
} from "#sdk";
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

/** Shows which parts of the latest booking are committed, and how the client feels about that. */
export const party = figureMetric("party", (world) => {
  const shops = participants.all(world).filter(({ spec }) => spec.id in EMBLEMS);
  const statuses = shops.map(
    ({ disk }) => (disk["log"] as readonly ParticipantRecord[] | undefined)?.at(-1)?.status,
  );
  const cards = shops.map(({ spec: { id } }, i): Card => ({
    title: id,
    emblem: EMBLEMS[id]!,
    ...(statuses[i] === "commit"
      ? { epoch: valueColor(INKS.commit), severity: "good", stamp: "booked" }
      : statuses[i] === "abort"
        ? { state: "idle", severity: "bad", stamp: "aborted" }
        : { state: "open", stamp: "waiting" }),
  }));
  const emblem = statuses.includes("abort")
    ? "crying-face"
    : statuses.every((status) => status === "commit")
      ? "partying-face"
      : "hourglass-not-done";
  return {
    type: "cards",
    title: "Monday’s party",
    rows: [{ cards: [...cards, { title: "c1", tone: "client", emblem, link: { sign: "=" } }] }],
  };
});
