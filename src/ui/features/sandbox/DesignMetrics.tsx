import { useState } from "react";
import type { Status } from "../../../worker/messages/frame.ts";
import { usePage } from "../../components/lab-context.ts";
import type { Run } from "../../store/run.ts";
import styles from "./DesignMetrics.module.css";
import { formatCost, formatLatency, formatRate, formatShare } from "./format.ts";

/** A sparkline covers `SPAN` and has at most one point for each `STEP`, in simulated µs. */
const SPAN = 30_000_000;
const STEP = 500_000;
const SPARKLINE = { width: 48, height: 22 };
/** An error rate from this fraction on is shown as a problem. */
const MANY_ERRORS = 0.01;

interface Card {
  readonly label: string;
  readonly child: string;
  readonly help: string;
  readonly of: (status: Status) => number | null;
  readonly format: (value: number | null) => string;
  /** The lowest value for the top of the sparkline, which keeps noise from looking like a spike. */
  readonly scale: number;
  readonly isBad?: (value: number) => boolean;
}

const CARDS: readonly Card[] = [
  {
    label: "goodput",
    child: "answered",
    help: "Requests served per second, over the last two seconds",
    of: ({ recent }) => recent.goodput,
    format: formatRate,
    scale: 1,
  },
  {
    label: "p50 latency",
    child: "usual wait",
    help: "Half of the requests served in the last two seconds were faster than this",
    of: ({ recent }) => recent.p50,
    format: formatLatency,
    scale: 1,
  },
  {
    label: "p99 latency",
    child: "long wait",
    help: "99% of the requests served in the last two seconds were faster than this",
    of: ({ recent }) => recent.p99,
    format: formatLatency,
    scale: 1,
  },
  {
    label: "errors",
    child: "went wrong",
    help: "The fraction of requests that failed in the last two seconds",
    of: ({ recent }) => recent.errorRate,
    format: formatShare,
    scale: 0.05,
    isBad: (value) => value >= MANY_ERRORS,
  },
  {
    label: "per hour",
    child: "per hour",
    help: "What the running machines cost",
    of: ({ cost }) => cost,
    format: formatCost,
    scale: 1,
  },
];

interface Sample {
  readonly time: number;
  readonly values: readonly (number | null)[];
}

/** Shows a design's recent goodput, latency, errors, and cost, each with a sparkline. */
export function DesignMetrics({ run }: { readonly run: Run }) {
  const isChild = usePage((page) => page.level === "five");
  const history = useHistory(run);
  const { status } = run;
  if (!status) return null;
  return (
    <div className={styles.box}>
      <dl aria-label="Metrics" className={styles.cards}>
        {CARDS.map((card, i) => {
          const value = card.of(status);
          return (
            <div key={card.label} title={card.help} data-bad={card.isBad?.(value ?? 0)}>
              <dt>{isChild ? card.child : card.label}</dt>
              <dd>
                {card.format(value)}
                <Sparkline history={history} index={i} scale={card.scale} />
              </dd>
            </div>
          );
        })}
      </dl>
    </div>
  );
}

/** Collects the values that the cards have shown on the way to the playhead. */
function useHistory({ status, rows, branches }: Run): readonly Sample[] {
  const branch = branches.find(({ current }) => current);
  const [kept, keep] = useState({
    status: null as Status | null,
    rows,
    branch,
    samples: [] as readonly Sample[],
  });
  if (status === null || status === kept.status) return kept.samples;
  // Each run has its own rows. Two branches share only what happened before either of them forked.
  const shared =
    rows !== kept.rows
      ? 0
      : branch?.id === kept.branch?.id
        ? Infinity
        : sharedUntil(branch, kept.branch);
  const end = Math.min(shared, status.time - (status.time % STEP));
  const samples = [
    ...kept.samples.filter(({ time }) => time < end && time > status.time - SPAN),
    { time: status.time, values: CARDS.map((card) => card.of(status)) },
  ];
  keep({ status, rows, branch, samples });
  return samples;
}

function sharedUntil(...branches: readonly (Run["branches"][number] | undefined)[]): number {
  return Math.min(...branches.map((one) => (one?.parent === null ? Infinity : (one?.from ?? 0))));
}

function Sparkline({
  history,
  index,
  scale,
}: {
  readonly history: readonly Sample[];
  readonly index: number;
  readonly scale: number;
}) {
  const { width, height } = SPARKLINE;
  const values = history.map((sample) => sample.values[index] ?? null);
  const top = Math.max(scale, ...values.map((value) => value ?? 0));
  const start = history[0]?.time ?? 0;
  const span = Math.max(1, (history.at(-1)?.time ?? 0) - start);
  const path = values.map((value, i) => {
    if (value === null) return "";
    const point = `${((width * (history[i]!.time - start)) / span).toFixed(1)} ${(height * (1 - value / top)).toFixed(1)}`;
    return `${(values[i - 1] ?? null) === null ? "M" : "L"}${point}`;
  });
  return (
    <svg aria-hidden="true" viewBox={`0 0 ${width} ${height}`} preserveAspectRatio="none">
      <path d={path.join("")} vectorEffect="non-scaling-stroke" />
    </svg>
  );
}
