/** Who asks the chain: clients with one operation at a time, and a web server that sends reads at a fixed rate. */
import {
  defineClient,
  drawAgain,
  listProtocol,
  nextDataOperation,
  pick,
  SECOND,
  numberOf,
  type ClientConfig,
  type Settings,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { MASTER, SERVER, type Chain, type ChainMessage, type ReceivedMessage } from "./messages.ts";
import { readsAnywhere } from "./server.ts";

export const keys = ["x", "y"];

export const clientConfig: ClientConfig = {
  servers: SERVER,
  thinkLow: SECOND / 10,
  thinkHigh: SECOND / 2,
  attempt: 2 * SECOND,
  timeout: 8 * SECOND,
  retry: SECOND / 4,
};

/** c1 mostly writes, c2 mostly reads. A client learns the chain from the answers that it gets. */
export const clientNode = defineClient<
  ClientConfig,
  Pick<Chain, "chain"> & Pick<Settings, "rules">
>({
  initialState: ({ settings }, _, chain) => ({ chain, rules: settings.rules }),
  nextOperation: ({ op, id }, random) =>
    nextDataOperation({ type: "data", keys, reads: id === "c1" ? 0.2 : 0.95 }, random, op + 1, id),
  firstTarget(client, { f }, random) {
    if (f === "write") return client.chain[0]!;
    return readsAnywhere(client) ? pick(drawAgain(random, 3), client.chain) : client.chain.at(-1)!;
  },
  onReply: (_, __, { chain }: ReceivedMessage<"ClientReply">) => ({ chain }),
  // The chain that it knew didn't help, so the next operation continues the search where this one stopped.
  onTimeout: ({ target }) => ({ chain: [target] }),
});

/** Returns how many reads of x the web server sends per second, or 0 if there is no web server. */
export function offeredLoad(load = "off"): number {
  return load === "off" ? 0 : load === "on" ? 12_000 : numberOf(load);
}

export type Web = Chain & Settings;

const { machine, assign, send, broadcast, restart } = listProtocol<
  Web,
  typeof logEvents,
  ChainMessage
>()({
  guards: { "not older": (web, { epoch }: ReceivedMessage<"Chain">) => epoch >= web.epoch },
  delays: { nextBatch: () => SECOND / 2 },
});

const requestChain = send(() => ({ to: MASTER, message: { type: "GetChain" } }));
const sendBatch = broadcast((web) => {
  const to = readsAnywhere(web) ? web.chain : web.chain.slice(-1);
  const count = Math.round(offeredLoad(web.parameters["load"]) / 2 / to.length);
  return { to, message: { type: "Reads", key: "x", count } };
});

export const webNode = machine({
  id: "web",
  context: ({ input }) => ({ ...input.settings, epoch: 0, chain: [] }),
  entry: requestChain,
  after: { nextBatch: { actions: [sendBatch, requestChain, restart("nextBatch")] } },
  on: {
    Chain: {
      guard: "not older",
      target: ".reading",
      actions: assign((_, { epoch, chain }: ReceivedMessage<"Chain">) => ({ epoch, chain })),
    },
  },
  initial: "starting",
  states: { starting: {}, reading: {} },
});
