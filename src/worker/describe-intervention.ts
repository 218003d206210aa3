/**
 * Describes an intervention, such as a crash or a dropped message. Each gets a simple sentence for children and a
 * technical sentence for other readers.
 */
import { listOf } from "../sim/text/plural.ts";
import type { Latency } from "../sim/conditions.ts";
import type { Intervention, LinkRef, MessageId } from "../sim/intervention.ts";
import { describeOperation } from "../sim/operation.ts";
import { NOTHING, topicInfos, TRUTH } from "../sim/byzantine.ts";
import type { LessonScenario } from "../sdk/lesson-scenario.ts";
import { formatIntervention } from "../sim/script-text.ts";
import { formatSpan } from "../sim/time.ts";
import { timerName } from "../sim/text/timer-name.ts";

/** A list of more than `MANY` names is shortened to the first `FEW`. */
const MANY = 12;
const FEW = 3;

export interface Description {
  readonly eli5: string;
  readonly expert: string;
}

/**
 * Returns a simple description (`eli5`) and a technical description (`expert`) of an intervention.
 * @param nameOf Returns a message's name, such as `n1’s RequestVote to n2`.
 */
export function describeIntervention(
  what: Intervention,
  scenario: LessonScenario,
  nameOf: (message: MessageId) => string,
): Description {
  const forChild = (label: string): string => scenario.childNames?.[label] ?? label;
  switch (what.type) {
    case "crash":
      return atLevels(
        `${what.node} falls asleep and forgets whatever isn’t written down.`,
        `${what.node} crashes, losing its memory and timers but keeping its disk.`,
      );
    case "restart":
      return what.wiped
        ? atLevels(
            `${what.node} wakes up, and even the notebook is empty.`,
            `${what.node} restarts with an empty disk.`,
          )
        : atLevels(
            `${what.node} wakes up and reads what’s written down.`,
            `${what.node} restarts from its disk.`,
          );
    case "pause":
      return atLevels(
        `${what.node} freezes like a statue.`,
        `${what.node} is paused, but its clock keeps running.`,
      );
    case "resume":
      return atLevels(
        `${what.node} unfreezes and catches up.`,
        `${what.node} resumes and processes its backlog.`,
      );
    case "cut":
      return what.link.both
        ? inBothWordings(`The link between ${what.link.from} and ${what.link.to} is cut.`)
        : atLevels(
            `${what.link.to} can no longer hear ${what.link.from}.`,
            `The link from ${what.link.from} to ${what.link.to} is cut in that direction.`,
          );
    case "stall":
      return describeStall(what);
    case "heal":
      return inBothWordings(
        what.link === null
          ? "All links work again."
          : what.link.both
            ? `The link between ${what.link.from} and ${what.link.to} works again.`
            : `${what.link.to} can hear ${what.link.from} again.`,
      );
    case "partition":
      return atLevels(
        `The network splits into groups that can’t talk to each other: ${sides(what.groups, "; ")}.`,
        `A partition separates ${sides(what.groups, " from ")}.`,
      );
    case "hold":
    case "release":
      return describeHolding(what);
    case "slow":
      return inBothWordings(
        what.by === 0
          ? `${what.node} is back to full speed.`
          : `${what.node} slows down and takes ${formatSpan(what.by)} to handle each event.`,
      );
    case "traitor": {
      const kind = scenario.byzantineBehaviors?.find(
        (byzantineBehavior) => byzantineBehavior.id === what.as,
      );
      return kind
        ? atLevels(
            `${what.node} stops playing fair and ${kind.label}.`,
            `${what.node} turns Byzantine and ${kind.label}.`,
          )
        : inBothWordings(`${what.node} is honest again.`);
    }
    case "lie": {
      const topic = topicInfos(scenario).find(({ id }) => id === what.topic);
      const claim = topic?.claims.find(({ id }) => id === what.claim)?.label ?? what.claim;
      const about = `about ${topic?.label ?? what.topic}.`;
      return inBothWordings(
        what.claim === TRUTH || what.claim === NOTHING
          ? `${what.node} now tells ${what.to} ${claim} ${about}`
          : `${what.node} now says ${claim.replace(/^\w+$/, "“$&”")} when telling ${what.to} ${about}`,
      );
    }
    case "latency":
      return atLevels(
        `Messages ${on(what.link)} now travel at a different speed.`,
        `Messages ${on(what.link)} now take ${describeLatency(what.latency)}.`,
      );
    case "loss":
      return inBothWordings(
        what.share === 0
          ? `Messages ${on(what.link)} are no longer lost at random.`
          : `From now on, ${percent(what.share)} of messages ${on(what.link)} are lost.`,
      );
    case "duplication":
      return inBothWordings(
        what.share === 0
          ? `Messages ${on(what.link)} are no longer duplicated.`
          : `From now on, ${percent(what.share)} of messages ${on(what.link)} arrive twice.`,
      );
    case "order":
      return inBothWordings(
        what.order === "fifo"
          ? `Messages ${on(what.link)} now arrive in the order they were sent.`
          : `Messages ${on(what.link)} can now arrive out of order.`,
      );
    case "drop":
      return inBothWordings(`${nameOf(what.message)} is dropped.`);
    case "duplicate":
      return inBothWordings(`${nameOf(what.message)} is duplicated.`);
    case "deliver":
      return inBothWordings(`${nameOf(what.message)} is delivered immediately.`);
    case "delay":
      return inBothWordings(
        what.by < 0
          ? `${nameOf(what.message)} will arrive ${formatSpan(-what.by)} sooner.`
          : `${nameOf(what.message)} is delayed by ${formatSpan(what.by)}.`,
      );
    case "move":
      return inBothWordings(
        `${nameOf(what.message)} is moved to ${percent(what.to)} of the way along its link.`,
      );
    case "clock":
      return inBothWordings(
        what.offset < 0
          ? `${what.node}’s clock is now ${formatSpan(-what.offset)} behind.`
          : `${what.node}’s clock is now ${formatSpan(what.offset)} ahead.`,
      );
    case "edit":
      return atLevels("You change the machine.", `The design changes: ${what.line}.`);
    case "drift":
      return what.rate === 1_000_000
        ? inBothWordings(`${what.node}’s clock runs at the normal rate again.`)
        : atLevels(
            what.rate > 1_000_000
              ? `${what.node}’s clock now runs too fast.`
              : `${what.node}’s clock now runs too slowly.`,
            `${what.node}’s clock now runs at ${what.rate / 1_000_000}× the normal rate.`,
          );
    case "fire": {
      const timer = what.timer === null ? "next timer" : timerName(what.timer);
      const sends = what.to === undefined ? "" : `, and it sends to ${what.to}`;
      return atLevels(
        `${what.node} doesn’t wait any longer.`,
        `${what.node}’s ${timer} fires now${sends}.`,
      );
    }
    case "set": {
      const parameter = scenario.parameters.find((candidate) => candidate.id === what.parameter);
      const value = parameter?.values.find((candidate) => candidate.value === what.value);
      const name = parameter ? parameter.label : what.parameter;
      const chosen = value ? value.label : what.value;
      return atLevels(
        `“${forChild(name)}” is now ${forChild(chosen)}.`,
        `The setting “${name}” is now ${chosen}.`,
      );
    }
    case "rule": {
      const rule = scenario.rules.find((candidate) => candidate.id === what.rule);
      const label = rule ? rule.label : what.rule;
      const state = what.on ? "on" : "off";
      return atLevels(
        `The rule “${forChild(label)}” is turned ${state}.`,
        `The rule “${label}” is turned ${state}.`,
      );
    }
    case "client": {
      const { kind = "" } = scenario.nodes.find(({ id }) => id === what.client) ?? {};
      const request = scenario.renderers[kind]?.request?.(what.operation);
      return atLevels(
        `It’s ${what.client}’s turn to ask.`,
        `${what.client} is told to send ${describeRequest(request ?? describeOperation(what.operation))}`,
      );
    }
    default:
      return inBothWordings(`${formatIntervention(what satisfies never)}.`);
  }
}

function describeStall(what: Extract<Intervention, { type: "stall" }>): Description {
  const where =
    "groups" in what
      ? `A partition separates ${sides(what.groups, " from ")}`
      : `The ${what.link.both ? "link" : "connection"} ${on(what.link)} stalls`;
  const limit = what.timeout === undefined ? "" : ` for up to ${formatSpan(what.timeout)}`;
  return atLevels(
    `${where}. Messages wait at their senders${limit}.`,
    `${where}. TCP buffers messages and retransmits them${limit}.`,
  );
}

function describeHolding({
  type: verb,
  link,
}: Extract<Intervention, { type: "hold" | "release" }>): Description {
  const holds = verb === "hold";
  if (link === "timers")
    return inBothWordings(
      holds ? "Timers now wait for you to fire them." : "Timers fire automatically again.",
    );
  return inBothWordings(
    holds
      ? `Messages ${on(link)} now wait for you to deliver them.`
      : `Messages ${on(link)} are delivered automatically again.`,
  );
}

function atLevels(eli5: string, expert: string): Description {
  return { eli5, expert };
}

function inBothWordings(sentence: string): Description {
  return { eli5: sentence, expert: sentence };
}

function on(link: LinkRef | null): string {
  if (link === null) return "on every link";
  return link.both ? `between ${link.from} and ${link.to}` : `from ${link.from} to ${link.to}`;
}

function percent(share: number): string {
  return `${Math.round(share * 1_000) / 10}%`;
}

/** Lists the groups of a partition: `n1 and n2 from n3, n4, and n5`. */
function sides(groups: readonly (readonly string[])[], between: string): string {
  return groups.map(list).join(between);
}

function list(names: readonly string[]): string {
  return listOf(
    names.length > MANY ? [...names.slice(0, FEW), `${names.length - FEW} others`] : names,
  );
}

function describeLatency(latency: Latency): string {
  if (latency.type === "fixed") return formatSpan(latency.value);
  if (latency.type === "uniform")
    return `${formatSpan(latency.low)} to ${formatSpan(latency.high)}`;
  return `${formatSpan(latency.floor + latency.mean)} on average`;
}

/** Returns the end of a sentence about a request with this wording, such as `a request: add milk.` */
export function describeRequest(words: string): string {
  if (words === "request") return "a request.";
  return `a request: ${words}${words.endsWith("?") ? "" : "."}`;
}
