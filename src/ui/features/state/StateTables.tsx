import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { sampleNodes } from "../../store/sample-nodes.ts";
import { NodeSample } from "../NodeSample.tsx";

import { brief } from "../times.ts";
import styles from "./StateTables.module.css";
import {
  buildTables,
  type TrackedValue,
  type TrackedCell,
  type Row,
  type Table,
} from "./tables.ts";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { usePreviousNodes } from "./use-previous-nodes.ts";
import { timerName } from "../../../sim/text/timer-name.ts";

/** Shows every node's state side by side, and highlights what the last step changed. */
export function StateTables() {
  const nodeInfos = usePage((page) => page.manifest?.nodes) ?? [];
  const nodes = useRun((run) => run.nodes);
  const chosen = usePage((page) => (page.selected?.type === "node" ? page.selected.id : null));
  const sample = sampleNodes(nodeInfos, 50, chosen);
  const before = usePreviousNodes();
  return (
    <ScrollRegion label="Node state" className={styles.state}>
      {buildTables(sample, nodes, before).map((table) => (
        <KindTable key={table.kind} table={table} />
      ))}
      <NodeSample shown={sample.length} all={nodeInfos.length} />
    </ScrollRegion>
  );
}

/** The display name of each kind of node. */
const KINDS: Readonly<Record<string, string>> = {
  client: "client",
  replica: "replica",
  server: "server",
};

function KindTable({ table }: { readonly table: Table }) {
  const { kind, contents, durable, volatile, rows } = table;
  return (
    <table>
      <thead>
        <tr>
          <th rowSpan={2} scope="col">
            {KINDS[kind] ?? kind}
          </th>
          {contents.length > 0 && (
            <th colSpan={contents.length} scope="colgroup" className={styles.first}>
              Data
            </th>
          )}
          {durable.length > 0 && (
            <th colSpan={durable.length} scope="colgroup" className={styles.first}>
              On disk <small>survives a crash</small>
            </th>
          )}
          {volatile.length > 0 && (
            <th colSpan={volatile.length} scope="colgroup" className={styles.first}>
              In memory <small>lost in a crash</small>
            </th>
          )}
          <th rowSpan={2} scope="col" className={styles.first}>
            Clock
          </th>
          <th rowSpan={2} scope="col" className={styles.first}>
            Timers
          </th>
        </tr>
        <tr>
          {contents.map((column, i) => (
            <th
              key={column}
              scope="col"
              className={`${styles.index} ${i === 0 ? styles.first : ""}`}
            >
              {column}
            </th>
          ))}
          {[durable, volatile].flatMap((names) =>
            names.map((name, i) => (
              <th key={name} scope="col" className={i === 0 ? styles.first : undefined}>
                {name}
              </th>
            )),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <NodeRow key={row.node.id} row={row} table={table} />
        ))}
      </tbody>
    </table>
  );
}

function NodeRow({ row, table }: { readonly row: Row; readonly table: Table }) {
  const lab = useLab();
  const { node } = row;
  const is = (target: { readonly type: string; readonly id?: unknown } | null): boolean =>
    target?.type === "node" && target.id === node.id;
  const pointed = usePage((page) => is(page.pointed));
  const selected = usePage((page) => is(page.selected));
  const target = { type: "node", id: node.id } as const;
  return (
    <tr
      data-pointed={pointed}
      data-selected={selected}
      data-status={node.status}
      onPointerEnter={() => lab.selection.point(target)}
      onPointerLeave={() => lab.selection.point(null)}
    >
      <th scope="row">
        <button
          type="button"
          aria-pressed={selected}
          onClick={() => lab.selection.select(target)}
          onFocus={() => lab.selection.point(target)}
          onBlur={() => lab.selection.point(null)}
        >
          {node.id}
        </button>
        <Mark tracked={row.role}>
          <span className={styles.role} data-tone={node.view.tone}>
            {node.view.role}
          </span>
        </Mark>
        {node.view.badge && (
          <span className={styles.badge} title={node.view.badge.title}>
            {node.view.badge.text}
          </span>
        )}
      </th>
      {table.contents.map((column, i) => (
        <td key={column} className={`${styles.index} ${i === 0 ? styles.first : ""}`}>
          <Entry tracked={row.cells.get(column)} lost={row.lost.has(column)} />
        </td>
      ))}
      {[table.durable, table.volatile].flatMap((names) =>
        names.map((name, i) => {
          const tracked = row.fields.get(name);
          return (
            <td key={name} className={i === 0 ? styles.first : undefined}>
              {tracked ? (
                <Mark tracked={tracked}>{tracked.value}</Mark>
              ) : (
                <span className={styles.none}>–</span>
              )}
            </td>
          );
        }),
      )}
      <td className={styles.first}>
        <Clock node={node} />
      </td>
      <td className={styles.first}>
        <TimersOf node={node} />
      </td>
    </tr>
  );
}

/** Shows one log entry or one key of a store, in its term's color. */
function Entry({
  tracked,
  lost,
}: {
  readonly tracked: TrackedCell | undefined;
  readonly lost: boolean;
}) {
  if (!tracked) return lost ? <Mark tracked={{ value: "", was: "there" }}>gone</Mark> : null;
  const { cell, was } = tracked;
  const epoch = cell.epoch === undefined ? null : ((cell.epoch - 1 + 8) % 8) + 1;
  return (
    <span
      className={styles.cell}
      title={was === undefined ? cell.title : `${cell.title}; ${wasText(was)}`}
      data-settled={cell.settled}
      data-conflict={cell.conflict ?? false}
      data-changed={was !== undefined}
      style={
        epoch === null
          ? undefined
          : {
              background: `color-mix(in srgb, var(--term-${epoch}) 32%, transparent)`,
              borderColor: `var(--term-${epoch})`,
            }
      }
    >
      {cell.text.replace(/^[^=]*=/, "")}
      <span className="hidden">
        {cell.title}
        {was === undefined ? "" : `; ${`just changed, ${wasText(was)}`}`}
      </span>
    </span>
  );
}

/** Shows a value. If the last step changed it, highlights it and gives the previous value. */
function Mark({
  tracked,
  children,
}: {
  readonly tracked: TrackedValue;
  readonly children: React.ReactNode;
}) {
  if (tracked.was === undefined) return <>{children}</>;
  return (
    <mark title={wasText(tracked.was)}>
      {children}
      <span className="hidden">{` (${`just changed, ${wasText(tracked.was)}`})`}</span>
    </mark>
  );
}

function wasText(was: string | null): string {
  return was === null ? "previously empty" : `was: ${was}`;
}

function Clock({ node }: { readonly node: NodeFrame }) {
  const time = useRun((run) => run.time);
  const { local, since, rate } = node.clock;
  const offset = local + Math.round(((time - since) * rate) / 1_000_000) - time;
  if (offset === 0 && rate === 1_000_000) return <span className={styles.none}>accurate</span>;
  const speed = rate === 1_000_000 ? "" : `, × ${rate / 1_000_000}`;
  return <>{`${offset > 0 ? "+" : ""}${brief(offset)}${speed}`}</>;
}

function TimersOf({ node }: { readonly node: NodeFrame }) {
  const time = useRun((run) => run.time);
  if (node.timers.length === 0) return <span className={styles.none}>–</span>;
  return (
    <ul>
      {node.timers.map(({ label, due, waits }) => (
        <li key={`${label} ${due}`}>
          {timerName(label)}{" "}
          <span>
            {waits ? "held" : brief(Math.max(0, Math.round((due - time) / 1_000) * 1_000))}
          </span>
        </li>
      ))}
    </ul>
  );
}
