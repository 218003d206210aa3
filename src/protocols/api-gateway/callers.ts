/** The API's callers: apps, which wait for each response, and a bot, which sends at a fixed rate and ignores responses. */
import {
  defineClient,
  pick,
  protocol,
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
  /** The bot alternates between these gateways. */
  readonly gateways: readonly NodeId[];
  readonly sent: number;
}

const { machine, action, applySettings } = protocol<ApiRequest, Record<never, never>, Bot>()({
  initialContext: ({ settings, members }) => ({
    parameters: settings.parameters,
    gateways: members["gateway"]!,
    sent: 0,
  }),
  guards: {
    on: ({ parameters }) => numberOf(parameters["bot"]) > 0,
    off: ({ parameters }) => numberOf(parameters["bot"]) === 0,
  },
  delays: {
    nextRequest: ({ parameters }) => Math.round(SECOND / (numberOf(parameters["bot"]) || 1)),
  },
});

const sendRequest = action((node) => {
  const { gateways, sent } = node.context;
  node.send(gateways[sent % gateways.length]!, {
    type: "ClientRequest",
    op: sent + 1,
    operation: { f: "request", key: "films" },
    apiKey: API_KEYS.bot,
  });
  node.assign({ sent: sent + 1 });
  node.restartTimer("nextRequest");
});

export const botNode = machine({
  id: "bot",
  on: { settings: { actions: applySettings({ bot: ["nextRequest"] }) } },
  initial: "idle",
  states: {
    idle: { always: { guard: "on", target: "sending" } },
    sending: {
      always: { guard: "off", target: "idle" },
      after: { nextRequest: { actions: sendRequest } },
    },
  },
});
