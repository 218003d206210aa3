/** Shows one request's trace in the Sandbox, and replays a checker's first example. It loads with the Sandbox. */
import type { Anomaly, RequestTrace, TraceQuery } from "../../worker/messages/index.ts";
import type { Lab } from "./lab.ts";
import { errorText } from "./rejection.ts";
import type { Run } from "./run.ts";
import type { Traced, TraceSubject } from "./slices/sandbox.ts";
import { nearestSpeed } from "./speed.ts";

/** A replay starts this long before the request, in simulated µs. */
const LEAD = 150_000;
/** The most that a replay covers, in simulated µs. A message can be lost long after its request. */
const LONGEST_REPLAY = 2_000_000;
/** About how long a replay takes, in wall µs. */
const REPLAY_TIME = 4_000_000;

export type Traces = ReturnType<typeof createTraces>;

const instances = new WeakMap<Lab, Traces>();

export function getTraces(lab: Lab): Traces {
  if (!instances.has(lab)) instances.set(lab, createTraces(lab));
  return instances.get(lab)!;
}

function pathOf({ spans }: RequestTrace): Traced["light"] {
  return {
    nodes: spans.map(({ node }) => node),
    ways: spans.flatMap(({ from, node }) => (from ? [`${from}>${node}`, `${node}>${from}`] : [])),
    only: true,
  };
}

function createTraces(lab: Lab) {
  const { page, live, playbackControls } = lab;
  const isShowing = (subject: TraceSubject): boolean => page.getState().traced?.subject === subject;
  const branchOf = ({ branches }: Run) => branches.find(({ current }) => current)?.id;

  const close = (): void => {
    const { traced } = page.getState();
    if (traced === null) return;
    page.setState({ traced: null });
    if (traced.phase === "replaying") playbackControls.pause();
  };

  // A trace describes one branch of one run.
  page.subscribe((now, before) => {
    if (
      now.traced &&
      (now.opened !== before.opened || branchOf(now.shown) !== branchOf(before.shown))
    )
      page.setState({ traced: null });
  });

  /** Loads a trace and moves on to `phase`. Returns null if there is none, or if the user has moved on. */
  async function load(
    subject: TraceSubject,
    query: TraceQuery,
    phase: Traced["phase"],
  ): Promise<RequestTrace | null> {
    // The inspector would cover the trace.
    page.setState({
      traced: { subject, phase: "loading", trace: null, light: null },
      selectedPart: null,
      panel: null,
    });
    try {
      const trace = await lab.queries.trace(query);
      if (!isShowing(subject)) return null;
      const light = trace && pathOf(trace);
      page.setState({ traced: { subject, phase: trace ? phase : "ready", trace, light } });
      return trace;
    } catch (error) {
      if (isShowing(subject)) close();
      lab.notifications.toast(errorText(error), "wrong");
      return null;
    }
  }

  return {
    close,

    /** Shows a recent request with the median or the p99 latency. */
    async showServed(type: "typical" | "slow"): Promise<void> {
      await load({ type }, { type }, "ready");
    },

    /** Shows a request that failed at `time`, in simulated µs. */
    async showFailed({ request, time }: { readonly request: number; readonly time: number }) {
      await load({ type: "failed" }, { type: "request", id: request, until: time }, "ready");
    },

    /** Shows the request that a message belongs to. */
    async showMessage(id: number): Promise<void> {
      await load({ type: "message" }, { type: "message", id }, "ready");
    },

    /**
     * Rewinds to just before a checker's first example, plays it slowly, pauses there, and shows its request's trace.
     * Does nothing if the checker has found nothing by the playhead.
     */
    async replay(anomaly: Anomaly): Promise<void> {
      const first = live.getState().status?.anomalies[anomaly].first;
      if (!first) return;
      const { request, time, text } = first;
      const subject = { type: "anomaly", anomaly, text } as const;
      playbackControls.pause();
      const trace = await load(subject, { type: "request", id: request, until: time }, "replaying");
      if (trace === null) return;
      const from = Math.max(0, time - LONGEST_REPLAY, trace.spans[0]!.start - LEAD);
      await playbackControls.seek(from);
      if (!isShowing(subject)) return;
      const { speed } = page.getState();
      const slow = nearestSpeed((time - from) / REPLAY_TIME);
      await playbackControls.playTo(time, slow);
      if (page.getState().speed === slow) page.setState({ speed });
      if (isShowing(subject))
        page.setState(({ traced }) => ({ traced: { ...traced!, phase: "ready" } }));
    },
  };
}
