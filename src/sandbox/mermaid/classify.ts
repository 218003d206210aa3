/** Guesses what each box is from its own words and shape. `context.ts` then considers its arrows. */
import { unknownWord } from "../../sim/suggest.ts";
import { isKind, KINDS } from "../design/kinds.ts";
import { DiagramError, groupsAround, type Box, type Diagram } from "./diagram.ts";
import { shorten } from "./labels.ts";
import { holdsData, isBroker, type Role } from "./roles.ts";
import { termsIn, type Match, type Term } from "./vocabulary.ts";

export interface Guess {
  readonly role: Role;
  /** A sentence that says why. */
  readonly reason: string;
  /** A `given` role was stated by the diagram or the user, so nothing overrides it. An `unsure` one needs review. */
  readonly certainty: "given" | "likely" | "unsure";
  readonly trait?: Term["trait"] | "step";
}

/** Matches the start or end of a process, a question, or a sentence. */
const SENTENCE =
  /^(?:start|begin|end|stop|done|finish)$|\?$| (?:the|an|is|logs in|clicks|enters|submits)\b/i;
const EXTERNAL = /^(?:external|third.party|3rd.party)\b/i;
const COMMAND =
  /^(?:ask|show|display|return|send|check|validate|verify|save|create|get|fetch|wait|click|enter|open|log|redirect|reject|approve|retry|update|go|fix|generate|calculate|submit|notify|receive|add|select|run|deploy|query) \S/i;

/** @throws DiagramError if the box states a kind that doesn't exist. */
export function classify(diagram: Diagram, box: Box): Guess {
  const stated = box.settings.get("kind");
  // A mistake among the settings would otherwise turn them into a description without a word about it.
  if (/\bkind=/.test(box.details) || (stated !== undefined && box.details.includes("=")))
    throw new DiagramError(
      `“${shorten(box.details, 60)}” isn’t a list of settings. Write each one like “threads=16,” without spaces.`,
      box.line,
    );
  if (stated !== undefined) {
    if (isKind(stated) && stated !== "region")
      return { role: stated, reason: `Its label says kind=${stated}.`, certainty: "given" };
    const kinds = Object.keys(KINDS).filter((kind) => kind !== "region");
    throw new DiagramError(
      unknownWord("kind of component", stated, kinds).replace("there", "There"),
      box.line,
    );
  }
  if (box.shape === "junction") return likely("none", "It’s a junction, which only joins lines.");
  if (box.shape === "person") return likely("users", "It’s drawn as a person.");
  if (isStep(box))
    return { ...likely("none", "It reads like a step in a process."), trait: "step" };
  const guess = fromWords(diagram, box) ?? fromShape(box) ?? fromHints(diagram, box);
  const isOutside = groupsAround(diagram, box).some(({ title }) => EXTERNAL.test(title));
  const isLeaf = diagram.arrows.every(({ from }) => from !== box.id);
  return guess.role === "service" && isOutside && isLeaf
    ? likely("external", "Its group says that it’s external.")
    : guess;
}

/** @throws DiagramError if most of the diagram is steps and decisions. */
export function refuseProcess({ boxes }: Diagram, guesses: ReadonlyMap<string, Guess>): void {
  const steps = boxes.filter(({ id }) => guesses.get(id)!.trait === "step");
  const known = [...guesses.values()].filter(
    ({ role, certainty }) => role !== "none" && certainty !== "unsure",
  );
  if (steps.length > known.length && 4 * steps.length >= boxes.length)
    throw new DiagramError(
      `This looks like a process, not an architecture, because boxes such as “${shorten(steps[0]!.title, 40)}” are steps. Draw the parts of your system instead, such as users, services, and databases.`,
      steps[0]!.line,
    );
}

function isStep({ shape, title }: Box): boolean {
  if (shape !== "plain" && shape !== "diamond") return false;
  const [name = ""] = title.split(" (");
  // “Save to database” is a step, but “Query service” is a component.
  const isThing =
    termsIn(name).some(({ role, isLast }) => isLast && role !== "users") &&
    !/ (?:to|from|in) /i.test(name);
  return SENTENCE.test(name) || (COMMAND.test(name) && !isThing);
}

function fromWords(diagram: Diagram, box: Box): Guess | undefined {
  // In “API (Redis client)” and “Cache for users,” only the first part names the box.
  const [name = "", ...rest] = box.title.split(/[([:]| (?:for|with|via|on|[-–—]) /);
  const named = best(termsIn(name).filter((term) => fits(box, term)));
  const technology = termsIn(box.technology).filter((term) => fits(box, term));
  const aside = [...technology, ...termsIn(rest.join(" ")).filter((term) => fits(box, term))];
  const products = [...aside, ...termsIn(box.details)].filter(
    (term) => term.strength === "product" && fits(box, term),
  );
  if (
    box.shape === "foreign" &&
    named?.trait !== "client" &&
    (named?.role !== "none" || named.strength === "vague")
  )
    return likely("external", "It’s marked as an external system.");
  if (EXTERNAL.test(name) && (named?.role ?? "service") === "service")
    return likely("external", "Its label says that it’s external.");
  if (
    named?.role === "cache" &&
    /\b(?:queues?|jobs|broker)\b/i.test(`${rest.join(" ")} ${box.details}`)
  )
    return likely("queue", `It’s described as a queue, although it says “${named.words}.”`);
  // A product only makes a name more specific, as with “Orders DB” on Cassandra. It can't turn an API into a cache.
  const specific =
    named?.strength === "product"
      ? undefined
      : [...products, ...termsIn(groupsAround(diagram, box)[0]?.title ?? "")].find(
          ({ role, strength }) =>
            named !== undefined &&
            strength === "product" &&
            ((named.role === "sql" && holdsData(role)) || (isBroker(named.role) && isBroker(role))),
        );
  const program =
    box.shape === "program" && (named === undefined || named.strength === "vague")
      ? technology.find(
          ({ role, trait }) => trait === "client" || role === "worker" || role === "balancer",
        )
      : undefined;
  const client = /^(?:app|application|web)$/.test(named?.words ?? "")
    ? [...aside, ...termsIn(box.shape === "program" ? "" : box.details)].find(
        ({ trait }) => trait === "client",
      )
    : undefined;
  const unnamed = best(aside.filter(({ strength }) => strength !== "vague"));
  const described = box.shape === "program" ? undefined : products[0];
  const match = specific ?? program ?? client ?? named ?? unnamed ?? described;
  return match && fromMatch(match, `It’s recognized by “${match.words}.”`);
}

function fromShape({ shape }: Box): Guess | undefined {
  if (shape === "cylinder") return likely("sql", "It’s drawn as a database.");
  if (shape === "pipe") return likely("queue", "It’s drawn as a queue.");
  return shape === "program" ? likely("service", "It’s drawn as a program.") : undefined;
}

function fromHints(diagram: Diagram, box: Box): Guess {
  const [group] = groupsAround(diagram, box);
  const hints = [
    [`${box.title} ${box.details.split(" ").length > 2 ? "" : box.details}`, "It says"],
    [box.id, "Its ID says"],
    [group?.title ?? "", "Its group says"],
    [box.technology.replace(/^internet$/, "users"), "Its icon suggests"],
  ] as const;
  for (const [text, start] of hints) {
    const match = best(termsIn(text).filter((term) => fits(box, term)));
    if (match) return { ...fromMatch(match, `${start} “${match.words}.”`), certainty: "unsure" };
  }
  return {
    role: "service",
    reason: "It wasn’t recognized, so it’s treated as a service.",
    certainty: "unsure",
  };
}

/** Picks the term that names the thing. In English, that's the last noun: a “Kafka consumer” is a consumer. */
function best(terms: readonly Match[]): Match | undefined {
  const last = terms.at(-1);
  const strong = terms.findLast(({ strength }) => strength !== "vague");
  if (!strong) {
    const isStoreServer = last?.words === "server" || last?.words === "instance";
    return (isStoreServer && terms.find(({ role }) => role === "sql")) || last;
  }
  if (last?.role === "sql" && /^(?:db|database)$/.test(last.words) && !holdsData(strong.role))
    return last;
  const broker = terms.find(({ role, strength }) => strength === "product" && isBroker(role));
  return isBroker(strong.role) && broker ? broker : strong;
}

/** Returns whether a term can name this box. A cylinder holds data, and a “user profile” isn't a user. */
function fits({ shape }: Box, { role, strength, trait, isLast, words }: Match): boolean {
  if (shape === "program" && role === "users") return trait === "client";
  if (shape === "pipe") return role === "queue" || role === "log" || trait === "tool";
  if (shape === "cylinder") return holdsData(role) || (trait === "tool" && strength !== "vague");
  return (
    strength !== "vague" ||
    role === "service" ||
    isLast ||
    trait !== undefined ||
    /^(?:db|database|replica)$/.test(words)
  );
}

function fromMatch({ role, trait }: Match, reason: string): Guess {
  if (role !== "none") return { ...likely(role, reason), ...(trait && { trait }) };
  const why = trait === "tool" ? "Requests don’t depend on it." : "Requests only pass through it.";
  return { ...likely(role, `${reason} ${why}`), ...(trait && { trait }) };
}

function likely(role: Role, reason: string): Guess {
  return { role, reason, certainty: "likely" };
}
