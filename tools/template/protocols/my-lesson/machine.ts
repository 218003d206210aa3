/**
 * A station numbers its bulletins and sends each to every board. A board shows the newest one that it has received: a lower number
 * was overtaken on its way, and is ignored. Nothing is sent again.
 */
import { between, protocol, ruleOn, SECOND, type NodeId, type Settings, type Started } from "#sdk";
import type { logEvents } from "./text.ts";

export interface Bulletin {
  readonly type: "Bulletin";
  readonly number: number;
}

/** What a node knows. */
export interface Station {
  readonly rules: Settings["rules"];
  readonly peers: readonly NodeId[];
  /** Whether it sends bulletins; a board shows them. */
  readonly sends: boolean;
  /** The last bulletin that it has sent, or the one that it shows. */
  readonly number: number;
}

/** Off: a board shows whatever comes. */
export const NEWEST_ONLY = "newest-only";

const { machine, action } = protocol<Bulletin, typeof logEvents, Station>()({
  initialContext: ({ peers, settings, config }) => ({
    rules: settings.rules,
    peers,
    number: 0,
    ...(config as Pick<Station, "sends">),
  }),
  // Durable fields survive a crash. They are written to disk before any message is sent.
  durable: ["number"],
  // A board also saves a bulletin that it receives twice. Most protocols can leave this option out.
  writeUnchanged: true,
  guards: {
    "sends bulletins": ({ sends }) => sends,
    "is newer": (board, bulletin: Bulletin) =>
      !ruleOn(board, NEWEST_ONLY) || bulletin.number > board.number,
  },
  delays: { nextBulletin: (_, random) => between(random, SECOND, 2 * SECOND) },
});

const sendBulletin = action((node) => {
  const number = node.context.number + 1;
  node.assign({ number });
  node.send(node.context.peers, { type: "Bulletin", number });
  node.log("sent", { number });
  node.restartTimer("nextBulletin");
});

const show = action((node, { number }: Bulletin) => node.assign({ number }));

const logArrival = (outcome: "shown" | "ignored") =>
  action((node, { number }: Bulletin) =>
    node.log(outcome, { number, before: node.context.number }),
  );

const logRestart = action((node, { input }: Started) => {
  if ("number" in input.disk) node.log("restarted", { number: node.context.number });
});

/** A node. `config` says whether it `sends`. */
export const station = machine({
  id: "station",
  entry: logRestart,
  initial: "board",
  states: {
    board: {
      always: { guard: "sends bulletins", target: "sender" },
      on: {
        Bulletin: [
          { guard: "is newer", actions: [logArrival("shown"), show] },
          { actions: logArrival("ignored") },
        ],
      },
    },
    sender: { after: { nextBulletin: { actions: sendBulletin } } },
  },
});
