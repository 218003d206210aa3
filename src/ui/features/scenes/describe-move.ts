/** Writes the sentences of an exercise's move log. Each one says what the learner did, and starts with “You.” */
import type { Exercise } from "../../../lessons/catalog/lesson-scenes.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import { namesAt } from "../../../worker/messages/names.ts";
import type { Move } from "../../store/exercise-retry.ts";
import { describeSides } from "./describe-sides.ts";

export interface MoveContext {
  /** The lesson's text shows which names take an article. */
  readonly lesson: object;
  readonly exercise: Pick<Exercise, "requests" | "timers" | "lies">;
  readonly manifest: Manifest;
  readonly rows: readonly TraceRow[];
}

const PAST_TENSE: Readonly<Record<string, string>> = {
  crash: "crashed",
  restart: "restarted",
  pause: "paused",
  resume: "resumed",
  cut: "cut",
  heal: "healed",
  stall: "stalled",
  drop: "dropped",
  duplicate: "duplicated",
  deliver: "delivered",
};

/** Matches the message labels that are nouns, so that a sentence can use them without quotation marks. */
const NOUN = /^(message|request|response|reply|retry|ack|heartbeat)$/;

/** Describes a move in the words of the exercise's own controls. Returns null if the run hasn't reached it yet. */
export function describeMove({ text, event }: Move, context: MoveContext): string | null {
  const row = context.rows.findLast(({ id }) => id === event);
  if (!row) return null;
  const action = describeAction(text, context);
  // The event log's sentences can have bold markers, but this list is plain text.
  return action ? `You ${action}.`.replace(/”\.$/, ".”") : row.expert.replaceAll("**", "");
}

/** Returns the words that follow “You,” or nothing if the event log's sentence has to do. */
function describeAction(line: string, context: MoveContext): string | undefined {
  const { exercise, manifest } = context;
  const [verb = "", ...words] = line.split(" ");
  const [subject = "", detail = ""] = words;
  const name = (id: string): string => nameInSentence(id, context);
  const [from = "", to = ""] = subject.split(/[->]/).map(name);
  const link = subject.includes(">") ? `from ${from} to ${to}` : `between ${from} and ${to}`;
  const sides = (): string =>
    describeSides(
      words
        .join(" ")
        .split(" | ")
        .map((side) => side.split(" ").map(name)),
      manifest.nodes.length,
    );
  switch (verb) {
    case "crash":
    case "restart":
    case "pause":
    case "resume":
      return `${PAST_TENSE[verb]} ${name(subject)}`;
    case "cut":
    case "heal":
    case "stall":
      if (words.includes("|")) return `stalled the links that separate ${sides()}`;
      return `${PAST_TENSE[verb]} ${subject ? `the link ${link}` : "all links"}`;
    case "partition":
      return `separated ${sides()}`;
    case "drop":
    case "duplicate":
    case "deliver":
      return `${PAST_TENSE[verb]} ${describeMessage(subject, context)}`;
    case "latency":
      return `made ${to ? `messages ${link}` : "all messages"} take ${withSpace(detail)}`;
    case "clock": {
      const offset = withSpace(detail.replace(/^[+-]/, ""));
      const where = detail.startsWith("-") ? `${offset} behind` : `${offset} ahead`;
      return `set ${name(subject)}’s clock ${parseFloat(detail) === 0 ? "to the correct time" : where}`;
    }
    case "drift":
      return `made ${name(subject)}’s clock run at ${detail === "1" ? "" : `${detail}× `}normal speed`;
    case "client": {
      const request = exercise.requests?.find((one) => one.line === line);
      return request && `had ${name(subject)} ${asVerb(request.label)}`;
    }
    case "fire": {
      const timer = exercise.timers.find((one) => one.timer === detail);
      const recipient = manifest.nodes.find(({ id }) => id === words[3]);
      const target = recipient ? ` to ${name(recipient.id)}` : "";
      return timer && `made ${name(subject)} ${asVerb(timer.label)}${target}`;
    }
    case "traitor": {
      const behavior = manifest.byzantineBehaviors.find(({ id }) => id === detail);
      return behavior
        ? `turned ${name(subject)} into a traitor that ${behavior.label}`
        : `made ${name(subject)} honest again`;
    }
    case "lie": {
      const topic = manifest.topics!.find(({ id }) => id === detail)!;
      const { id, label } = topic.claims.find((claim) => claim.id === words[2])!;
      const said = exercise.lies?.find(({ claim }) => claim === id)?.label ?? label;
      return id === "truth" || id === "nothing"
        ? `made ${from} tell ${to} ${label} about ${topic.label}`
        : `made ${from} lie to ${to} about ${topic.label} by saying ${said.replace(/^\w+$/, "“$&”")}`;
    }
    case "set": {
      const { label, values } = manifest.parameters.find(({ id }) => id === subject)!;
      const chosen = values.find(({ value }) => value === detail)?.label ?? detail;
      const value = /^\p{L}/u.test(chosen) ? quote(chosen, context) : chosen.replace(/^× /, "");
      return `set ${quote(label, context)} to ${value}`;
    }
    case "rule": {
      const { label } = manifest.rules.find(({ id }) => id === subject)!;
      return `turned ${detail} ${quote(label, context)}`;
    }
    default:
      return undefined;
  }
}

/** Describes a message, given its name in a script, such as `m7`. */
function describeMessage(id: string, context: MoveContext): string {
  const sent = context.rows.find(({ message, type }) => `m${message}` === id && type !== "deliver");
  if (!sent?.node || !sent.peer) return "a message";
  const [from, to] = [sent.node, sent.peer].map((node) => nameInSentence(node, context));
  // A label such as “♥” can't be read aloud.
  const label = /\w/.test(sent.label) ? sent.label : (sent.messageType?.toLowerCase() ?? "message");
  return NOUN.test(label)
    ? `${from}’s ${label} to ${to}`
    : `the ${quote(label, context)} message from ${from} to ${to}`;
}

/** Turns a button's label, such as “Make it pay,” “Record now,” or “Type e,” into the words that follow a node's name. */
function asVerb(label: string): string {
  return label
    .replace(/^Make it | now$/g, "")
    .replace(/(?<= )[a-z]$/, "“$&”")
    .replace(/^./, (first) => first.toLowerCase());
}

/** Separates a duration in a script from its unit. */
function withSpace(duration: string): string {
  return duration.replace(/(?<=\d)(?=[a-z]+$)/, "\u00A0");
}

/** Quotes a label. The page leaves IDs in quotation marks alone, so this gives them their display names. */
function quote(label: string, { manifest }: MoveContext): string {
  return `“${namesAt(manifest, "student")?.rename(label) ?? label}”`;
}

/** One use of a bare name outweighs this many uses with an article. */
const BARE_WEIGHT = 5;
const lessonTexts = new WeakMap<object, string>();

/** Returns a node's name as the lesson usually writes it within a sentence, such as “Alice” or “the box office.” */
function nameInSentence(id: string, { lesson, manifest }: MoveContext): string {
  const name = manifest.names?.[id] ?? id;
  if (!/^[A-Z][a-z]+( [a-z]+)*$/.test(name)) return name;
  const text = lessonTexts.get(lesson) ?? JSON.stringify({ ...lesson, child: null });
  lessonTexts.set(lesson, text);
  const count = (pattern: string): number =>
    text.match(new RegExp(`${pattern}\\b`, "g"))?.length ?? 0;
  const bare = count(`[a-z,] (?<![Tt]he )${name}(?! [A-Z\\d]\\b)`);
  const [lower, upper] = [count(`[Tt]he ${name.toLowerCase()}`), count(`[Tt]he ${name}`)];
  // A service called Flight books “the flight,” so the bare name wins even if it's less common.
  if (BARE_WEIGHT * bare >= Math.max(lower, upper)) return name;
  return `the ${lower >= upper ? name.toLowerCase() : name}`;
}
