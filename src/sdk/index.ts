/**
 * The SDK: everything that a protocol or a lesson may use from the framework. Import it as `#sdk`.
 *
 * To write a protocol, start with {@link protocol}. To turn it into a lesson, start with {@link lesson}.
 */

// Writing a protocol
export {
  logEventMatcher,
  createNarrator,
  type LogDataOf,
  type LogEvents,
  type LoggedEvent,
  type LogText,
} from "./logs.ts";
export type { Action } from "./protocol/chart.ts";
export {
  contextOf,
  withMutableContext,
  type BootEvent,
  type CommonEvent,
  type MachineBehavior,
  type ManualRequest,
  type Received,
  type StepInput,
  type TimerEvent,
} from "./protocol/machine.ts";
export type { LogData, ProtocolNode, TimerOptions } from "./protocol/node.ts";
export { protocol, type BaseContext, type Protocol } from "./protocol/protocol.ts";
export type {
  Behavior,
  Boot,
  Command,
  Disk,
  EffectParams,
  Message,
  NodeEvent,
  NodeId,
  Operation,
  Outcome,
} from "../sim/behavior.ts";
export { cos, exp, ln, log10, power, sin } from "../sim/math.ts";
export {
  between,
  drawAgain,
  drawAt,
  exponential,
  fingerprint,
  fraction,
  happens,
  mix,
  pick,
  streamOf,
  type RandomValue,
  type Seed,
} from "../sim/random.ts";
export {
  ruleOn,
  type Parameter,
  type ParameterValue,
  type Rule,
  type Settings,
} from "../sim/settings.ts";
export { integerRange, numberOf } from "../sim/parameter-range.ts";
export { listedDurations, listedValues } from "./parameters.ts";
export type { Snapshot } from "../sim/statechart/stepper.ts";
export {
  formatDuration,
  formatSeconds,
  formatSpan,
  later,
  MAX_TIME,
  MILLISECOND,
  MINUTE,
  parseDuration,
  SECOND,
  soon,
  type Micros,
} from "../sim/time.ts";

// Clients and request queues
export * as clientParts from "./clients/client-parts.ts";
export * as queueView from "./request-queue-view.ts";
export {
  scaleByWorkload,
  enqueue,
  lastOpNumber,
  MAX_QUEUED_OPERATIONS,
  thinkTime,
  timeoutOutcome,
  type ClosedLoop,
  type CompletedOperation,
  type ThinkTime,
} from "./clients/client-parts.ts";
export {
  clientRenderer,
  clientStyle,
  describeLastOutcome,
  workloadLabel,
} from "./clients/client-view.ts";
export {
  defineClient,
  type ClientConfig,
  type ClientContext,
  type ClientReply,
  type ClientRequest,
  type ClientStrategy,
} from "./clients/client.ts";
export {
  clientTimers,
  dataOperations,
  nextDataOperation,
  readWriteSeries,
  serviceLinks,
  workloadParameter,
  workloadTraffic,
  type DataWorkload,
} from "./clients/workload.ts";
export { cityRequests, destinationAt, nameAt, placeAt, withPlace } from "./clients/places.ts";
export {
  retryStyle,
  queueDecorations,
  queueFields,
  requestCountField,
  requestStyles,
  shortId,
  bootCountField,
} from "./request-queue-view.ts";
export {
  exponentialTime,
  outstandingRequests,
  defineQueueServer,
  type Alive,
  type QueueDiscipline,
  type Job,
  type Probe,
  type QueueConfig,
  type QueueContext,
  type Rejected,
  type Request,
  type Reset,
  type Response,
} from "./request-queue.ts";
export { queueWait } from "./queue-wait.ts";
export { describeOperation, formatValue } from "../sim/operation.ts";

// Invariants and metrics
export { availability, latencies } from "../checker/availability.ts";
export { historyOf } from "../checker/formats/client-operations.ts";
export { register } from "../checker/models/register.ts";
export { checkSequential } from "../checker/offline/sequential/check.ts";
export { isolation } from "../checker/offline/transactions/isolation.ts";
export { LEVELS, type Level } from "../checker/offline/transactions/result.ts";
export { transactionsOf } from "../checker/offline/transactions/transaction.ts";
export { convergence } from "../checker/online/convergence.ts";
export { linearizable } from "../checker/online/linearizability.ts";
export { staleReads } from "../checker/online/staleness.ts";
export type { HistoryOperation, MicroOperation } from "../checker/operation.ts";
export { operationsIn } from "../checker/run-operations.ts";
export {
  crashExperimentLogEvents,
  crashExperimentMetric,
  crashExperimentParameter,
  isCrashExperimentOn,
  RESTART_DELAY,
  stoppedStyle,
  type CrashExperimentCommand,
} from "./crash-experiment.ts";
export {
  firstEventId,
  defineChecks,
  withoutEntry,
  outOfModel,
  notGuaranteed,
  checkedUnless,
  currentMetric,
  figureMetric,
  withBoundedEntry,
  violated,
  violatedAt,
  violatedIn,
  Violation,
  type ObservedEvent,
  type InvariantInfo,
  type ViolationEvidence,
} from "./invariants.ts";
export { fixedPicture } from "./fixed-picture.ts";
export {
  axis,
  badAbove,
  computedValue,
  formulaNote,
  errorCount,
  measuredSeries,
  metricValue,
  percentile,
  publishedSeries,
  percentValue,
  durationValue,
} from "./metrics.ts";
export { comparison } from "./comparison.ts";
export { deadline } from "./deadline.ts";
export { meanDelay } from "./latency.ts";
export { comparisonTable, tableFigure } from "./tables.ts";
export { slidingWindow, totalsAt, withSample, type SlidingWindow } from "./sliding-window.ts";
export { clientsServed } from "../checker/online/progress.ts";
export {
  faultAtStart,
  faultWhileMeasuring,
  wipeFault,
  faultInStep,
  faultSince,
  trackFault,
  withFirstFault,
  type LastFault,
} from "./past-fault.ts";
export { leaderFault } from "./leader-fault.ts";
export { commonLatency, nodeSelectors, valuesByKey } from "./selectors.ts";
export {
  assuming,
  clocksAgree,
  disksSurvive,
  driftWithin,
  timersFire,
  type Assumption,
} from "../sim/assumptions.ts";
export {
  HOLDS,
  notChecked,
  type Annotation,
  type CheckResult,
  type MetricValue,
  type Monitor,
  type StepView,
  type WrongAnswer,
} from "../sim/monitor.ts";

// Drawing and text
export {
  inMemory,
  createLegend,
  messageFields,
  createMessageRenderer,
  onDisk,
  createRenderer,
  defineViews,
  type MessageStyle,
  type MessageStyles,
  type NodeStyle,
  type Row,
  type Rows,
  type StateStyle,
} from "./styles.ts";
export type {
  Arrow,
  Color,
  Figure,
  Graph,
  Intervals,
  Outline,
  RingOwnership,
  Ring,
  RingKey,
  RingPoint,
  Spacetime,
  Table,
  TableCell,
  TableRow,
  Timeline,
  TreeBlock,
  Waterfall,
} from "./view/figure.ts";
export type { Illustration } from "./view/illustration.ts";
export type { Bar, Bars, Card, CardRow, Cards, Token } from "./view/close-up.ts";
export { mapLayout, type City } from "./view/cities.ts";
export type { ClockCorrection, StoredRow, Tape, ThreadPool } from "./view/parts.ts";
export { photoClientRenderer, photoLabel, photoOf } from "./view/photo-album.ts";
export type { Plot, Series } from "./view/plot.ts";
export type { Position } from "./view/scenario-view.ts";
export type {
  Badge,
  Cell,
  Field,
  Glyph,
  LegendEntry,
  MessageView,
  Narration,
  NodeRenderer,
  NodeView,
  Tone,
} from "./view/view.ts";
export { valueColor } from "./view/value-color.ts";
export type { VisualMetric } from "./view/visual-metric.ts";
export { listOf, numeral, plural } from "../sim/text/plural.ts";

// Data structures
export * as replicatedLog from "./structures/log.ts";
export * as siblings from "./structures/siblings.ts";
export * as persistentMap from "./structures/persistent-map.ts";
export type { PersistentMap } from "./structures/persistent-map.ts";
export { IdMap } from "../sim/id-map.ts";
export { Mutable } from "../sim/mutable.ts";
export { nextBallot } from "./structures/ballots.ts";
export { boundedOwners, boundedCapacity } from "./structures/bounded-loads.ts";
export {
  jointConfiguration,
  isJoint,
  isVoter,
  finalConfiguration,
  membersOf,
  votersOf,
  votersOnly,
  type Configuration,
} from "./structures/configuration.ts";
export { gCounter, gCounterValue, type GCounter } from "./structures/g-counter.ts";
export {
  clockwiseFrom,
  expectedSpread,
  ownerAt,
  createRing,
  measuredSpread,
  virtualNodes,
  type HashRing,
} from "./structures/hash-ring.ts";
export { jointCommitted, jointVote } from "./structures/joint-quorum.ts";
export { jumpHash } from "./structures/jump-hash.ts";
export {
  compactTo,
  EMPTY_LOG,
  entriesAfter,
  entryAt,
  isUpToDate,
  lastIndex,
  lastTerm,
  createLog,
  termAt,
  type Log,
  type LogEntry,
} from "./structures/log.ts";
export { lwwRegister, type LWWWrite, type LWWRegister } from "./structures/lww-register.ts";
export { orSetElements, orSet, type ORSet, type SetOperation } from "./structures/or-set.ts";
export { kStaleness, type QuorumSizes } from "./structures/partial-quorum.ts";
export {
  pnCounterValue,
  pnCounter,
  type PNCounterOperation,
  type PNCounter,
} from "./structures/pn-counter.ts";
export { majority, quorumAvailability } from "./structures/quorum.ts";
export { rendezvous } from "./structures/rendezvous-hash.ts";
export type { ReplicatedType } from "./structures/replicated-type.ts";
export { visibleCharacters, rga, rgaText, type RGA, type TextUpdate } from "./structures/rga.ts";
export {
  compareTags,
  hasSeen,
  keepBoth,
  lastWriteWins,
  newest,
  overwrite,
  sameVersions,
  causalContext,
  type Merge,
  type Siblings,
  type Tag,
  type Version,
} from "./structures/siblings.ts";
export {
  advance,
  covers,
  formatVector,
  join,
  type VersionVector,
} from "./structures/version-vector.ts";

// Writing a lesson
export type { SceneLesson } from "./teaching/scenes.ts";
export type { LessonScenario, LessonVariant } from "./lesson-scenario.ts";
export {
  nodeGroup,
  circleLayout,
  lesson,
  uniformMs,
  withVariants,
  DEFAULT_FAULTS,
} from "./lesson.ts";
export { afterMs, ifFound, isolate, definePresets } from "./presets.ts";
export type { LabGuide } from "./teaching/lab-guide.ts";
export type { LessonMeta } from "./teaching/lesson-meta.ts";
export type { FaultPreset, Preset } from "./teaching/preset.ts";
export type { Term } from "./teaching/term.ts";
export type { ByzantineBehavior, NodeSpec, OperationSpec } from "../sim/scenario.ts";

// Reading the simulated world
export { TRUTH, type Topic } from "../sim/byzantine.ts";
export { offsetOf, readClock, readMonotonic, TRUE_RATE, type Clock } from "../sim/clock.ts";
export {
  formatLatency,
  maxLatency,
  sampleLatency,
  type Latency,
  type LinkConditions,
} from "../sim/conditions.ts";
export { Engine } from "../sim/engine.ts";
export type { Intervention, MessageId } from "../sim/intervention.ts";
export {
  anyFault,
  groupFault,
  isDisturbance,
  isIdle,
  linkFault,
  nodeFault,
  quorumFault,
  type LinkLimits,
} from "../sim/active-fault.ts";
export { jsonLength } from "../sim/json-length.ts";
export { LARGE_CLUSTER } from "../sim/large-cluster.ts";
export { willLose } from "../sim/message-transport.ts";
export { Network, type Link } from "../sim/network.ts";
export type { EventId, TraceEvent, TraceEventType } from "../sim/trace.ts";
export type { Choices } from "../sim/variant.ts";
export { World, type InFlightMessage, type NodeState } from "../sim/world.ts";
export type { Application } from "./protocol/application.ts";
export { describeLikelyRange } from "./chance.ts";
