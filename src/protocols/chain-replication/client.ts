/** The chain's users: clients that run one operation at a time, and a web server that sends reads at a fixed rate. */
import {
  defineClient,
  drawAgain,
  protocol,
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

/** The key that the lesson’s story uses. Its value is the gate of Bob’s flight. */
export const GATE = "gate";

/** The keys that clients use by themselves: the gate and the baggage belt. */
export const keys = [GATE, "belt"];

export const clientConfig: ClientConfig = {
  servers: SERVER,
  thinkLow: SECOND / 10,
  thinkHigh: SECOND / 2,
  attempt: 2 * SECOND,
  timeout: 8 * SECOND,
  retry: SECOND / 4,
};

/** A client, which learns the chain from the responses that it gets. c1 mostly writes, and c2 mostly reads. */
export const clientNode = defineClient<
  ClientConfig,
  Pick<Chain, "chain"> & Pick<Settings, "rules">
>({
  initialState: ({ settings }, _, chain) => ({ chain, rules: settings.rules }),
  nextOperation({ op, id }, random) {
    const reads = id === "c1" ? 0.2 : 0.95;
    const next = nextDataOperation({ type: "data", keys, reads }, random, op + 1, id);
    // Alice writes odd numbers and Bob writes even ones, so no value is written twice.
    return next.f === "write" ? { ...next, value: 2 * op + Number(id.slice(1)) } : next;
  },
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

const { machine, action, restartTimer } = protocol<ChainMessage, typeof logEvents, Web>()({
  initialContext: ({ settings }) => ({ ...settings, epoch: 0, chain: [] }),
  guards: { "not older": (web, { epoch }: ReceivedMessage<"Chain">) => epoch >= web.epoch },
  delays: { nextBatch: () => SECOND / 2 },
});

const requestChain = action((node) => node.send(MASTER, { type: "GetChain" }));
const adoptChain = action((node, { epoch, chain }: ReceivedMessage<"Chain">) =>
  node.assign({ epoch, chain }),
);
const sendBatch = action((node) => {
  const web = node.context;
  const to = readsAnywhere(web) ? web.chain : web.chain.slice(-1);
  const count = Math.round(offeredLoad(web.parameters["load"]) / 2 / to.length);
  node.send(to, { type: "Reads", key: "x", count });
});

export const webNode = machine({
  id: "web",
  entry: requestChain,
  after: { nextBatch: { actions: [sendBatch, requestChain, restartTimer("nextBatch")] } },
  on: { Chain: { guard: "not older", target: ".reading", actions: adoptChain } },
  initial: "starting",
  states: { starting: {}, reading: {} },
});
