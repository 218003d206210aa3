/** Describes a node's parts in words, for screen readers. */
import type { NodeFrame, Parts } from "../../../worker/messages/frame.ts";
import { lieOf } from "./draw-node.ts";
import { describeThreads, rowText } from "./insides.ts";
import { endOf, readerText } from "./tapes.ts";

export type Row = NonNullable<Parts["rows"]>[number];
export type RowLock = NonNullable<Row["locks"]>[number];
export type Pod = NonNullable<Parts["pods"]>[number];
export type Chunks = NonNullable<Parts["chunks"]>;

export function describeParts(frame: NodeFrame, nameOf: (id: string) => string): string[] {
  const { view, outcomes } = frame;
  const {
    rows,
    threads,
    queue,
    tapes = [],
    breaker,
    bucket,
    lock,
    ranges = [],
    certificate,
    tickets,
  } = view;
  const lie = lieOf(frame);
  const count = (service: string) => outcomes?.recent.filter((one) => one === service).length;
  return [
    view.region && `in ${view.region}`,
    view.overloaded && "overloaded",
    // Cells describe the same data as rows, and the label already lists them.
    view.cells.length === 0 &&
      rows?.length &&
      `holds ${rows.map((row) => `${rowText(row)}${row.pending ? " (pending)" : ""}`).join("; ")}`,
    view.cells.length === 0 &&
      view.photos?.length &&
      `holds ${view.photos.map(({ label }) => `a picture of ${label}`).join("; ")}`,
    ...(rows ?? []).flatMap((row) => row.locks?.map((held) => describeRowLock(row, held)) ?? []),
    view.chunks?.sums.length && describeChunks(view.chunks),
    threads && describeThreads(threads),
    view.pods && describePods(view.pods),
    queue?.length && `${queue.length} waiting`,
    ...tapes.flatMap((tape) => [
      `log ${tape.label ?? ""} ${tape.entries.length === 0 ? "is empty" : `ends at ${endOf(tape) - 1}`}`.replace(
        "  ",
        " ",
      ),
      ...(tape.readers ?? []).map((reader) => `reader ${readerText(tape, reader)}`),
    ]),
    breaker && `circuit breaker ${breaker.state}`,
    bucket && `${Math.floor(bucket.tokens)} of ${bucket.size} tokens`,
    lock && describeLock(lock, nameOf),
    view.correction && `clock corrected by ${Math.round(view.correction.to / 1_000)} ms`,
    ...ranges.map(
      ({ label, heat, title }) => title ?? `${label} at ${Math.round(heat * 100)}% load`,
    ),
    certificate && describeCertificate(certificate),
    tickets?.length && `tickets ${tickets.map(({ text }) => text).join("; ")}`,
    frame.overdue && "has waited too long for a response",
    lie !== null && `says ${lie}`,
    outcomes &&
      `recent requests: ${count("served")} served; ${count("degraded")} degraded; ${count("failed")} failed`,
  ].filter((part) => typeof part === "string");
}

/** Describes one lock or request for a tooltip or a screen reader. */
export function describeRowLock(row: Row, { name, mode, waiting }: RowLock): string {
  return `${name} ${waiting ? "waits for" : "holds"} the ${mode} lock on ${row.key ?? rowText(row)}`;
}

function describePods(pods: readonly Pod[]): string {
  if (pods.length === 0) return "no pods";
  return `pods ${pods.map(({ text, state }) => `${text} ${state}`).join("; ")}`;
}

export function describeChunks({ contributors, sums }: Chunks): string {
  const parts = sums.map(
    ({ text, sources }) => `${text} from ${sources.length} of ${contributors} nodes`,
  );
  return `sums ${parts.join("; ")}`;
}

export function describeLock(
  { holder, label, token }: NonNullable<Parts["lock"]>,
  nameOf: (id: string) => string,
): string {
  if (holder === null) return "unlocked";
  return `lock${label === undefined ? "" : ` on ${label}`} held by ${nameOf(holder)}${token === undefined ? "" : ` with token ${token}`}`;
}

export function describeCertificate({
  value,
  signers,
  needed,
}: NonNullable<Parts["certificate"]>): string {
  return `certificate for ${value} with ${signers.length} of ${needed} signatures`;
}
