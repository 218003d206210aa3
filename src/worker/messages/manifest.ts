import type { Design } from "../../sandbox/design/design.ts";
import type { NodeId } from "../../sim/behavior.ts";
import type { TopicInfo } from "../../sim/byzantine.ts";
import type { RecordingFacts } from "../../sdk/recorded.ts";
import type { City } from "../../sdk/view/cities.ts";
import type { Faces } from "../../sdk/view/faces.ts";
import type { Body, Room } from "../../sdk/view/parts.ts";
import type { Board, Position, ViolationLabels } from "../../sdk/view/scenario-view.ts";
import type { OperationSpec } from "../../sim/scenario.ts";
import type { Parameter, Rule } from "../../sim/settings.ts";
import type { DisplayNames } from "../../sim/typed-names.ts";
import type { LabGuide } from "../../sdk/teaching/lab-guide.ts";
import type { SearchRecord } from "../../sdk/teaching/search-record.ts";
import type { LegendEntry, StyledChart } from "../../sdk/view/view.ts";

export type { LabGuide } from "../../sdk/teaching/lab-guide.ts";
export type { SearchRecord } from "../../sdk/teaching/search-record.ts";
export type { Chart, ChartState } from "../../sim/chart.ts";

export { claimOf } from "../../sim/byzantine.ts";
export type { RecordingFacts } from "../../sdk/recorded.ts";

export { isLargeCluster } from "../../sim/large-cluster.ts";

/** The facts about a scenario. The worker sends them when a run opens, and again if an edit changes them. */
export interface Manifest extends DisplayNames {
  readonly childFaces?: Faces;
  readonly scenario: string;
  readonly version: number;
  readonly nodes: readonly NodeInfo[];
  /** Every directed link, or `"all"` for a large cluster, which is fully connected. */
  readonly links: readonly { readonly from: NodeId; readonly to: NodeId }[] | "all";
  /** The links that are drawn only while they're in use or faulty, as `a-b` in the order of `nodes`. */
  readonly spareLinks?: readonly string[];
  readonly parameters: readonly Parameter[];
  readonly rules: readonly Rule[];
  readonly operations: readonly OperationSpec[];
  readonly keys: readonly string[];
  /** The keywords that can start a script line, such as `crash` and `at`. */
  readonly verbs: readonly string[];
  readonly timers: readonly string[];
  /** For each timer label, the recipients that a `fire` command can name, such as `q` in `fire p nextLetter to q`. */
  readonly receivers?: Readonly<Record<string, readonly string[]>>;
  /** Set if real implementations use TCP, in which case the user can stall links as well as cut them. */
  readonly stalls?: true;
  /** The available Byzantine behaviors. Empty if the protocol doesn't model Byzantine faults. */
  readonly byzantineBehaviors: readonly ByzantineBehaviorInfo[];
  /** The topics that the user can make a Byzantine node lie about. Omitted if there are none. */
  readonly topics?: readonly TopicInfo[];
  /** Timers that model random events, by node kind. For example, a miner's timer has the action `find a block`. */
  readonly chances: readonly {
    readonly kind: string;
    readonly timer: string;
    readonly action: string;
  }[];
  /** The ID of the metric whose hash ring the canvas draws. */
  readonly hashRing?: string;
  /** The key figure that the lab shows with the nodes. */
  readonly board?: Board;
  readonly legend: readonly LegendEntry[];
  readonly presets: readonly PresetInfo[];
  /** The lab's guide, which defines its opening screen and explanations. Omitted for recordings of real systems. */
  readonly lab?: LabGuide;
  /** The story's wording of the guide's requests, such as `book Oslo` for `write x Oslo`. */
  readonly requestWords?: Readonly<Record<string, string>>;
  readonly invariants: readonly InvariantInfo[];
  /** What the stage's flag says while an invariant is violated, by the invariant's ID. */
  readonly violations?: ViolationLabels;
  /** The statechart for each kind of node. It's generated from the state machine that the simulator runs. */
  readonly charts: Readonly<Record<string, StyledChart>>;
  /** Whether any metric provides plots. */
  readonly plots: boolean;
  /** The IDs of the metrics whose figures appear in the lab's dashboard. */
  readonly dashboard?: readonly string[];
  /** The initial playback speed, in simulated seconds per wall second. */
  readonly pace: number;
  /** The shortest known counterexamples, each of which violates an invariant with one rule turned off. */
  readonly records: readonly SearchRecord[];
  /** Set if the run is a recording of a real system instead of a simulation. */
  readonly recording?: RecordingFacts;
  /** In the Sandbox, the design at the playhead. */
  readonly design?: Design;
}

/** Returns whether there is a directed link from `from` to `to`. */
export function linked({ links }: Pick<Manifest, "links">, from: NodeId, to: NodeId): boolean {
  return (
    from !== to && (links === "all" || links.some((link) => link.from === from && link.to === to))
  );
}

export interface ByzantineBehaviorInfo {
  /** The name used in scripts, such as `lies` in `traitor n1 lies`. */
  readonly id: string;
  readonly label: string;
  readonly help: string;
  /** The node kinds that support this behavior. */
  readonly kinds: readonly string[];
}

export interface NodeInfo {
  readonly id: NodeId;
  readonly kind: string;
  readonly place: Position;
  /** The position on a phone, if the scenario gives one. */
  readonly portrait?: Position | undefined;
  /** Where the node is on the world map. */
  readonly city?: City | undefined;
  /** The name of the picture that says what the node is in the story. */
  readonly emblem?: string | undefined;
  /** Defaults to a user for the kind `client`, and to a server for other kinds. */
  readonly body?: Body | undefined;
  /** Defaults to no room for parts. */
  readonly room?: Room | undefined;
  /** Which person a user looks like. A scene sets this so that hiding one user doesn't change the others' faces. */
  readonly look?: number;
}

export interface PresetInfo {
  readonly id: string;
  readonly label: string;
  readonly help: string;
  readonly key?: string;
  /** If set, the preset starts a new run from these script lines. Otherwise, it acts on the current run. */
  readonly opens?: readonly string[];
}

/** The text that the page shows for a monitor. */
export interface InvariantInfo {
  readonly id: string;
  readonly title: string;
  readonly eli5: string;
  readonly source: string;
}
