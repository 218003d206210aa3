import { actionsFor } from "../../store/menu-actions.ts";
import { usePage, useRun } from "../../components/lab-context.ts";
import { Mark } from "../../components/Mark.tsx";
import { Actions } from "./Actions.tsx";
import { Cells } from "./Cells.tsx";
import { ClientForm } from "./ClientForm.tsx";
import { Fields } from "./Fields.tsx";
import styles from "./Inspect.module.css";
import { LieForm } from "./LieForm.tsx";
import { NodeClock } from "./NodeClock.tsx";
import { NodeSpeed } from "./NodeSpeed.tsx";
import { statusLabel, byzantineLabel } from "./status.ts";
import { Timers } from "./Timers.tsx";

interface NodeInspectorProps {
  readonly id: string;
  /** Whether to show the controls that intervene on the node. */
  readonly showsActions?: boolean;
}

/** Shows a node's role, its durable and volatile state, and the actions available for it. */
export function NodeInspector({ id, showsActions = true }: NodeInspectorProps) {
  const node = useRun((run) => run.nodes.get(id));
  const kind = usePage((page) => page.manifest?.nodes.find((info) => info.id === id)?.kind);
  const run = usePage((page) => page.shown);
  const manifest = usePage((page) => page.manifest);
  if (!node || !manifest) return <p className={styles.quiet}>{`There is no ${id} in this run.`}</p>;
  const { view, status } = node;
  const client = kind === "client";
  return (
    <>
      <header className={styles.head}>
        <Mark tone={status === "crashed" ? "crashed" : view.tone} shape={view.shape} />
        <h2>{id}</h2>
        <span>{status === "crashed" ? "down" : view.role}</span>
        {view.badge && (
          <span className={styles.badge} title={view.badge.title}>
            {view.badge.title}
          </span>
        )}
        <span className={styles.status} data-status={status}>
          {statusLabel(status)}
        </span>
        {node.slow > 0 && (
          <span className={styles.status} data-status="paused">
            slow
          </span>
        )}
        {node.traitor !== null && (
          <span className={styles.status} data-status="traitor">
            {byzantineLabel(node.traitor, manifest)}
          </span>
        )}
      </header>
      {view.caption !== undefined && <p className={styles.quiet}>{view.caption}</p>}
      {/* Timers and processing time have their own sections below. */}
      {showsActions && (
        <Actions
          name={`Actions for ${id}`}
          actions={actionsFor({ type: "node", id }, run, manifest).filter(
            ({ type }) => type !== "fire" && type !== "slow",
          )}
        />
      )}
      {showsActions && client && (
        <section>
          <h3>Send a request</h3>
          <ClientForm clients={[id]} />
        </section>
      )}
      {showsActions && manifest.topics?.some(({ from }) => from.includes(id)) && (
        <section>
          <h3>
            Forge messages <small>choose what each node is told</small>
          </h3>
          <LieForm key={id} only={[id]} />
        </section>
      )}
      <Cells cells={view.cells} />
      <Fields
        title="On disk"
        note="survives a crash"
        fields={view.fields.filter((f) => f.durable)}
      />
      {status !== "crashed" && (
        <Fields
          title="In memory"
          note="lost in a crash"
          fields={view.fields.filter((f) => !f.durable)}
        />
      )}
      {showsActions && (
        <>
          <Timers node={node} />
          {status !== "crashed" && <NodeSpeed node={node} />}
          <NodeClock node={node} />
        </>
      )}
    </>
  );
}
