import { useLayoutEffect, useRef, useState } from "react";
import { useLab, usePage } from "../../components/lab-context.ts";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { Select } from "../../components/Select.tsx";
import styles from "./Run.module.css";
import { useWorkshopState } from "./use-workshop.ts";

const ALL = "all";
/** The most lines to show. Choosing one node reaches further back. */
const MAX_LINES = 100;

/**
 * Shows what the nodes have logged up to the playhead, with the latest step's lines highlighted. A program that doesn't
 * log leaves the room to the explanation.
 */
export function NodeLog() {
  const lab = useLab();
  const output = useWorkshopState((state) => state.output);
  const logs = useWorkshopState(({ ran }) =>
    Object.values(ran?.files ?? {}).some((text) => /\blog\(|console\.|stderr/.test(text)),
  );
  const nodes = usePage((page) => page.manifest?.nodes);
  const names = usePage((page) => page.manifest?.names);
  const [chosen, choose] = useState(ALL);
  const servers = nodes?.filter(({ kind }) => kind === "server").map(({ id }) => id) ?? [];
  const node = servers.includes(chosen) ? chosen : ALL;
  const lines = output.filter((line) => node === ALL || line.node === node).slice(-MAX_LINES);
  // The log is the program's own text, so it keeps the IDs that the canvas replaces with names.
  const clients = Object.keys(names ?? {}).filter((id) =>
    lines.some(({ text }) => text.split(/\W/).includes(id)),
  );
  const scroller = useRef<HTMLDivElement>(null);
  const last = lines.at(-1)?.event;
  useLayoutEffect(() => {
    scroller.current?.scrollTo({ top: scroller.current.scrollHeight });
  }, [last, node]);
  if (!logs && output.length === 0) return null;
  return (
    <div className={styles.log}>
      <header>
        <h2>Log</h2>
        <span>
          {clients.map((id) => (
            <span key={id}>
              <code>{id}</code> is {names![id]}
            </span>
          ))}
        </span>
        <Select
          name="Show the log of"
          choices={[ALL, ...servers].map((id) => ({
            value: id,
            label: id === ALL ? "All nodes" : id,
          }))}
          value={node}
          onChange={choose}
        />
      </header>
      <ScrollRegion ref={scroller} label="Log">
        {lines.length === 0 && (
          <p>
            Whatever your code passes to <code>log</code> or <code>console.error</code> appears
            here.
          </p>
        )}
        <ol>
          {lines.map(({ event, time, node: writer, text, isError, isCurrent }, i) => (
            // oxlint-disable-next-line react/no-array-index-key
            <li key={`${event} ${i}`} data-error={isError} aria-current={isCurrent}>
              <button
                type="button"
                tabIndex={-1}
                title="Jump to this moment"
                onClick={() => void lab.playbackControls.visit(event)}
              >
                {(time / 1e6).toFixed(3)}
              </button>{" "}
              <b>{writer}</b> <code>{text}</code>
            </li>
          ))}
        </ol>
      </ScrollRegion>
    </div>
  );
}
