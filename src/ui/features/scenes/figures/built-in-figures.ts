/** The built-in figures. They are derived from data that every run has, so they need no support from the protocol. */

import type { Run } from "../../../store/run.ts";
import type { Figure, Table, Timelines } from "../../../../worker/messages/frame.ts";
import type { Manifest } from "../../../../worker/messages/manifest.ts";
import type { TraceRow } from "../../../../worker/messages/frame.ts";
import { wrongAnswersIn } from "../../overlays/wrong-answers.ts";
import { sceneNodes, rowsSoFar, type FigureView } from "./selectors.ts";
import { answers, clocks, events, spacetime } from "./spacetime.ts";

type FigureBuilder = (run: Run, manifest: Manifest, staged: FigureView) => Figure;

/** The built-in figures, keyed by the names that scenes use for them. */
const BUILDERS: Readonly<Record<string, FigureBuilder>> = {
  contents,
  roles,
  operations,
  spacetime,
  events,
  answers,
  clocks,
};

/**
 * Returns the named figure for the run's current state. Returns null if there is nothing to draw yet, and undefined
 * if the name refers to a plot.
 */
export function getFigure(
  name: string,
  run: Run,
  manifest: Manifest,
  staged: FigureView,
): Figure | null | undefined {
  const make = Object.hasOwn(BUILDERS, name) ? BUILDERS[name] : undefined;
  return make ? make(run, manifest, staged) : run.figures[name];
}

/** Builds a table of each node's data. Each column is a log index or a key in the store. */
function contents(run: Run, manifest: Manifest, staged: FigureView): Table {
  const members = sceneNodes(manifest, staged).flatMap(({ id, kind }) => {
    const node = run.nodes.get(id);
    return node ? [{ ...node, kind }] : [];
  });
  const holds = ({ view }: (typeof members)[number]): boolean =>
    view.cells.some(({ column }) => column !== undefined);
  // If any node of a kind has data, show all nodes of that kind. An empty row then shows that a node is missing data.
  const kinds = new Set(members.filter(holds).map(({ kind }) => kind));
  const holding = members.filter(({ kind }) => kinds.has(kind));
  const found = new Set(
    holding.flatMap(({ view }) => view.cells.flatMap(({ column }) => column ?? [])),
  );
  const columns = [...found].toSorted((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return {
    type: "table",
    title: "Node state",
    columns,
    rows: holding.map(({ id, status, view }) => ({
      label: id,
      cells: columns.map((column) => {
        const cell = view.cells.find((candidate) => candidate.column === column);
        return cell
          ? {
              text:
                cell.value === undefined
                  ? cell.text.replace(/^\S+[= ](?=\S)/, "")
                  : `${cell.text} ${cell.value}`,
              ...(cell.epoch === undefined ? {} : { epoch: cell.epoch }),
              ...(cell.settled ? {} : { state: "open" as const }),
            }
          : null;
      }),
      ...(status === "crashed" ? { note: "down" } : {}),
    })),
  };
}

/** Returns the scene's span in simulated µs, extended to the playhead, because an exercise can run longer. */
function spanOf({ time }: Run, { span }: FigureView): FigureView["span"] {
  return { from: span.from, to: Math.max(span.to, time) };
}

/** Builds a timeline of each node's roles. */
function roles(run: Run, manifest: Manifest, staged: FigureView): Timelines {
  const nodes = sceneNodes(manifest, staged).filter(({ kind }) => kind !== "client");
  const { from, to } = spanOf(run, staged);
  return {
    type: "times",
    title: "Roles over time",
    from,
    to,
    lines: nodes.map(({ id, kind }) => {
      const states = manifest.charts[kind]?.states ?? [];
      const transitions = rowsSoFar(run).filter(
        (row) => row.node === id && (row.type === "stateName" || row.type === "crash"),
      );
      return {
        label: id,
        spans: transitions.flatMap((row, i) => {
          const end = transitions[i + 1]?.time ?? null;
          if (row.type === "crash" || (end ?? run.time) <= from || row.time >= to) return [];
          const tone = states.find((state) => state.id === row.stateName!.to)?.tone ?? "plain";
          const text = row.stateName!.to.split(".").at(-1)!;
          return [{ from: row.time, to: end, tone, text }];
        }),
      };
    }),
  };
}

/** Builds a timeline of each client's operations, from request to response. */
function operations(run: Run, manifest: Manifest, staged: FigureView): Timelines {
  const clients = sceneNodes(manifest, staged).filter(({ kind }) => kind === "client");
  const { from, to } = spanOf(run, staged);
  const rows = rowsSoFar(run);
  const wrong = wrongAnswersIn(run, staged.flags ?? []);
  return {
    type: "times",
    title: "Request timeline",
    from,
    to,
    lines: clients.map(({ id }) => {
      const own = rows.filter(
        ({ node, type }) =>
          node === id && (type === "call" || type === "return" || type === "remark"),
      );
      const requests = rows.filter(
        ({ node, type, messageType }) =>
          node === id && type === "send" && messageType === "ClientRequest",
      );
      return {
        label: id,
        spans: own.flatMap((call, i) => {
          if (call.type !== "call") return [];
          const at = own.findIndex(({ type }, k) => k > i && type === "return");
          const end = own[at];
          if ((end?.time ?? run.time) <= from || call.time >= to) return [];
          // The request's message has the renderer's words for the operation, such as “write Sun” for “write x Sun.”
          const operation = call.label.replace(/^requests /, "");
          const sent = requests.find((row) => row.id > call.id && row.id < (end?.id ?? Infinity));
          const words = sent?.label ?? operation;
          if (!end) return [pendingSpan(call, words)];
          // A remark, such as “stale,” is about the node's latest answer.
          const next = own.slice(at + 1).find(({ type }) => type !== "call");
          const remark = next?.type === "remark" ? next.label : undefined;
          const exposed = wrong.find(({ client, op }) => client === id && op === end.op)?.note;
          const label = end.label.replace(operation, () => words);
          return [answeredSpan(call, { ...end, label }, remark, exposed)];
        }),
      };
    }),
  };
}

type Span = Timelines["lines"][number]["spans"][number];

function pendingSpan({ time }: TraceRow, text: string): Span {
  return { from: time, to: null, text, tone: "client", state: "open" };
}

/**
 * Colors a finished request as the canvas colors its user: amber if the answer was partial or has a `remark`, and red
 * if it failed or a check has `exposed` it as wrong.
 */
function answeredSpan(call: TraceRow, end: TraceRow, remark?: string, exposed?: string): Span {
  const failed = end.outcome !== "ok" || end.service === "failed";
  const degraded = remark !== undefined || end.service === "degraded";
  const note = remark ?? exposed;
  return {
    from: call.time,
    to: end.time,
    text: note === undefined ? end.label : `${end.label} (${note})`,
    tone: failed ? "traitor" : degraded ? "leader" : exposed === undefined ? "client" : "traitor",
  };
}
