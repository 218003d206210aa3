import { useState } from "react";
import { claimOf } from "../../../worker/messages/manifest.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Inspect.module.css";

interface LieFormProps {
  /**
   * The IDs of the nodes that can lie and of the topics that they can lie about. A list with no node IDs allows every
   * node, and a list with no topic IDs allows every topic.
   */
  readonly only: readonly string[];
}

/**
 * Lets the user choose what a Byzantine node tells each recipient. Changes apply together on submit, so that several
 * lies can start at the same simulated time.
 */
export function LieForm({ only }: LieFormProps) {
  const lab = useLab();
  const all = usePage((page) => page.manifest?.topics) ?? [];
  const offered = (ids: readonly string[]): readonly string[] =>
    ids.some((id) => only.includes(id)) ? ids.filter((id) => only.includes(id)) : ids;
  const open = all.filter(({ id }) => offered(all.map((info) => info.id)).includes(id));
  const liars = offered([...new Set(open.flatMap(({ from }) => from))]);
  const [chosen, choose] = useState({ liar: "", topic: "" });
  /**
   * The lies that the user has chosen but not yet submitted. Each key is the start of a script command (`lie FROM>TO
   * TOPIC`), and its value is what the node will claim.
   */
  const [drafts, setDrafts] = useState<Readonly<Record<string, string>>>({});
  const liar = liars.includes(chosen.liar) ? chosen.liar : (liars[0] ?? "");
  const nodes = useRun((run) => run.nodes);
  const topics = open.filter(({ from }) => from.includes(liar));
  const topic = topics.find(({ id }) => id === chosen.topic) ?? topics[0];
  if (!topic) return null;
  const lines = Object.entries(drafts).map((draft) => draft.join(" "));
  const send = async (): Promise<void> => {
    if (lines.length > 0 && (await lab.interventions.tryIntervene(lines.join("; ")))) setDrafts({});
  };
  return (
    <form
      aria-label="Forge messages"
      className={styles.lies}
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <div className={styles.form}>
        {liars.length > 1 && (
          <label>
            <span>Byzantine node</span>
            <select
              value={liar}
              onChange={({ target }) => choose({ ...chosen, liar: target.value })}
            >
              {liars.map((id) => (
                <option key={id}>{id}</option>
              ))}
            </select>
          </label>
        )}
        {topics.length > 1 ? (
          <label>
            <span>About</span>
            <select
              value={topic.id}
              onChange={({ target }) => choose({ liar, topic: target.value })}
            >
              {topics.map(({ id, label }) => (
                <option key={id} value={id}>
                  {label}
                </option>
              ))}
            </select>
          </label>
        ) : (
          <span>About {topic.label}</span>
        )}
      </div>
      <div className={styles.form}>
        {topic.to
          .filter((to) => to !== liar)
          .map((to) => {
            const line = `lie ${liar}>${to} ${topic.id}`;
            const now = claimOf(nodes.get(liar)?.lies ?? [], to, topic.id);
            const { [line]: draft = now, ...others } = drafts;
            return (
              <label key={to}>
                <span>{`${liar} tells ${to}`}</span>
                <select
                  value={draft}
                  onChange={({ target: { value } }) =>
                    setDrafts(value === now ? others : { ...others, [line]: value })
                  }
                >
                  {topic.claims.map(({ id, label }) => (
                    <option key={id} value={id}>
                      {label}
                    </option>
                  ))}
                </select>
              </label>
            );
          })}
      </div>
      <Button variant="act" type="submit" disabled={lines.length === 0}>
        Apply
      </Button>
    </form>
  );
}
