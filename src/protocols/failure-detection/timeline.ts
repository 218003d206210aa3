/** A timeline of what n2 is really doing, which of its heartbeats reach n1, and what n1 concludes. */
import { defineChecks, SECOND, type Micros, type Timeline } from "#sdk";
import { members, timeoutOf } from "./machine.ts";

const SHOWN = 10 * SECOND;
/** The empty time to the right of the playhead, which keeps the newest span inside the figure. */
const MARGIN = SECOND;
const KEPT = 30;
const TONES = {
  running: "follower",
  paused: "candidate",
  crashed: "crashed",
  "he’s fine": "client",
  suspects: "leader",
  "false alarm": "traitor",
} as const;

type Spans = Timeline["spans"];
interface Lines {
  readonly truth: Spans;
  readonly opinion: Spans;
  readonly marks: NonNullable<Timeline["marks"]>;
}

function continued(spans: Spans, text: keyof typeof TONES, time: Micros): Spans {
  if (spans.at(-1)?.text === text) return spans;
  const ended = spans.slice(-KEPT).map((span) => ({ ...span, to: span.to ?? time }));
  return [...ended, { from: time, to: null, text, tone: TONES[text] }];
}

const isHeartbeat = ({ text }: Lines["marks"][number]) => text === "♥";

const marked = (lines: Lines, mark: Lines["marks"][number]): Lines => ({
  ...lines,
  marks: [...lines.marks.slice(-KEPT), mark],
});

export const timeline = defineChecks().defineMetric<Lines>({
  id: "timeline",
  start: () => ({ truth: [], opinion: [], marks: [] }),
  on: {
    deliver: (lines, { node, peer, time }) =>
      node === "n1" && peer === "n2" ? marked(lines, { at: time, text: "♥" }) : lines,
    drop: (lines, { node, peer, time }) =>
      node === "n2" && peer === "n1"
        ? marked(lines, { at: time, text: "✗", tone: "traitor" })
        : lines,
  },
  step(lines, _, { nodes: [n1, n2], time }) {
    const watch = members.getContext(n1!)?.watches[0];
    const isRight = n2!.status === "crashed" || lines.opinion.at(-1)?.text === "suspects";
    const belief = !watch?.suspected ? "he’s fine" : isRight ? "suspects" : "false alarm";
    const truth = continued(lines.truth, n2!.status === "up" ? "running" : n2!.status, time);
    const opinion = continued(lines.opinion, watch ? belief : "crashed", time);
    return truth === lines.truth && opinion === lines.opinion
      ? lines
      : { ...lines, truth, opinion };
  },
  read: () => [],
  figure({ truth, opinion, marks }, { time, nodes: [n1] }) {
    const from = Math.max(0, time + MARGIN - SHOWN);
    const visible = (spans: Spans): Spans => spans.filter(({ to }) => (to ?? time) > from);
    const watcher = members.getContext(n1!);
    const last = marks.findLast(isHeartbeat)?.at;
    const wait: Spans[number][] = [];
    if (watcher && last !== undefined) {
      const timeout = timeoutOf(watcher, watcher.watches[0]!);
      const text = `${(timeout / SECOND).toFixed(1)} s`;
      wait.push({ from: last, to: Math.min(last + timeout, from + SHOWN), text, tone: "plain" });
    }

    return {
      type: "times",
      title: "What n2 is doing, and what n1 thinks",
      from,
      to: from + SHOWN,
      lines: [
        { label: "n2 is", spans: visible(truth) },
        { label: "n1 hears", spans: [], marks: marks.filter(({ at }) => at >= from) },
        { label: "Timeout", spans: visible(wait) },
        { label: "n1’s guess", spans: visible(opinion) },
      ],
    };
  },
});
