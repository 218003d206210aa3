/** Says what is going wrong in a run and why. */
import { numeral } from "../../../sim/text/plural.ts";
import { SECOND } from "../../../sim/time.ts";
import { componentNamed, componentOfNode, nodesOf, settingsOf } from "../../design/design.ts";
import { phraseFor, phraseForNode } from "../../design/names.ts";
import { KINDS } from "../../design/kinds.ts";
import { warningsOf } from "../../design/warnings.ts";
import { awaitedFrom, isCongestion, notableFailures, ofKind, type Failure } from "./facts.ts";
import { explainFailure } from "./failures.ts";
import { faultFindings, isLeaderless } from "./faults.ts";
import {
  action,
  byImportance,
  edit,
  isProblem,
  polished,
  type Finding,
  type Situation,
  type Suggestion,
} from "./finding.ts";
import { busyComponents, loadFindings } from "./load.ts";
import { wrongResultFindings } from "./wrong-results.ts";

const MAX_RATE = 20_000;

/** Returns the findings, most important first. If none is a problem, the first one sums up the run. */
export function diagnose(situation: Situation): Finding[] {
  const { design, status } = situation;
  const findings = [
    ...wrongResultFindings(situation),
    ...faultFindings(situation),
    ...loadFindings(situation),
    ...notableFailures(status)
      .filter((failure) => !isSymptom(situation, failure))
      .map(({ reason, component }) => explainFailure(design, reason, component)),
    ...looseEnds(situation),
  ].map(polished);
  return byImportance(findings.some(isProblem) ? findings : [summary(situation), ...findings]);
}

/** Returns whether another finding already gives the cause of a failure. */
function isSymptom(situation: Situation, { reason, component }: Failure): boolean {
  const { design, faults } = situation;
  const at = componentNamed(design, component);
  if (!at) return false;
  const behind = awaitedFrom(design, component);
  if (reason === "refused" || reason === "reset")
    return faults.crashed.some((id) => componentOfNode(id) === component);
  if (reason === "not-leader") return isLeaderless(situation, at);
  if (!isCongestion(reason)) return false;
  return (
    busyComponents(situation).some(({ name }) => behind.has(name)) ||
    faults.paused.some((id) => behind.has(componentOfNode(id)))
  );
}

function looseEnds({ design }: Situation): Finding[] {
  return warningsOf(design).map(({ component, text }) => {
    const one = componentNamed(design, component)!;
    const name = phraseFor(one);
    const isUnused = one.kind !== "users" && !design.wires.some(({ to }) => to === component);
    return {
      topic: `warning ${component}`,
      rank: "note",
      title: isUnused
        ? { five: `Nobody asks ${name} for anything`, student: `Nothing calls ${name}` }
        : { five: `${name} has nobody to ask`, student: `Nothing is behind ${name}` },
      text: {
        five: isUnused
          ? `Draw a line to ${name} from someone who needs its help.`
          : `Draw a line from ${name} to someone who can help it.`,
        student: `${name} ${text}`,
      },
      lesson: KINDS[one.kind].lesson,
      suggestion: null,
    };
  });
}

function summary(situation: Situation): Finding {
  const { design, status } = situation;
  const { served, failed } = status.recent;
  const common = { topic: "summary", rank: "idle", lesson: null, suggestion: null } as const;
  if (!ofKind(design, "users").some((one) => settingsOf(one, "users").rate > 0))
    return {
      ...common,
      title: { five: "Nobody is here yet", student: "There’s no traffic" },
      text: {
        five: "Add some people who want something, and draw a line to whoever can help them.",
        student:
          "A design needs users with a rate above zero, wired to something that answers them.",
      },
    };
  if (served > 0)
    return {
      ...common,
      rank: "summary",
      isMeasured: true,
      title: { five: "Everyone is keeping up", student: "The system is keeping up" },
      text: {
        five: "People ask for things, and there are enough helpers to answer them.",
        student: "Requests are being served, and no component is near its limit.",
        expert: "Every thread pool is below 85% utilization, and no failure is frequent.",
      },
      suggestion: nextStep(situation),
    };
  const isStuck = status.open > 0 && failed === 0 && status.time > 2 * SECOND;
  return {
    ...common,
    isMeasured: true,
    title: isStuck
      ? { five: "Everyone is still waiting", student: "Users are waiting for answers" }
      : { five: "Nothing has happened yet", student: "Waiting for requests" },
    text: {
      five: "Watch the notes travel, and see who gets an answer.",
      student: "No request has been served recently, so there’s nothing to measure yet.",
    },
  };
}

/** Suggests more traffic while there's plenty of room for it, and then a crash. */
function nextStep({ design, status }: Situation): Suggestion | null {
  const peak = Math.max(
    ...Object.values(status.recent.components).map(({ utilization }) => utilization ?? 0),
  );
  const users = ofKind(design, "users").find((one) => settingsOf(one, "users").rate > 0);
  const rate = users ? Math.min(MAX_RATE, 2 * settingsOf(users, "users").rate) : MAX_RATE;
  if (users && peak < 0.6 && rate < MAX_RATE)
    return edit(
      "Invite twice as many people. Who gets too busy first?",
      `Double the traffic to ${numeral(rate)} requests per second. What fills up first?`,
      [`set ${users.name}.rate ${rate}`],
    );
  const victim = status.leaders[0] ?? ofKind(design, "service").flatMap(nodesOf)[0];
  return victim === undefined
    ? null
    : action(
        `Put ${phraseForNode(design, victim)} to sleep. Does everything still work?`,
        `Crash ${phraseForNode(design, victim)}. Does the system lose anything?`,
        [`crash ${victim}`],
      );
}
