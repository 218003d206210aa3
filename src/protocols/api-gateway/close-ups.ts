/** Counts of intruders and rejected requests, and a close-up of the canary's results. */
import { defineChecks, figureMetric, metricValue, type Card, type Token } from "#sdk";
import { API_KEYS, CANARY, STABLE, type ApiRequest } from "./api.ts";
import { gateways, resultsOf } from "./gateway.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, ApiRequest>();

const repeat = (length: number, token: Token): Token[] => Array.from({ length }, () => token);

/** Counts the requests that got through without a valid key. */
export const intruders = defineMetric<number>({
  id: "intruders",
  start: () => 0,
  on: { log: { forwarded: (count, { client }) => count + Number(!(client in API_KEYS)) } },
  read: (count) => [
    metricValue("intruders", "requests allowed with a fake key", count, {
      kind: "current",
      tone: count > 0 ? "bad" : "good",
    }),
  ],
});

/** Counts the requests that were over the rate limit. */
export const rejected = defineMetric<number>({
  id: "rejected",
  start: () => 0,
  on: { log: { throttled: (count) => count + 1 } },
  read: (count) => [metricValue("rejected", "requests rejected with 429", count)],
});

/** The most results of one kind that are drawn as dots. */
const MAX_DOTS = 60;

/** Shows a dot for each request that each version answered or failed. */
export const versions = figureMetric("versions", (world) => {
  const gateway = gateways.getContext(gateways.one(world));
  if (!gateway) return null;
  const isRolledBack = gateway.weight === 0 && resultsOf(gateway, CANARY).failed > 0;
  const cards = [STABLE, CANARY].map((title): Card => {
    const { ok, failed } = resultsOf(gateway, title);
    return {
      title,
      tone: "follower",
      value: ok + failed === 0 ? "none yet" : `${failed} of ${ok + failed} failed`,
      tokensPerLine: 12,
      tokens: [
        ...repeat(Math.min(failed, MAX_DOTS), { severity: "bad" }),
        ...repeat(Math.min(ok, MAX_DOTS), { severity: "good" }),
      ].slice(0, MAX_DOTS),
      stamp: `gets ${title === CANARY ? gateway.weight : 100 - gateway.weight}%`,
      ...(title === CANARY && { link: { sign: "vs." } }),
      ...(title === CANARY && isRolledBack && { severity: "bad", stamp: "rolled back" }),
    };
  });
  return { type: "cards", title: "Results by version", rows: [{ cards }] };
});
