import { useState } from "react";
import { diagnose } from "../../../../sandbox/content/diagnosis/diagnose.ts";
import type { Faults, Finding } from "../../../../sandbox/content/diagnosis/finding.ts";
import { steady, type Shown } from "../../../../sandbox/content/diagnosis/steady.ts";
import type { Design } from "../../../../sandbox/design/design.ts";
import type { Status } from "../../../../worker/messages/frame.ts";
import { usePage } from "../../../components/lab-context.ts";
import type { Run } from "../../../store/run.ts";

/** Returns the findings to show, most important first. There is always at least one. */
export function useDiagnosis(design: Design, status: Status): readonly Finding[] {
  const run = usePage((page) => page.shown);
  const opened = usePage((page) => page.opened);
  const faults = faultsIn(run);
  const branch = run.branches.find(({ current }) => current);
  // After the user acts, nothing lingers from before.
  const era = JSON.stringify([opened, branch?.id, branch?.interventions.length, faults]);
  const [last, setLast] = useState<{
    readonly era: string;
    readonly design: Design;
    readonly status: Status;
    readonly shown: readonly Shown[];
  } | null>(null);
  if (last?.era === era && last.status === status && last.design === design) return last.shown;
  const before = last?.era === era && last.design === design ? last.shown : [];
  const shown = steady(before, diagnose({ design, status, faults }), status.time);
  setLast({ era, design, status, shown });
  return shown;
}

function faultsIn({ nodes, network }: Run): Faults {
  const all = [...nodes.values()];
  const side = new Map(network.partition?.flatMap((ids, i) => ids.map((id) => [id, i] as const)));
  return {
    crashed: all.filter(({ status }) => status === "crashed").map(({ id }) => id),
    paused: all.filter(({ status }) => status === "paused").map(({ id }) => id),
    slow: all.filter(({ slow }) => slow > 0).map(({ id }) => id),
    partition: network.partition,
    losesMessages:
      network.conditions.some(({ loss }) => loss > 0) ||
      network.cut.some(
        ({ from, to }) => !side.has(from) || !side.has(to) || side.get(from) === side.get(to),
      ),
  };
}
