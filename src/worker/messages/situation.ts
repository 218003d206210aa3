/**
 * Writes the text of the explanation pane, which tells the user what is happening now. The faults and their effects are
 * measured from the run. The reasons for them come from the lesson's lab guide.
 */
import type { FaultExplanation, LabGuide } from "../../sdk/teaching/lab-guide.ts";
import { plural } from "../../sim/text/plural.ts";
import { activeFaults, listNames, type ActiveFault } from "./active-faults.ts";
import {
  actionsSoFar,
  messagesIn,
  requestsIn,
  rowsIn,
  type Period,
  type RequestActivity,
  type RunSnapshot,
} from "./activity.ts";
import { findExplanation } from "./find-explanation.ts";
import { textFor, wordingFor, type Level, type Wording } from "./level.ts";
import type { Manifest } from "./manifest.ts";
import { namesAt } from "./names.ts";

export interface Situation {
  /**
   * How well the system is doing. Three of the values need explaining:
   * - `waiting`: something just changed, and no request or message has shown its effect yet.
   * - `neutral`: nothing has gone wrong, but no request proves that the system is making progress.
   * - `idle`: no messages are being exchanged.
   */
  readonly outcome: "working" | "degraded" | "failing" | "waiting" | "neutral" | "idle";
  readonly headline: string;
  /** Full sentences that describe the active faults and their measured effects. */
  readonly facts: readonly string[];
  /** Why the system behaves this way, from the lesson's lab guide or a rule that is off. It may contain markup for glossary terms. */
  readonly why: string | null;
}

type Effect = Pick<Situation, "outcome" | "facts"> & { readonly headline?: string };

/** The time range that the explanation describes. `intro` is its opening phrase, such as `In the last 5 seconds`. */
interface Scope extends Period {
  readonly intro: string;
  /** Whether the range starts at the user's last change. Otherwise, it's the sliding window that the metrics use. */
  readonly followsChange: boolean;
}

/**
 * User actions that don't count as a change to the system: sending a request, firing a timer, and delivering a message.
 */
const ROUTINE_ACTIONS: ReadonlySet<string> = new Set(["client", "fire", "deliver"]);
/**
 * After this much simulated time (in µs) without a message or request, the explanation says that nothing is happening.
 */
const QUIET_AFTER = 2_000_000;

const NO_FAULTS = { eli5: "Nothing is broken right now", expert: "No faults right now" };
const REQUEST = {
  eli5: { one: "try", many: "tries" },
  expert: { one: "request", many: "requests" },
};
const INCORRECT = {
  eli5: "It answers, but it’s mixed up",
  expert: "Answering, but not always correctly",
};
const IMPERFECT = {
  eli5: "Nothing is broken, but not everything worked",
  expert: "No faults, but not every request succeeded",
};
const USELESS = { eli5: "The answers are no good", expert: "Answering, but not correctly" };
const DEGRADED = { eli5: "It works, but not as well", expert: "Working, but degraded" };
const ONLY_READS = { eli5: "Questions still get answers", expert: "Reads still work" };
const NO_SUCCESS = {
  eli5: "We haven’t seen a new try work yet.",
  expert: "No request sent in that time has succeeded yet.",
};
const NO_WRITES = {
  eli5: "We haven’t seen a new change work yet.",
  expert: "No write sent in that time has succeeded yet.",
};

/** Describes the run at the playhead for a reader at this level. */
export function describeSituation(
  run: RunSnapshot,
  lesson: Manifest,
  guide: LabGuide,
  level: Level,
): Situation {
  const wording = wordingFor(level);
  const faults = activeFaults(run, guide, wording);
  const scope = scopeOf(run, guide);
  const violation = anomaly(run, scope, wording);
  const measured =
    violation ??
    effectOnRequests(run, guide, scope, faults, wording) ??
    effectOnMessages(run, guide, scope, wording);
  const effect = measured.outcome === "failing" ? measured : withAlarm(measured, run, guide, level);
  const headline = effect.headline ?? faults[0]?.summary ?? NO_FAULTS[wording];
  const conditions = faults.flatMap(
    ({ summary, detail }) => detail ?? (summary === headline ? [] : `${summary}.`),
  );
  const names = namesAt(lesson, level);
  const rulesOff = lesson.rules
    .filter(({ id }) => run.settings.rules[id] === false)
    .map((rule) => ({ ...rule, label: names?.reword(rule.label) ?? rule.label }));
  const ruleFacts = rulesOff.map(({ label }) => `The rule “${label}” is off.`);
  const explanation = findExplanation(guide, run, lesson.nodes, faults);
  // Requests that succeed now don't undo an earlier violation.
  const earlier = violation ? [] : violatedGuarantees(run, lesson, wording);
  // A rule that is off is the main news, unless there's a fault that the system has survived so far.
  const isAboutRule =
    rulesOff.length > 0 &&
    !rulesOff.some(({ id }) => explanation?.settings?.[id] === "off") &&
    (faults.length === 0 || violation !== null || earlier.length > 0);
  // A service is one thing even if its name is plural, as in “Payments is down.”
  const isPlural = (id: string): boolean =>
    PLURAL_NAME.test(names?.byId.get(id) ?? "") &&
    (wording === "eli5" ||
      lesson.nodes.some(
        (node) => node.id === id && (node.body === "crowd" || node.kind === "client"),
      ));
  return {
    outcome:
      ["working", "neutral"].includes(effect.outcome) && earlier.length > 0
        ? "degraded"
        : effect.outcome,
    headline: withAgreement(headline, isPlural),
    facts: [...conditions, ...ruleFacts, ...effect.facts, ...earlier].map((fact) =>
      withAgreement(fact, isPlural),
    ),
    why: isAboutRule
      ? describeLatestRule(run, rulesOff, wording)
      : explanation
        ? textFor(level, explanation.text) + caveatFor(explanation, rulesOff)
        : null,
  };
}

/** Matches a plural name such as Visitors, but not Tess, Iris, Gus, or Wes. */
const PLURAL_NAME = /..[^isu]s$/;

/** Makes the verb plural where a clause starts with a group of people, as in “Visitors are down.” */
function withAgreement(text: string, isPlural: (id: string) => boolean): string {
  return text.replaceAll(
    /(^|, and )(\w+) (is|has)(?= |n’t)/g,
    (clause, start: string, id: string, verb: string) =>
      isPlural(id) ? `${start}${id} ${verb === "is" ? "are" : "have"}` : clause,
  );
}

/** Returns the description of the rule that was turned off last. It names the rule if several are off. */
function describeLatestRule(
  run: RunSnapshot,
  rulesOff: Manifest["rules"],
  wording: Wording,
): string {
  const lines = actionsSoFar(run).map(({ text }) => text);
  const positionOf = (id: string): number => lines.lastIndexOf(`rule ${id} off`);
  const rule = rulesOff.reduce((a, b) => (positionOf(b.id) > positionOf(a.id) ? b : a));
  return rulesOff.length === 1 ? rule[wording] : `About “${rule.label}”: ${rule[wording]}`;
}

/** An explanation assumes every rule that its conditions don't name. Returns a sentence about those that are off. */
function caveatFor({ settings = {} }: FaultExplanation, rulesOff: Manifest["rules"]): string {
  const assumed = rulesOff.filter(({ id }) => !(id in settings)).map(({ label }) => label);
  if (assumed.length === 0) return "";
  return assumed.length === 1
    ? ` This explanation assumes that “${assumed[0]}” is on.`
    : " This explanation assumes that those rules are on.";
}

function scopeOf(run: RunSnapshot, { window }: LabGuide): Scope {
  const change = actionsSoFar(run).findLast((action) => !ROUTINE_ACTIONS.has(action.type));
  if (change && run.time - change.at < window)
    return { from: change.at, to: run.time, intro: "Since the last change", followsChange: true };
  const intro = run.time < window ? "So far" : `In the last ${window / 1_000_000} seconds`;
  return { from: run.time - window, to: run.time, intro, followsChange: false };
}

function violatedGuarantees(run: RunSnapshot, lesson: Manifest, wording: Wording): string[] {
  const titles = run.verdicts
    .filter(({ result, guaranteed }) => guaranteed && result.verdict === "violated")
    .map(({ id }) => `“${lesson.invariants.find((guarantee) => guarantee.id === id)?.title}”`);
  if (titles.length === 0) return [];
  if (wording === "eli5") return ["A promise was broken earlier."];
  return [`${listNames(titles)} ${titles.length === 1 ? "was" : "were"} violated earlier.`];
}

/** Reports a guarantee that was just violated. */
function anomaly(run: RunSnapshot, scope: Scope, wording: Wording): Effect | null {
  const row = rowsIn(run, "notable", scope).findLast(({ type }) => type === "verdict");
  if (row?.verdict !== "violated") return null;
  const check = run.verdicts.find(({ id }) => id === row.name);
  const expected = check?.guaranteed === false;
  const headlines = expected
    ? { eli5: "Uh-oh, something got mixed up", expert: "An anomaly that this design allows" }
    : { eli5: "A promise was broken", expert: "A guarantee was violated" };
  return {
    outcome: expected ? "degraded" : "failing",
    headline: headlines[wording],
    // Show only the evidence, because the page's list of guarantees already says which one was violated.
    facts: [check?.result[wording] ?? row[wording]],
  };
}

/** Gives an effect the outcome and headline of the first alarm that applies, if any does. */
function withAlarm(effect: Effect, run: RunSnapshot, guide: LabGuide, level: Level): Effect {
  const alarm = guide.alarms?.find(({ metric, atLeast }) =>
    run.metricValues.some(({ id, value }) => id === metric && value !== null && value >= atLeast),
  );
  if (!alarm) return effect;
  return { ...effect, outcome: alarm.outcome, headline: textFor(level, alarm.headline) };
}

/** Reports how clients are doing, or returns null if no request has finished or gotten stuck. */
function effectOnRequests(
  run: RunSnapshot,
  guide: LabGuide,
  scope: Scope,
  faults: readonly ActiveFault[],
  wording: Wording,
): Effect | null {
  const { failed, stuck, refused, ...requests } = requestsIn(run, scope, guide);
  // A request that began before the user's last change doesn't prove that the system still works.
  const succeeded = requests.succeeded.filter(
    ({ began }) => !scope.followsChange || began! >= scope.from,
  );
  const total = succeeded.length + failed.length + stuck.length;
  if (total === 0 || !guide.requests) return null;
  const verb = wording === "eli5" ? "worked" : "succeeded";
  const { one, many } = REQUEST[wording];
  const tally =
    total > 1
      ? `${succeeded.length} of ${total} ${many}`
      : `${succeeded.length === 1 ? "one" : "no"} ${one} has`;
  const earlier = requests.succeeded.length - succeeded.length;
  const aside =
    earlier > 0
      ? `, ${succeeded.length > 0 ? "plus" : "apart from"} ${earlier} that began earlier`
      : "";
  const refusals =
    refused > 0
      ? ` That doesn’t count ${refused} that the system was right to ${wording === "eli5" ? "say no to" : "refuse"}.`
      : "";
  const count = `${scope.intro}, ${tally} ${verb}${aside}.${refusals}`;
  if (succeeded.length === total) {
    const flaw = flawIn(succeeded, run, guide, scope, wording);
    if (flaw) return { ...flaw, facts: [count, ...flaw.facts] };
    if (faults.length === 0) return { outcome: "working", facts: [count] };
    // A fault can block every write while reads continue, so reads alone don't show that the system works.
    if (hasWrites(guide) && succeeded.every(({ isRead }) => isRead))
      return {
        outcome: "neutral",
        headline: ONLY_READS[wording],
        facts: [count, NO_WRITES[wording]],
      };
    return { outcome: "working", headline: "Still working", facts: [count] };
  }

  const evidenceFrom = (isWanted: (client: string) => boolean): string => {
    const failure = failed.findLast(({ node }) => isWanted(node!));
    if (!failure)
      return longestWait(
        run,
        guide,
        stuck.filter(({ client }) => isWanted(client)),
        wording,
      );
    if (wording === "expert" || failure.outcome === "ok") return failure[wording];
    // The event's own text quotes the request and the protocol's reason, which mean nothing to a child.
    return `${failure.node} tried, but ${failure.outcome === "fail" ? "it didn’t work" : "never found out if it worked"}.`;
  };
  const facts = [count, evidenceFrom(() => true)];
  const isAnswering = stuck.length === 0 && failed.every(({ outcome }) => outcome === "ok");
  if (isAnswering)
    return succeeded.length > 0 || faults.length === 0
      ? { outcome: "degraded", headline: INCORRECT[wording], facts }
      : { outcome: "failing", headline: USELESS[wording], facts };
  // Some systems turn down a request now and then without any fault: a transaction aborts, or a rate limit applies.
  if (faults.length === 0 && total - succeeded.length <= Math.max(1, total / 2))
    return { outcome: "degraded", headline: IMPERFECT[wording], facts };
  const unserved =
    faults.length === 0 && stuck.length === 0
      ? []
      : unservedClients(run, { succeeded, failed, stuck });
  if (unserved.length === 0) {
    const headline =
      failed.length === 0
        ? `Some ${many} are stuck`
        : `${succeeded.length > 0 ? "Some" : "Recent"} ${many} ${wording === "eli5" ? "didn’t work" : "failed"}`;
    return { outcome: "degraded", headline, facts };
  }
  const state = failed.some(({ node }) => unserved.includes(node!))
    ? `${unserved.length === 1 ? "isn’t" : "aren’t"} ${wording === "eli5" ? "getting any help" : "being served"}`
    : `${unserved.length === 1 ? "is" : "are"} stuck waiting`;
  return {
    outcome: "failing",
    headline: `${listNames(unserved)} ${state}`,
    facts: [count, evidenceFrom((client) => unserved.includes(client))],
  };
}

const hasWrites = ({ requests = {} }: LabGuide): boolean =>
  Object.values(requests)
    .flat()
    .some((request) => request.startsWith("write "));

function longestWait(
  run: RunSnapshot,
  guide: LabGuide,
  stuck: RequestActivity["stuck"],
  wording: Wording,
): string {
  const { client, began } = stuck.reduce((a, b) => (a.began <= b.began ? a : b));
  if (wording === "eli5") return `${client} is still waiting for an answer.`;
  const waited = run.time - began;
  return waited > guide.stuckAfter!
    ? `${client} has been waiting for ${(waited / 1_000_000).toFixed(1)} seconds.`
    : `A request from ${client} didn’t arrive, and ${client} is still waiting for an answer.`;
}

/** Returns the running clients that have failed or stuck requests and not a single success. */
function unservedClients(
  run: RunSnapshot,
  { succeeded, failed, stuck }: Omit<RequestActivity, "refused">,
): readonly string[] {
  const served = new Set(succeeded.map(({ node }) => node));
  const clients = new Set([
    ...failed.map(({ node }) => node!),
    ...stuck.map(({ client }) => client),
  ]);
  return [...clients]
    .filter((id) => !served.has(id) && run.nodes.get(id)?.status === "up")
    .toSorted();
}

/** Reports what is wrong although every request succeeded, such as a stale read or a partial result. */
function flawIn(
  succeeded: RequestActivity["succeeded"],
  run: RunSnapshot,
  guide: LabGuide,
  scope: Scope,
  wording: Wording,
): Effect | null {
  const badEvents = guide.metrics.flatMap((metric) =>
    metric.type === "count" && metric.bad ? metric.events : [],
  );
  const answers = new Set(succeeded.map(({ id }) => id));
  const remark = rowsIn(run, "notable", scope).findLast(
    ({ type, name = "", cause }) =>
      type === "remark" && (badEvents.includes(name) || answers.has(cause)),
  );
  if (remark)
    return { outcome: "degraded", headline: INCORRECT[wording], facts: [remark[wording]] };
  const partial = succeeded.findLast(({ service }) => service === "degraded");
  if (!partial) return null;
  return { outcome: "degraded", headline: DEGRADED[wording], facts: [partial[wording]] };
}

/**
 * Reports how many messages arrived or were lost. It's used when a lab has no clients or no request has finished yet.
 */
function effectOnMessages(
  run: RunSnapshot,
  guide: LabGuide,
  scope: Scope,
  wording: Wording,
): Effect {
  const { delivered, lost, stalled } = messagesIn(run, scope);
  const noRequest = guide.requests ? [NO_SUCCESS[wording]] : [];
  if (lost + stalled > 0) {
    const problems = [
      ...(lost > 0 ? [plural(lost, "{n} message was lost", "{n} messages were lost")] : []),
      ...(stalled > 0 ? [plural(stalled, "{n} message got stuck", "{n} messages got stuck")] : []),
    ];
    const count = `${scope.intro}, ${listNames([...problems, `${delivered || "none"} arrived`])}.`;
    return { outcome: "degraded", facts: [count, ...noRequest] };
  }
  const justChanged = scope.followsChange && scope.to - scope.from < QUIET_AFTER;
  if (delivered > 0) {
    const arrived = plural(delivered, "{n} message has arrived", "{n} messages have arrived");
    const count = `${scope.intro}, ${arrived} and none has been lost.`;
    return { outcome: justChanged ? "waiting" : "neutral", facts: [count, ...noRequest] };
  }
  if (justChanged || run.time < QUIET_AFTER) return { outcome: "waiting", facts: [] };
  return { outcome: "idle", facts: [`${scope.intro}, no messages have arrived.`] };
}
