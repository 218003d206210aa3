import { linked } from "../../../worker/messages/manifest.ts";
import { Latency } from "../inspect/Direction.tsx";
import inspect from "../inspect/Inspect.module.css";
import { ClockOffset, ClockSpeed } from "../inspect/NodeClock.tsx";
import { usePage, useRun } from "../../components/lab-context.ts";

/** Shows an exercise's numeric controls for the node or link that the learner has selected on the canvas. */
export function Dials({ tools }: { readonly tools: readonly string[] }) {
  const chosen = usePage((page) => page.selected);
  const links = usePage((page) => page.manifest?.links) ?? [];
  const node = useRun((run) => (chosen?.type === "node" ? run.nodes.get(chosen.id) : undefined));
  const may = (verb: string): boolean => tools.includes(verb);
  if (node && (may("clock") || may("drift")))
    return (
      <div className={inspect.amounts} role="group" aria-label={node.id}>
        {may("clock") && <ClockOffset node={node} label={`Clock offset for ${node.id}`} />}
        {may("drift") && <ClockSpeed node={node} label={`Clock rate for ${node.id}`} />}
      </div>
    );
  if (chosen?.type !== "link" || !may("latency")) return null;
  const { from, to } = chosen;
  const ways = [
    { from, to },
    { from: to, to: from },
  ].filter((way) => linked({ links }, way.from, way.to));
  return (
    <div className={inspect.amounts} role="group" aria-label={`${from} – ${to}`}>
      {ways.map((way) => (
        <Latency key={way.from} {...way} label={`Latency ${way.from} → ${way.to}`} />
      ))}
    </div>
  );
}
