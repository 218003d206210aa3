/** Reads a failing run's trace to find the few moments that explain it, and the nodes that take part. */
import type { TraceRow } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import type { TestFailure } from "../../../workshop/options/results.ts";
import type { Run } from "../run.ts";
import type { Cast } from "../slices/scene.ts";

export interface Moment {
  /** The ID of the event that the playhead goes to. */
  readonly event: number;
  /** The ID of the event to select there, which highlights the line that sent its message. */
  readonly selects: number | null;
  /** The text of its button. */
  readonly label: string;
  readonly sentence: string;
  /** Whether it's a fault, as opposed to something that the program did. */
  readonly isFault: boolean;
}

type Trace = Pick<Run, "rows" | "event" | "time" | "verdicts">;

/** With more lost messages than this, no single one explains a failure. */
const FEW_LOSSES = 8;
const MAX_FAULTS = 3;
/** The labels of faults, by event type or script verb. */
const FAULTS: Readonly<Record<string, string>> = {
  crash: "Crash",
  pause: "Pause",
  duplicate: "Duplicate",
  partition: "Partition",
  isolate: "Partition",
  cut: "Cut",
};
const NETWORK_VERBS = new Set(["partition", "isolate", "cut"]);

const isServer = (id: string | null): boolean => /^n\d+$/.test(id ?? "");
const violationIn = ({ verdicts }: Trace) =>
  verdicts.find(({ result }) => result.verdict === "violated")?.result;

/** Returns the moments of a run whose playhead is at its failure, in order. The last one is the failure itself. */
export function momentsOf(run: Trace, failure: Pick<TestFailure, "kind" | "sentence">): Moment[] {
  const { kind } = failure;
  // The editor and the log both have an error's message.
  const sentence = kind === "error" ? failure.sentence.replace(/:.*/s, ".") : failure.sentence;
  const { event, time } = run;
  if (kind !== "violation")
    return [{ event, selects: null, label: "Failure", sentence, isFault: false }];
  const past = run.rows.all.filter(({ id }) => id <= event);
  const replyBefore = (end: number, at: number): TraceRow | undefined => {
    const last = past.findLast(({ id, type }) => type === "deliver" && id <= end);
    return last?.time === at && isServer(last.peer) && !isServer(last.node) ? last : undefined;
  };
  const reply = replyBefore(event, time);
  const { events = [], wrongAnswers } = violationIn(run) ?? {};
  const earlier = past.find(
    ({ id, type }) => type === "return" && id < (reply?.id ?? 0) && events.includes(id),
  );
  const loss = lossIn(past, reply?.peer);
  const faults = past.filter(({ type, intervention = "" }) =>
    // A lost message already shows the cut that stopped it.
    type === "intervention" ? !loss && NETWORK_VERBS.has(intervention) : type in FAULTS,
  );
  const moments: Moment[] = faults.slice(0, MAX_FAULTS).map((row) => ({
    event: row.id,
    selects: row.message > 0 ? row.id : null,
    label: FAULTS[row.intervention ?? row.type]!,
    sentence: row.expert.replace(/^You/, "The test"),
    isFault: true,
  }));
  if (loss) moments.push(loss);
  if (earlier)
    moments.push({
      event: earlier.id,
      selects: replyBefore(earlier.id, earlier.time)?.id ?? null,
      label: "Request",
      sentence: earlier.expert.replace(/ in [\d.]+ \S+$/, "."),
      isFault: false,
    });
  const label = wrongAnswers ? "Wrong answer" : "Violation";
  return [
    ...moments.sort((a, b) => a.event - b.event),
    { event, selects: reply?.id ?? null, label, sentence, isFault: false },
  ];
}

/** Returns the loss of a server's message, preferably of one for the server that later gives the wrong answer. */
function lossIn(past: readonly TraceRow[], answerer?: string | null): Moment | null {
  // A message that gets all the way to a crashed node doesn't count, because the crash explains it.
  const lost = past.filter(({ type, node, at }) => type === "drop" && isServer(node) && at! < 1);
  const drop = lost.find(({ peer }) => peer === answerer) ?? lost[0];
  if (!drop || lost.length > FEW_LOSSES) return null;
  const { id, node, peer, messageLabel, label } = drop;
  const sends = past.filter(
    (row) =>
      row.type === "send" && row.node === node && row.peer === peer && row.label === messageLabel,
  );
  const how = label.endsWith("cut off") ? "the link was cut" : "the network dropped it";
  const retry = sends.at(-1)?.message === drop.message ? ` ${node} didn’t send it again.` : "";
  const sentence = `${node} sent “${messageLabel}” to ${peer}, but ${how}.${retry}`;
  return { event: id, selects: id, label: "Lost message", sentence, isFault: true };
}

/** Leaves out the clients that have no part in a failure. In a shrunk run, those make nothing but their final reads. */
export function castOf(run: Trace, { nodes, links }: Manifest, script: string): Cast | null {
  if (!/^set traffic off$/m.test(script) || links === "all") return null;
  const involved = new Set([
    ...(violationIn(run)?.nodes ?? []),
    ...[...script.matchAll(/^at \S+ client (\S+)/gm)].map(([, id]) => id),
    run.rows.all.findLast(({ id, type }) => type === "return" && id <= run.event)?.node,
  ]);
  const shown = nodes.filter(({ id, kind }) => kind !== "client" || involved.has(id));
  return {
    places: shown.map(({ id, place }) => ({ id, ...place })),
    ...(shown.every(({ portrait }) => portrait) && {
      phonePlaces: shown.map(({ id, portrait }) => ({ id, ...portrait! })),
    }),
    ways: new Set(links.map(({ from, to }) => `${from}>${to}`)),
  };
}
