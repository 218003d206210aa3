import { Trash2 } from "lucide-react";
import {
  componentNamed,
  componentOfNode,
  labelOf,
  type Design,
  type Wire,
} from "../../../../sandbox/design/design.ts";
import { wireSettings } from "../../../../sandbox/design/wires.ts";
import { Button } from "../../../components/Button.tsx";
import { useLab, useRun } from "../../../components/lab-context.ts";
import { getDesigns } from "../../../store/designs.ts";
import { formatRate } from "../format.ts";
import { Figures } from "./Figures.tsx";
import styles from "./Inspector.module.css";
import { InspectorFrame } from "./InspectorFrame.tsx";
import { SettingList } from "./SettingList.tsx";

interface WireInspectorProps {
  readonly design: Design;
  readonly wire: Wire;
  readonly onClose: () => void;
}

/** Shows a wire's traffic and its settings, such as the timeout and retries. */
export function WireInspector({ design, wire: { from, to, values }, onClose }: WireInspectorProps) {
  const lab = useLab();
  const [caller, callee] = [componentNamed(design, from)!, componentNamed(design, to)!];
  return (
    <InspectorFrame
      title={`${labelOf(caller)} → ${labelOf(callee)}`}
      subtitle="Wire"
      onClose={onClose}
    >
      <Calls from={from} to={to} />
      <SettingList
        owner={`${from}>${to}`}
        table={wireSettings(caller.kind, callee.kind)}
        values={values}
      />
      <div className={styles.checks}>
        {[caller, callee].map((end) => (
          <Button
            key={end.name}
            onClick={() => lab.sandbox.selectPart({ type: "component", name: end.name })}
          >
            {`Go to ${labelOf(end)}`}
          </Button>
        ))}
      </div>
      <Button
        className={styles.delete ?? ""}
        onClick={() => void getDesigns(lab).remove({ type: "wire", from, to })}
      >
        <Trash2 aria-hidden="true" />
        Delete this wire
      </Button>
    </InspectorFrame>
  );
}

function Calls({ from, to }: Pick<Wire, "from" | "to">) {
  const flows = useRun((run) => run.status?.recent.flows) ?? [];
  const rate = flows
    .filter((flow) => componentOfNode(flow.from) === from && componentOfNode(flow.to) === to)
    .reduce((sum, flow) => sum + flow.rate, 0);
  return <Figures figures={{ calls: formatRate(rate) }} />;
}
