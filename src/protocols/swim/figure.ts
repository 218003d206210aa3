/** A timeline of what the group believes compared with the truth. */
import { defineChecks, SECOND, type Micros, type NodeId, type Timeline, type World } from "#sdk";
import { suspicionTimeout } from "./parameters.ts";
import type { Status } from "./messages.ts";
import { believedStatus } from "./selectors.ts";
import type { logEvents } from "./text.ts";

/** The time axis grows by this much at a time, up to `MAX_SHOWN`. */
const STEP = 5 * SECOND;
const MAX_SHOWN = 30 * SECOND;
const MAX_SPANS = 30;

const TONES = {
  running: "client",
  paused: "plain",
  crashed: "crashed",
  alive: "client",
  suspected: "leader",
  failed: "crashed",
  "wrongly failed": "traitor",
} as const;

type Label = keyof typeof TONES;
type Spans = Timeline["spans"];

interface Opinions {
  /** The member that last crashed or paused, or else the first to miss a ping. Null until then. */
  readonly about: NodeId | null;
  readonly truth: Spans;
  /** The worst status that any other member has for it. */
  readonly anyone: Spans;
  /** The worst status that all the other members have reached. */
  readonly everyone: Spans;
}

const NONE = { truth: [], anyone: [], everyone: [] };
const BEST_FIRST: readonly Status[] = ["alive", "suspect", "confirm"];

function continued(spans: Spans, text: Label, time: Micros): Spans {
  if (spans.at(-1)?.text === text) return spans;
  const ended = spans.slice(-MAX_SPANS).map((span) => ({ ...span, to: span.to ?? time }));
  return [...ended, { from: time, to: null, text, tone: TONES[text] }];
}

function follow(state: Opinions, { node }: { readonly node: NodeId }): Opinions {
  return state.about === node ? state : { ...NONE, about: node };
}

function followIfFirst(state: Opinions, { member }: { readonly member: NodeId }): Opinions {
  return state.about === null ? { ...NONE, about: member } : state;
}

function withBelief(spans: Spans, belief: Status | undefined, about: NodeId, world: World): Spans {
  if (belief === undefined) return spans;
  if (belief !== "confirm")
    return continued(spans, belief === "alive" ? "alive" : "suspected", world.time);
  // A correct verdict doesn't become a mistake when the member restarts.
  const isRight = world.node(about).status === "crashed" || spans.at(-1)?.text === "failed";
  return continued(spans, isRight ? "failed" : "wrongly failed", world.time);
}

/** Says what the latest silence cost, once that's known. */
function outcomeOf(about: NodeId, { truth, anyone, everyone }: Omit<Opinions, "about">): string {
  if (anyone.some(({ text }) => text === "wrongly failed"))
    return `${about} is dropped by mistake.`;
  const [now, verdict] = [truth.at(-1), everyone.at(-1)];
  if (now?.text === "crashed" && verdict?.text === "failed" && verdict.from >= now.from)
    return `The last player dropped ${about} after ${((verdict.from - now.from) / SECOND).toFixed(1)} s.`;
  const isCleared =
    anyone.at(-1)?.text === "alive" && anyone.some(({ text }) => text === "suspected");
  return isCleared ? `${about} stays in the group.` : "";
}

export const opinions = defineChecks<typeof logEvents>().defineMetric<Opinions>({
  id: "opinions",
  start: () => ({ ...NONE, about: null }),
  on: {
    crash: follow,
    pause: follow,
    log: { "asks-others": followIfFirst, suspects: followIfFirst, confirms: followIfFirst },
  },
  step(state, _, world) {
    const { about } = state;
    if (about === null) return state;
    const beliefs = world.nodes.map(({ spec }) => believedStatus(world, spec.id, about));
    const held = BEST_FIRST.filter((belief) => beliefs.includes(belief));
    const { status } = world.node(about);
    const truth = continued(state.truth, status === "up" ? "running" : status, world.time);
    const anyone = withBelief(state.anyone, held.at(-1), about, world);
    const everyone = withBelief(state.everyone, held[0], about, world);
    return truth === state.truth && anyone === state.anyone && everyone === state.everyone
      ? state
      : { about, truth, anyone, everyone };
  },
  read: () => [],
  figure(state, { time, nodes, settings }) {
    // Until a member fails or misses a ping, the figure shows the first one, which everyone believes is alive.
    const alive = continued([], "alive", 0);
    const healthy = { truth: continued([], "running", 0), anyone: alive, everyone: alive };
    const { truth, anyone, everyone } = state.about === null ? healthy : state;
    const about = state.about ?? nodes[0]!.spec.id;
    const to = STEP * Math.max(1, Math.ceil(time / STEP));
    const from = Math.max(0, to - MAX_SHOWN);
    const visible = (spans: Spans): Spans => spans.filter((span) => (span.to ?? time) > from);
    return {
      type: "times",
      title: `${about}, with a timeout of ${+(suspicionTimeout(settings, nodes.length) / SECOND).toFixed(1)} s`,
      from,
      to,
      lines: [
        { label: "Truth", spans: visible(truth) },
        { label: "Rumor", spans: visible(anyone) },
      ],
      below: outcomeOf(about, { truth, anyone, everyone }),
    };
  },
});
