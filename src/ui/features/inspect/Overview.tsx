import { useLab, usePage, useRun, useRecording } from "../../components/lab-context.ts";
import { sampleNodes } from "../../store/sample-nodes.ts";
import { NodeSample } from "../NodeSample.tsx";
import { Mark } from "../../components/Mark.tsx";
import { ClientForm } from "./ClientForm.tsx";
import styles from "./Inspect.module.css";
import { statusLabel } from "./status.ts";

/** Lists the nodes so that the user can pick one to inspect. */
export function Overview() {
  const lab = useLab();
  const nodeInfos = usePage((page) => page.manifest?.nodes) ?? [];
  const nodes = useRun((run) => run.nodes);
  const recording = useRecording();
  const sample = sampleNodes(nodeInfos, 100, null);
  const clients = nodeInfos.filter((info) => info.kind === "client");
  return (
    <>
      <p className={styles.quiet}>
        Pick a node below, or right-click a node, link, or message on the canvas and choose
        “Inspect.”
      </p>
      <ul className={styles.nodes}>
        {sample.map((info) => {
          const node = nodes.get(info.id);
          return (
            <li key={info.id}>
              <button
                type="button"
                onClick={() => lab.selection.select({ type: "node", id: info.id })}
              >
                {node && (
                  <Mark
                    tone={node.status === "crashed" ? "crashed" : node.view.tone}
                    shape={node.view.shape}
                  />
                )}
                <strong>{info.id}</strong>
                <span>
                  {node && (node.status === "up" ? node.view.role : statusLabel(node.status))}
                </span>
                <span className={styles.badge}>{node?.view.badge?.title}</span>
              </button>
            </li>
          );
        })}
      </ul>
      <NodeSample shown={sample.length} all={nodeInfos.length} />
      {clients.length > 0 && !recording && (
        <section>
          <h2 className={styles.title}>Send a request</h2>
          <ClientForm clients={clients.map((info) => info.id)} />
        </section>
      )}
    </>
  );
}
