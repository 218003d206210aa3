/** A movie theater's public API: its paths, API keys, and HTTP status codes. */
import type { ClientReply, ClientRequest, NodeId } from "#sdk";

/** A client's request. The operation's `key` is the path. */
export interface ApiRequest extends ClientRequest {
  readonly apiKey: string;
}

export const STABLE = "films";
/** A new version of the stable service. */
export const CANARY = "films2";

/** The service for each path. */
export const ROUTES: Readonly<Record<string, NodeId>> = { films: STABLE, tickets: "tickets" };

/** The valid API keys, by owner. */
export const API_KEYS = { alice: "k7Qa", bot: "m2Xb" };
export const isIssued = (apiKey: string) => Object.values(API_KEYS).includes(apiKey);

const STATUSES = {
  200: "200 OK",
  401: "401 Unauthorized",
  404: "404 Not Found",
  429: "429 Too Many Requests",
  504: "504 Gateway Timeout",
};
export type Status = keyof typeof STATUSES;

/** Builds the response to a client. After a 504, the service may still do the work. */
export const replyWith = (op: number, status: Status): ClientReply => ({
  type: "ClientReply",
  op,
  ok: status === 200,
  value: STATUSES[status],
  leader: null,
  ...(status !== 200 && { reason: STATUSES[status] }),
  ...(status === 504 && { unknown: true }),
});
