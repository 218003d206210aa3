import { usePage, useRecording } from "../../components/lab-context.ts";
import { EventInspector } from "./EventInspector.tsx";
import styles from "./Inspect.module.css";
import { LinkInspector } from "./LinkInspector.tsx";
import { MessageInspector } from "./MessageInspector.tsx";
import { NodeInspector } from "./NodeInspector.tsx";
import { ScrollRegion } from "../../components/ScrollRegion.tsx";
import { Overview } from "./Overview.tsx";

/** The Inspector panel. Shows the selected node, link, message, or event, or a list of nodes if nothing is selected. */
export function Inspect() {
  const selected = usePage((page) => page.selected);
  const recording = useRecording();
  return (
    <ScrollRegion label="Inspector" className={styles.inspect}>
      {selected === null && <Overview />}
      {selected?.type === "node" && (
        <NodeInspector key={selected.id} id={selected.id} showsActions={!recording} />
      )}
      {selected?.type === "link" && (
        <LinkInspector
          key={`${selected.from}>${selected.to}`}
          from={selected.from}
          to={selected.to}
        />
      )}
      {selected?.type === "message" && <MessageInspector key={selected.id} id={selected.id} />}
      {selected?.type === "event" && <EventInspector key={selected.id} id={selected.id} />}
    </ScrollRegion>
  );
}
