import { useLab, usePage, useRun, useRecording } from "../../components/lab-context.ts";
import { fewOf } from "../../store/sample-nodes.ts";
import { OfCrowd } from "../NodeSample.tsx";
import { Mark } from "../../components/Mark.tsx";
import { ClientForm } from "./ClientForm.tsx";
import styles from "./Inspect.module.css";
import { statusWord } from "./status.ts";

/** Lists the nodes so that the user can pick one to inspect. */
export function Overview() {
  const lab = useLab();
  const cards = usePage((page) => page.manifest?.nodes) ?? [];
  const nodes = useRun((run) => run.nodes);
  const recording = useRecording();
  const few = fewOf(cards, 100, null);
  const clients = cards.filter((card) => card.kind === "client");
  return (
    <>
      <p className={styles.quiet}>
        Pick a node below, or right-click or long-press a node, link, or message on the canvas and
        choose “Inspect.”
      </p>
      <ul className={styles.nodes}>
        {few.map((card) => {
          const node = nodes.get(card.id);
          return (
            <li key={card.id}>
              <button
                type="button"
                onClick={() => lab.selection.select({ type: "node", id: card.id })}
              >
                {node && (
                  <Mark
                    tone={node.status === "crashed" ? "crashed" : node.view.tone}
                    shape={node.view.shape}
                  />
                )}
                <strong>{card.id}</strong>
                <span>
                  {node && (node.status === "up" ? node.view.role : statusWord(node.status))}
                </span>
                <span className={styles.badge}>{node?.view.badge?.title}</span>
              </button>
            </li>
          );
        })}
      </ul>
      <OfCrowd shown={few.length} all={cards.length} />
      {clients.length > 0 && !recording && (
        <section>
          <h2 className={styles.title}>Send a request</h2>
          <ClientForm clients={clients.map((card) => card.id)} />
        </section>
      )}
    </>
  );
}
