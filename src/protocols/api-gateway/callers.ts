/** Who calls the API: apps, which wait for each answer, and a bot, which sends at a fixed rate and ignores the answers. */
import {
  defineClient,
  listProtocol,
  pick,
  SECOND,
  numberOf,
  type ClientConfig,
  type NodeId,
  type Settings,
} from "#sdk";
import { API_KEYS, ROUTES, type ApiRequest } from "./api.ts";

type AppConfig = ClientConfig & Pick<ApiRequest, "apiKey">;

export const appConfig = (apiKey: string): AppConfig => ({
  apiKey,
  servers: "gateway",
  thinkLow: 3 * SECOND,
  thinkHigh: 5 * SECOND,
  attempt: 2 * SECOND,
  timeout: 3.5 * SECOND,
  retry: SECOND,
});

export const appNode = defineClient<AppConfig, object>({
  initialState: () => ({}),
  nextOperation: (_, random) => ({ f: "request", key: pick(random, Object.keys(ROUTES)) }),
  requestFields: ({ config: { apiKey } }) => ({ apiKey }),
});

export interface Bot extends Pick<Settings, "parameters"> {
  /** It uses them in turn. */
  readonly gateways: readonly NodeId[];
  readonly sent: number;
}

const builder = listProtocol<Bot, Record<never, never>, ApiRequest>()({
  guards: {
    on: ({ parameters }) => numberOf(parameters["bot"]) > 0,
    off: ({ parameters }) => numberOf(parameters["bot"]) === 0,
  },
  delays: {
    nextRequest: ({ parameters }) => Math.round(SECOND / (numberOf(parameters["bot"]) || 1)),
  },
});

const send = [
  builder.send(({ gateways, sent }) => ({
    to: gateways[sent % gateways.length]!,
    message: {
      type: "ClientRequest",
      op: sent + 1,
      operation: { f: "request", key: "films" },
      apiKey: API_KEYS.bot,
    },
  })),
  builder.assign(({ sent }) => ({ sent: sent + 1 })),
];

export const botNode = builder.machine({
  id: "bot",
  context: ({ input }) => ({
    parameters: input.settings.parameters,
    gateways: input.members["gateway"]!,
    sent: 0,
  }),
  on: { settings: { actions: builder.applySettings({ bot: ["nextRequest"] }) } },
  initial: "idle",
  states: {
    idle: { always: { guard: "on", target: "sending" } },
    sending: {
      always: { guard: "off", target: "idle" },
      after: { nextRequest: { actions: [...send, builder.restart("nextRequest")] } },
    },
  },
});
