/**
 * A weather station numbers its bulletins and broadcasts them to every board. Each board shows the newest bulletin
 * that it has received and ignores any that arrive late. Lost bulletins aren't resent.
 */
import {
  between,
  protocol,
  ruleOn,
  SECOND,
  type NodeId,
  type Settings,
  type BootEvent,
} from "#sdk";
import type { logEvents } from "./text.ts";

export interface Bulletin {
  readonly type: "Bulletin";
  readonly number: number;
}

/** A node's context. The weather station and the boards that display its bulletins all run the same state machine. */
export interface Station {
  readonly rules: Settings["rules"];
  readonly peers: readonly NodeId[];
  /** True for the station, which sends bulletins, and false for a board, which shows them. */
  readonly sends: boolean;
  /** The number of the last bulletin that this node sent or showed, or 0 before the first. */
  readonly number: number;
}

/**
 * The ID of the rule that makes a display board ignore outdated bulletins. If learners turn it off, a board shows every
 * bulletin that arrives.
 */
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
  // Learners see guard and timer names in the statechart.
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

const show = action((node, { number }: Bulletin) => {
  node.log("shown", { number, before: node.context.number });
  node.assign({ number });
});

const ignore = action((node, { number }: Bulletin) => {
  node.log("ignored", { number, before: node.context.number });
});

const logRestart = action((node, { input }: BootEvent) => {
  if ("number" in input.disk) node.log("restarted", { number: node.context.number });
});

/**
 * The behavior of every node. A node starts as a display board and immediately becomes the weather station if
 * `config.sends` is true.
 */
export const station = machine({
  id: "station",
  entry: logRestart,
  initial: "board",
  states: {
    board: {
      always: { guard: "sends bulletins", target: "sender" },
      on: {
        Bulletin: [{ guard: "is newer", actions: show }, { actions: ignore }],
      },
    },
    sender: { after: { nextBulletin: { actions: sendBulletin } } },
  },
});
