import { useState } from "react";
import { leaderOf, partitionPresets } from "../../store/partition-presets.ts";
import { sampleNodes } from "../../store/sample-nodes.ts";
import { overTcpIf, partitionLine } from "../../store/scripts.ts";
import { useLab, usePage, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Dialog } from "../../components/Dialog.tsx";
import { NodeSample } from "../NodeSample.tsx";

import { Segmented } from "../../components/Segmented.tsx";
import { OverTcp } from "../controls/OverTcp.tsx";
import type { Lab } from "../../store/lab.ts";
import styles from "./Dialogs.module.css";

/**
 * The side of the partition that a node is on: a group's number, or `all` if the node stays connected to every group.
 */
type Side = string;

/** Groups have numbers because nodes can have letters as their display names. */
const GROUPS: readonly Side[] = ["1", "2", "3", "4", "5", "6", "7", "8"];
const ALL_GROUPS: Side = "all";

/** Returns to the pointer after a partition, except in a lesson, whose exercise keeps its tool. */
function putToolAway({ page, tools }: Lab): void {
  if (!page.getState().staged?.exercise) tools.setTool("point");
}

/** Creates a partition without drawing on the canvas. The user picks a preset or assigns each node to a group. */
export function PartitionDialog() {
  const lab = useLab();
  const nodeInfos = usePage((page) => page.manifest?.nodes) ?? [];
  const nodes = useRun((run) => run.nodes);
  // By default, split the nodes into the left and right halves of the canvas.
  const [sides, setSides] = useState<Readonly<Record<string, Side>>>(() =>
    Object.fromEntries(nodeInfos.map(({ id, place }) => [id, place.x < 0.5 ? "1" : "2"])),
  );
  const [count, setCount] = useState(2);
  const groups = GROUPS.slice(0, count);
  const maxGroups = Math.min(GROUPS.length, nodeInfos.length);
  const on = (side: Side): readonly string[] =>
    nodeInfos.map((node) => node.id).filter((id) => sides[id] === side);
  const overTcp = usePage((page) => page.overTcp);
  const partition = partitionLine(groups.map(on));
  const line = partition === null ? null : overTcpIf(overTcp, partition);
  const choices = [
    ...groups.map((group) => ({ value: group, label: `Group ${group}` })),
    { value: ALL_GROUPS, label: "Connected to all" },
  ];
  const close = (): void => lab.overlays.setOverlay(null);
  return (
    <Dialog title="Partition the network" onClose={close}>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          if (line === null) return;
          void lab.interventions.tryIntervene(line);
          putToolAway(lab);
          close();
        }}
      >
        <OverTcp />
        <PresetPicker onDone={close} />
        <h3>Or assign nodes to groups</h3>
        <div className={styles.sides}>
          {sampleNodes(nodeInfos, 20, null).map(({ id }) => (
            <div key={id}>
              <strong>{id}</strong>
              <span>{nodes.get(id)?.view.role ?? ""}</span>
              <Segmented
                name={`Group for ${id}`}
                choices={choices}
                value={sides[id] ?? ALL_GROUPS}
                onChange={(side) => setSides({ ...sides, [id]: side })}
              />
            </div>
          ))}
        </div>
        <NodeSample shown={sampleNodes(nodeInfos, 20, null).length} all={nodeInfos.length} />
        {count < maxGroups && (
          <Button small onClick={() => setCount(count + 1)}>
            Add group
          </Button>
        )}
        <p className={styles.line}>
          {line === null ? (
            "At least two groups need a node."
          ) : (
            <code>{line.length > 2_000 ? `${line.slice(0, 200)} …` : line}</code>
          )}
        </p>
        <div className={styles.buttons}>
          <Button variant="act" type="submit" disabled={line === null}>
            Partition
          </Button>
          <Button onClick={close}>Cancel</Button>
        </div>
      </form>
    </Dialog>
  );
}

/** Lists the partition presets for the nodes that the user picks. */
function PresetPicker({ onDone }: { readonly onDone: () => void }) {
  const lab = useLab();
  const manifest = usePage((page) => page.manifest);
  const run = usePage((page) => page.shown);
  const chosen = usePage((page) => (page.selected?.type === "node" ? page.selected.id : null));
  const ids = manifest?.nodes.map((node) => node.id) ?? [];
  const [center, setCenter] = useState(chosen ?? leaderOf(run) ?? ids[0] ?? "");
  const [other, setOther] = useState<string | null>(null);
  if (!manifest) return null;
  const splits = partitionPresets(manifest, run, center, other);
  return (
    <section aria-label="Partition presets" className={styles.presets}>
      <h3>Partition presets</h3>
      <div className={styles.about}>
        <label>
          Nodes{" "}
          <select value={center} onChange={(event) => setCenter(event.target.value)}>
            {ids.map((id) => (
              <option key={id}>{id}</option>
            ))}
          </select>
        </label>
        <label>
          and{" "}
          <select
            value={other ?? ids.find((id) => id !== center)}
            onChange={(event) => setOther(event.target.value)}
          >
            {ids
              .filter((id) => id !== center)
              .map((id) => (
                <option key={id}>{id}</option>
              ))}
          </select>
        </label>
      </div>
      <div className={styles.buttons}>
        {splits.map(({ id, label, help, script }) => (
          <Button
            key={id}
            small
            title={help}
            onClick={() => {
              void lab.interventions.tryIntervene(overTcpIf(lab.page.getState().overTcp, script));
              putToolAway(lab);
              onDone();
            }}
          >
            {label}
          </Button>
        ))}
      </div>
    </section>
  );
}
