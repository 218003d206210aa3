/**
 * Checks the five conditions of atomic commitment. Without quorums, AC1 is guaranteed only in the synchronous model.
 */
import {
  assuming,
  clocksAgree,
  disksSurvive,
  formatSeconds,
  maxLatency,
  MILLISECOND,
  anyFault,
  groupFault,
  quorumFault,
  type Assumption,
  type Intervention,
  type Monitor,
  type LinkLimits,
  type World,
} from "#sdk";
import { eventuallyDecides, decisionRules, sameDecision } from "../two-phase-commit/invariants.ts";
import { participantsOf, timingFault } from "../two-phase-commit/selectors.ts";
import { assumptionViolations, onlyCrashes, SYNCHRONY } from "./text.ts";
import { PROTOCOLS } from "./termination.ts";

/** The longest message delay that the timeouts allow for, in simulated µs. */
export const SLOWEST = 120 * MILLISECOND;

/** Describes how an intervention can make a running node look crashed, or returns undefined if it can't. */
function violationBy(what: Intervention): string | undefined {
  if (what.type === "latency" && maxLatency(what.latency) <= SLOWEST) return undefined;
  if ((what.type === "loss" && what.share === 0) || (what.type === "slow" && what.by === 0))
    return undefined;
  return assumptionViolations[what.type];
}

/** The synchronous model: a node that does not answer in time has crashed. */
const silenceMeansCrash: Assumption = (known, event) => {
  const violation = event.type === "intervention" ? violationBy(event.data.what) : undefined;
  if (violation === undefined || known.some(({ what }) => what.startsWith(violation))) return known;
  return [
    ...known,
    {
      what: `${violation} at ${formatSeconds(event.time)}`,
      needs: SYNCHRONY,
      until: Infinity,
      amend: (what) => (violationBy(what) === violation ? null : what),
    },
  ];
};

const [oneDecision, ...others] = decisionRules;
const underCrashes: Monitor = { ...sameDecision, ...onlyCrashes };

export const invariants: readonly Monitor[] = [
  { ...oneDecision!, guaranteed: ({ parameters }) => parameters["protocol"] !== PROTOCOLS.three },
  assuming(underCrashes, disksSurvive, clocksAgree, silenceMeansCrash),
  ...others,
  // After a total failure, 3PC needs every answer within one timeout. The other two protocols decide at any latency.
  eventuallyDecides((world) =>
    world.settings.parameters["protocol"] === PROTOCOLS.three
      ? timingFault(world)
      : anyFault(world),
  ),
];

/** Describes why the participants can't finish a transaction among themselves. In 2PC, they never have to. */
export function terminationFault(world: World, limits: LinkLimits): string | null {
  const { protocol } = world.settings.parameters;
  const members = participantsOf(world);
  if (protocol === PROTOCOLS.quorums) return quorumFault(world, null, { ...limits, members });
  return protocol === PROTOCOLS.three ? groupFault(world, members, limits) : null;
}
