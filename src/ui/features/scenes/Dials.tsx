import { linked } from "../../../worker/messages/manifest.ts";
import { Latency } from "../inspect/Direction.tsx";
import inspect from "../inspect/Inspect.module.css";
import { ClockOffset, ClockSpeed } from "../inspect/NodeClock.tsx";
import { usePage, useRun } from "../../components/lab-context.ts";
import { useIsChildTrack } from "./use-lesson-player.ts";

/**
 * Shows the sliders that an exercise allows: clock offset and rate for the selected node, or latency for the selected
 * link.
 */
export function Dials({ tools }: { readonly tools: readonly string[] }) {
  const chosen = usePage((page) => page.selected);
  const links = usePage((page) => page.manifest?.links) ?? [];
  const node = useRun((run) => (chosen?.type === "node" ? run.nodes.get(chosen.id) : undefined));
  const [offset, rate, latency] = useIsChildTrack()
    ? ["Clock for", "Clock speed for", "Travel time"]
    : ["Clock offset for", "Clock rate for", "Latency"];
  const allows = (verb: string): boolean => tools.includes(verb);
  if (node && (allows("clock") || allows("drift")))
    return (
      <div className={inspect.amounts} role="group" aria-label={node.id}>
        {allows("clock") && <ClockOffset node={node} label={`${offset} ${node.id}`} />}
        {allows("drift") && <ClockSpeed node={node} label={`${rate} ${node.id}`} />}
      </div>
    );
  if (chosen?.type !== "link" || !allows("latency")) return null;
  const { from, to } = chosen;
  const directions = [
    { from, to },
    { from: to, to: from },
  ].filter((direction) => linked({ links }, direction.from, direction.to));
  return (
    <div className={inspect.amounts} role="group" aria-label={`${from} – ${to}`}>
      {directions.map((direction) => (
        <Latency
          key={direction.from}
          {...direction}
          label={`${latency} ${direction.from} → ${direction.to}`}
        />
      ))}
    </div>
  );
}
