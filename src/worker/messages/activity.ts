/**
 * Measures requests, messages, and log events over a time range of a run, using its event log. Times are simulated µs.
 */
import type { LabGuide } from "../../sdk/teaching/lab-guide.ts";
import type { Micros } from "../../sim/time.ts";
import type {
  Frame,
  BranchFrame,
  NetworkFrame,
  NodeFrame,
  TraceRow,
  VerdictFrame,
} from "./frame.ts";

/** The run data that the lab's status display needs. After a rewind, `rows` also includes events after the playhead. */
export interface RunSnapshot {
  readonly time: Micros;
  readonly event: number;
  readonly nodes: ReadonlyMap<string, NodeFrame>;
  readonly network: NetworkFrame;
  readonly settings: NonNullable<Frame["settings"]>;
  readonly metricValues: NonNullable<Frame["metricValues"]>;
  readonly verdicts: readonly VerdictFrame[];
  readonly branches: readonly BranchFrame[];
  readonly rows: {
    readonly all: readonly TraceRow[];
    /** The event log without low-level events, such as message sends and disk writes. */
    readonly notable: readonly TraceRow[];
  };
}

/** A range of simulated time, including both ends. */
export interface Period {
  readonly from: Micros;
  readonly to: Micros;
}

interface OpenRequest {
  readonly client: string;
  readonly began: Micros;
}

export interface RequestActivity {
  readonly succeeded: readonly TraceRow[];
  /** Requests that were refused, failed, timed out, or got a wrong answer. Each row's sentences say what went wrong. */
  readonly failed: readonly TraceRow[];
  /** Unanswered requests that, by the end of the period, had waited too long or had lost their message. */
  readonly stuck: readonly OpenRequest[];
  /** How many requests were rightly refused, such as an overdraft. They are in none of the other groups. */
  readonly refused: number;
}

/** Returns the event log entries in a time range, leaving out any that come after the playhead. */
export function rowsIn(
  run: RunSnapshot,
  which: keyof RunSnapshot["rows"],
  { from, to }: Period,
): readonly TraceRow[] {
  const rows = run.rows[which];
  return rows.slice(
    firstWhere(rows, (row) => row.time >= from),
    firstWhere(rows, (row) => row.time > to || row.id > run.event),
  );
}

/** Returns the index of the first row that passes `test`, by binary search. All later rows must pass it too. */
function firstWhere(rows: readonly TraceRow[], test: (row: TraceRow) => boolean): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (test(rows[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/**
 * Sorts the requests in a time range into succeeded, failed, and stuck. Stuck requests need their own group because a
 * client that hangs never reports a failure.
 */
export function requestsIn(
  run: RunSnapshot,
  period: Period,
  { stuckAfter = Infinity, validRejections = [], attackers = [] }: LabGuide,
): RequestActivity {
  const rows = rowsIn(run, "notable", { from: period.from, to: run.time });
  const returns = rows.filter(
    ({ type, reason = "" }) => type === "return" && !validRejections.includes(reason),
  );
  const finished = withWrongAnswers(
    returns.filter(({ time }) => time <= period.to),
    rows,
    run,
  );
  const open = [
    ...returns.slice(finished.length).map((row) => ({ client: row.node!, began: row.began! })),
    ...[...run.nodes.values()].flatMap(({ id, waitingSince = [] }) =>
      waitingSince.map((began) => ({ client: id, began })),
    ),
  ];
  const lost = lostRequests(run, { from: period.to - stuckAfter, to: period.to }, open);
  const isStuck = (request: OpenRequest): boolean =>
    period.to - request.began > stuckAfter ||
    (lost.size > 0 && lost.has(`${request.client} ${request.began}`));
  return {
    succeeded: finished.filter(isSuccess),
    failed: finished.filter((row) => !isSuccess(row) && !attackers.includes(row.node!)),
    stuck: open.filter((request) => isStuck(request) && !attackers.includes(request.client)),
    refused: rows.filter(
      ({ type, time, reason = "" }) =>
        type === "return" && time <= period.to && validRejections.includes(reason),
    ).length,
  };
}

function isSuccess({ outcome, service }: TraceRow): boolean {
  return outcome === "ok" && service !== "failed";
}

/** Marks the answers that a remark among `rows` calls `wrong`, or that a metric value lists as wrong, as failed. */
function withWrongAnswers(
  returns: readonly TraceRow[],
  rows: readonly TraceRow[],
  { metricValues }: RunSnapshot,
): readonly TraceRow[] {
  const remarks = rows.filter(({ type, name }) => type === "remark" && name === "wrong");
  const listed = metricValues.flatMap(({ wrongAnswers = [] }) => wrongAnswers);
  return returns.map((row) => {
    if (!isSuccess(row)) return row;
    const remark = remarks.find(({ cause }) => cause === row.id);
    if (remark) return { ...row, service: "failed", eli5: remark.eli5, expert: remark.expert };
    const wrong = listed.find(({ client, op }) => client === row.node && op === row.op);
    if (!wrong) return row;
    return {
      ...row,
      service: "failed",
      eli5: `${row.node} was told that it worked, but it didn’t.`,
      expert: `${row.node} was told that a request succeeded, but that turned out to be wrong (${wrong.note}).`,
    };
  });
}

/**
 * Finds the lost or stalled requests in a time range whose senders are still waiting for a response. Each is returned
 * as its sender and send time, such as `c1 4000000`. A request that went to several nodes is lost only if every copy is.
 */
function lostRequests(
  run: RunSnapshot,
  period: Period,
  open: readonly OpenRequest[],
): ReadonlySet<string> {
  const clients = new Set(open.map(({ client }) => client));
  const { all } = run.rows;
  const losses = (clients.size === 0 ? [] : rowsIn(run, "all", period)).filter(
    ({ type, node }) => (type === "drop" || type === "stalled") && clients.has(node!),
  );
  const lostSends = new Set(losses.map(({ cause }) => cause));
  return new Set(
    losses.flatMap(({ node, cause }) => {
      const sentAt = all[firstWhere(all, ({ id }) => id >= cause)]?.time ?? 0;
      const copies = all
        .slice(
          firstWhere(all, ({ time }) => time >= sentAt),
          firstWhere(all, ({ time }) => time > sentAt),
        )
        .filter((row) => row.type === "send" && row.node === node);
      return copies.every(({ id }) => lostSends.has(id)) ? `${node} ${sentAt}` : [];
    }),
  );
}

/** Counts how many messages were delivered, lost, or held back by a stalled link in a time range. */
export function messagesIn(
  run: RunSnapshot,
  period: Period,
): { readonly delivered: number; readonly lost: number; readonly stalled: number } {
  const counts = { delivered: 0, lost: 0, stalled: 0 };
  for (const { type } of rowsIn(run, "all", period)) {
    if (type === "deliver") counts.delivered++;
    else if (type === "drop") counts.lost++;
    else if (type === "stalled") counts.stalled++;
  }
  return counts;
}

/** Returns the interventions on the current timeline branch up to the playhead, oldest first. */
export function actionsSoFar(run: RunSnapshot): BranchFrame["interventions"] {
  const actions = run.branches.find(({ current }) => current)?.interventions ?? [];
  return actions.filter(({ event }) => event !== null && event <= run.event);
}
