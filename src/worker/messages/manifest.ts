import type { NodeId } from "../../sim/behavior.ts";
import type { TopicInfo } from "../../sim/byzantine.ts";
import type { RecordingFacts } from "../../sdk/recorded.ts";
import type { Position } from "../../sdk/view/scenario-view.ts";
import type { OperationSpec } from "../../sim/scenario.ts";
import type { Parameter, Rule } from "../../sim/settings.ts";
import type { LabGuide } from "../../sdk/teaching/lab-guide.ts";
import type { SearchRecord } from "../../sdk/teaching/record.ts";
import type { LegendEntry, StyledChart } from "../../sdk/view/view.ts";

export type { LabGuide } from "../../sdk/teaching/lab-guide.ts";
export type { SearchRecord } from "../../sdk/teaching/record.ts";
export type { Chart, ChartState } from "../../sim/chart.ts";

export { claimOf } from "../../sim/byzantine.ts";
export type { RecordingFacts } from "../../sdk/recorded.ts";

export { isLargeCluster } from "../../sim/large-cluster.ts";

/** What does not change while a run is open: sent once, when it opens. */
export interface Manifest {
  readonly scenario: string;
  readonly version: number;
  readonly nodes: readonly NodeInfo[];
  /** Every direction that exists; in a crowd everyone is linked with everyone, and none is listed. */
  readonly links: readonly { readonly from: NodeId; readonly to: NodeId }[] | "all";
  readonly parameters: readonly Parameter[];
  readonly rules: readonly Rule[];
  readonly operations: readonly OperationSpec[];
  readonly keys: readonly string[];
  /** The words that lines of a script may begin with: `crash`, `at`. */
  readonly verbs: readonly string[];
  readonly timers: readonly string[];
  /** Whom a timer may be told to concern, by its label: `fire p nextLetter to q`. */
  readonly receivers?: Readonly<Record<string, readonly string[]>>;
  /** Its real systems speak TCP: hands are offered stalls beside cuts. */
  readonly stalls?: true;
  /** What a traitor may do; nothing where the protocol knows no traitors. */
  readonly byzantineBehaviors: readonly ByzantineBehaviorInfo[];
  /** What a hand may have a traitor lie about; left out where there is nothing. */
  readonly topics?: readonly TopicInfo[];
  /** What chance brings about at nodes of a kind, by the timer that stands for it: a miner may `find a block`. */
  readonly chances: readonly {
    readonly kind: string;
    readonly timer: string;
    readonly action: string;
  }[];
  readonly legend: readonly LegendEntry[];
  readonly presets: readonly PresetInfo[];
  /** The lab's first screen and explanations. Recordings have none. */
  readonly lab?: LabGuide;
  readonly invariants: readonly InvariantInfo[];
  /** The statechart of each kind of node, read from the machine that runs. */
  readonly charts: Readonly<Record<string, StyledChart>>;
  /** Whether something is measured as curves. */
  readonly plots: boolean;
  /** The figures that the laboratory shows, by their meters' ids. */
  readonly dashboard?: readonly string[];
  /** Simulated seconds a wall second, to begin with. */
  readonly pace: number;
  /** The shortest runs that the search has found in which a promise breaks without a rule. */
  readonly records: readonly SearchRecord[];
  /** Where this is no simulation, but a recording of a real system. */
  readonly recording?: RecordingFacts;
}

/** Whether a direction exists. */
export function linked({ links }: Pick<Manifest, "links">, from: NodeId, to: NodeId): boolean {
  return (
    from !== to && (links === "all" || links.some((link) => link.from === from && link.to === to))
  );
}

export interface ByzantineBehaviorInfo {
  /** As scripts write it: `traitor n1 lies`. */
  readonly id: string;
  readonly label: string;
  readonly help: string;
  /** The kinds of node that may. */
  readonly kinds: readonly string[];
}

export interface NodeInfo {
  readonly id: NodeId;
  readonly kind: string;
  readonly place: Position;
}

export interface PresetInfo {
  readonly id: string;
  readonly label: string;
  readonly help: string;
  readonly key?: string;
  /** The lines of a script that takes the run's place; a preset without acts on the run. */
  readonly opens?: readonly string[];
}

/** A monitor, as the page speaks of it. */
export interface InvariantInfo {
  readonly id: string;
  readonly title: string;
  readonly eli5: string;
  readonly source: string;
}
