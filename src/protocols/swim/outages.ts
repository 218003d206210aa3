/** Collects the facts for the race between a member's silence and the suspicion timeout. */
import { defineChecks, numberOf, type Illustration, type Micros, type NodeId } from "#sdk";
import { suspicionTimeout } from "./parameters.ts";
import type { logEvents } from "./text.ts";

export interface Outage {
  readonly member: NodeId;
  readonly kind: "paused" | "crashed";
  readonly from: Micros;
  readonly to: Micros | null;
  /** The first suspicion's start and deadline, or null until there is one. */
  readonly countdown: { readonly from: Micros; readonly to: Micros } | null;
  readonly verdict: { readonly at: Micros; readonly isOut: boolean } | null;
}

export interface Outages {
  readonly outages: readonly Outage[];
  readonly timeout: Micros;
  /** The setting that the timeout is proportional to. */
  readonly multiplier: number;
}

type All = readonly Outage[];

/** Adds an outage, and keeps only the one before it. */
const begin = (all: All, member: NodeId, kind: Outage["kind"], from: Micros): All =>
  [
    ...all.filter((one) => one.member !== member),
    { member, kind, from, to: null, countdown: null, verdict: null },
  ].slice(-2);

/** Sets a field of a member's outage, unless it's already set. */
const fill = <Key extends keyof Outage>(all: All, member: NodeId, key: Key, value: Outage[Key]) =>
  all.map((one) => (one.member === member && one[key] === null ? { ...one, [key]: value } : one));

export const outages = defineChecks<typeof logEvents>().defineMetric<All>({
  id: "countdowns",
  start: () => [],
  on: {
    pause: (all, { node, time }) => begin(all, node, "paused", time),
    crash: (all, { node, time }) => begin(all, node, "crashed", time),
    resume: (all, { node, time }) => fill(all, node, "to", time),
    restart: (all, { node, time }) => fill(all, node, "to", time),
    log: {
      suspects: (all, { member }, { time }, { settings, nodes }) =>
        fill(all, member, "countdown", {
          from: time,
          to: time + suspicionTimeout(settings, nodes.length),
        }),
      confirms: (all, { member }, { time }) =>
        fill(all, member, "verdict", { at: time, isOut: true }),
      refutes: (all, _, { node, time }) => fill(all, node, "verdict", { at: time, isOut: false }),
    },
  },
  read: () => [],
  figure: (all, { settings, nodes }): Illustration<Outages> => ({
    type: "illustration",
    name: "swim/countdowns",
    title: "Silence versus timeout",
    facts: {
      outages: all,
      timeout: suspicionTimeout(settings, nodes.length),
      multiplier: numberOf(settings.parameters["multiplier"]),
    },
  }),
});
