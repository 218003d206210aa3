/** Decides what each link means. In a diagram, an arrow can be a call, a delivery, a reply, or replication. */
import { wiringProblem } from "../design/wires.ts";
import { depthsOf, pointsBack, type Link } from "./links.ts";
import type { Parts } from "./parts.ts";
import { CORRECTED, type Corrections } from "./review.ts";
import { isBroker, isService, isStore, onlyAnswers, type Role } from "./roles.ts";

/**
 * - `forward`, `backward`: A wire in the arrow's direction, or against it.
 * - `relay`: The services that use the arrow's start also call its end, as they do after a cache miss.
 * - `worker`: An added worker moves messages from a queue or a log to the arrow's end.
 */
export type Meaning = "forward" | "backward" | "relay" | "worker" | "none";

/** A wire between two components, which are named by the IDs of their first boxes. */
export interface Pair {
  readonly from: string;
  readonly to: string;
}

export interface ArrowReading extends Pair {
  readonly link: Link;
  readonly meaning: Meaning;
  /** The meanings that make sense between these two components. */
  readonly possible: readonly Meaning[];
  readonly reason: string;
  readonly unsure: boolean;
  /** The wires that it stands for. */
  readonly pairs: readonly Pair[];
}

type Verdict = readonly [meaning: Meaning, reason: string, unsure?: boolean];

const REPLY = /\b(?:respon(?:se|ses|ds?)|repl(?:y|ies)|returns?|results?|ack|acknowledg\w+)\b/i;
const REQUEST =
  /\b(?:request|query|queries|get|call|fetch|store|save|write|send|publish|cache)s?\b/i;
const CONSUMING =
  /\b(?:poll|pull|consum|subscrib|listen|dequeu|read|tak|fetch|receiv|pop|pick|drain)/i;
const PRODUCING = /\b(?:publish|produc|enqueu|push|send|emit|writ|put)/i;
const REPLY_REASON = "It’s the reply to a call, and every wire carries its own replies.";

/** Returns a reading for each link, in the same order. The wires that they stand for never form a cycle. */
export function readArrows(parts: Parts, corrections: Corrections): ArrowReading[] {
  const roleOf = (id: string) => parts.guesses.get(id)!.role;
  const isGiven = (id: string) => parts.guesses.get(id)!.certainty === "given";
  const headOf = (id: string) => parts.merges.get(id)?.head ?? id;
  const all = parts.links.map((link) => ({
    ...link,
    from: headOf(link.from),
    to: headOf(link.to),
  }));
  const links = all.filter(
    ({ from, to }) => from !== to && roleOf(from) !== "none" && roleOf(to) !== "none",
  );
  const depths = depthsOf(links, roleOf);
  // A guessed worker becomes a service if something calls it.
  const canCall = (from: string, to: string): boolean =>
    problem(roleOf(from), roleOf(to) === "worker" && !isGiven(to) ? "service" : roleOf(to)) ===
    null;
  const has = (from: string, to: string) =>
    links.some((link) => link.from === from && link.to === to);
  const isFed = (id: string, except: string) =>
    links.some(({ from, to }) => to === id && from !== except && !onlyAnswers(roleOf(from)));

  const possibleFor = ({ from, to }: Pair): Meaning[] => {
    const [start, end] = [roleOf(from), roleOf(to)];
    if (from === to || start === "none" || end === "none") return ["none"];
    const options: readonly (readonly [Meaning, boolean])[] = [
      ["forward", canCall(from, to)],
      ["backward", canCall(to, from)],
      ["relay", onlyAnswers(start) && problem("service", end) === null],
      ["worker", isBroker(start) && !isService(end) && problem("worker", end) === null],
      ["none", true],
    ];
    return options.filter(([, isPossible]) => isPossible).map(([meaning]) => meaning);
  };

  const guess = (link: Link, possible: readonly Meaning[]): Verdict => {
    const { from, to, directed, label } = link;
    const [start, end] = [roleOf(from), roleOf(to)];
    const [forward, backward] = [possible.includes("forward"), possible.includes("backward")];
    const plain: Verdict = [
      "forward",
      isBroker(start) ? "Messages follow the arrow." : "Requests follow the arrow.",
    ];
    if (start === "none" || end === "none") return ["none", "One of its ends isn’t a component."];
    if (from === to)
      return [
        "none",
        isStore(start)
          ? "It’s replication, which the store does by itself."
          : "Both ends are the same component.",
      ];
    if (directed && forward && isGiven(from) && isGiven(to) && label.title === "") return plain;
    if (isService(start) && isBroker(end) && !PRODUCING.test(label.title)) {
      if (CONSUMING.test(label.title))
        return ["backward", "It points from a consumer to the source of its messages."];
      if (
        directed &&
        !isFed(from, to) &&
        !has(to, from) &&
        isFed(to, from) &&
        (start === "worker" || !links.some((other) => other.from === to))
      )
        return ["backward", "Nothing else gives this consumer any work.", true];
    }
    if (!directed && (forward || backward)) {
      const isBack = !forward || (backward && pointsBack(link, depths, roleOf));
      return [
        isBack ? "backward" : "forward",
        "The line has no single direction, so it’s assumed to lead away from the users.",
        forward && backward,
      ];
    }
    if (
      has(to, from) &&
      backward &&
      (!forward || (REPLY.test(label.title) && !REQUEST.test(label.title)))
    )
      return ["none", REPLY_REASON];
    if (forward) return plain;
    if (end === "users")
      return links.some((other) => other.from === to) || !backward
        ? ["none", "Nothing calls users in the Sandbox. They only get replies."]
        : ["backward", "It shows data going to the users, who have to ask for it.", true];
    if (possible.includes("relay") && start === "cache" && (isStore(end) || !isFed(to, from)))
      return ["relay", "A cache doesn’t make calls. After a miss, the service that asked it does."];
    if (
      possible.includes("relay") &&
      (isBroker(end) ||
        (!isFed(to, from) && (onlyAnswers(end) || links.some((other) => other.from === to))))
    )
      return [
        "relay",
        "Its start doesn’t make calls, so the services that use it pass the data on.",
        true,
      ];
    if (possible.includes("worker") && end !== "registry" && end !== "raft")
      return ["worker", "Messages can only be delivered to a worker, so one is added.", true];
    if (backward && !isBroker(end))
      return [
        "backward",
        "Its start only answers calls, so the arrow shows data that is read.",
        true,
      ];
    return ["none", `It can’t be a wire: ${problem(start, end)}.`, true];
  };

  const readings = all.map((link, i): ArrowReading => {
    const possible = possibleFor(link);
    const chosen = possible.find((meaning) => meaning === corrections.get(`arrow ${link.key}`));
    const [meaning, reason, unsure = false] = chosen ? [chosen, CORRECTED] : guess(link, possible);
    const { from, to } = link;
    const pairs =
      meaning === "backward"
        ? [{ from: to, to: from }]
        : meaning === "forward" || meaning === "worker"
          ? [{ from, to }]
          : [];
    return { from, to, link: parts.links[i]!, meaning, possible, reason, unsure, pairs };
  });
  const doubtOf = ({ from, to, meaning, reason }: ArrowReading) =>
    reason === CORRECTED ? 0 : isGiven(from) && isGiven(to) ? 1 : meaning === "relay" ? 3 : 2;
  return withoutCycles(withRelays(readings, roleOf), roleOf, doubtOf);
}

function withRelays(
  readings: readonly ArrowReading[],
  roleOf: (id: string) => Role,
): ArrowReading[] {
  const usersOf = (id: string, seen: Set<string>): string[] => {
    if (seen.has(id)) return [];
    seen.add(id);
    return readings.flatMap(({ from, to, meaning, pairs }) =>
      meaning === "relay" && to === id
        ? usersOf(from, seen)
        : pairs
            .filter((pair) => pair.to === id && isService(roleOf(pair.from)))
            .map((pair) => pair.from),
    );
  };
  return readings.map((reading) => {
    if (reading.meaning !== "relay") return reading;
    const { from, to } = reading;
    const pairs = [...new Set(usersOf(from, new Set()))]
      .filter((id) => id !== to)
      .map((id) => ({ from: id, to }));
    return pairs.length > 0
      ? { ...reading, pairs }
      : {
          ...reading,
          meaning: "none",
          reason: "Its start doesn’t make calls, and no other service uses it.",
          unsure: true,
        };
  });
}

/** Drops the arrows that would close a cycle. It keeps the most certain arrows first, and then those nearest the users. */
function withoutCycles(
  readings: readonly ArrowReading[],
  roleOf: (id: string) => Role,
  doubtOf: (reading: ArrowReading) => number,
): ArrowReading[] {
  const depths = depthsOf(
    readings.flatMap(({ pairs }) => pairs.map((pair) => ({ ...pair, directed: true }))),
    roleOf,
  );
  const depthOf = (reading: ArrowReading) =>
    doubtOf(reading) < 2 ? 0 : (depths.get(reading.pairs[0]?.from ?? "") ?? depths.size);
  const callees = new Map<string, Set<string>>();
  const reaches = (start: string, end: string): boolean => {
    const seen = new Set([start]);
    for (const id of seen) for (const next of callees.get(id) ?? []) seen.add(next);
    return seen.has(end);
  };
  const changed = new Map<ArrowReading, ArrowReading>();
  for (const reading of readings.toSorted(
    (a, b) => doubtOf(a) - doubtOf(b) || depthOf(a) - depthOf(b),
  )) {
    const pairs = reading.pairs.filter(({ from, to }) => !reaches(to, from));
    for (const { from, to } of pairs)
      callees.set(from, (callees.get(from) ?? new Set<string>()).add(to));
    const [dropped] = reading.pairs;
    if (pairs.length > 0 || !dropped) changed.set(reading, { ...reading, pairs });
    else {
      const { from, to } = dropped;
      const isReply =
        callees.get(to)?.has(from) === true &&
        doubtOf(reading) === 2 &&
        !isBroker(roleOf(from)) &&
        !isBroker(roleOf(to));
      const reason = isReply
        ? "It goes back along another arrow, so it’s treated as a reply."
        : "It would close a cycle of calls, which a design can’t have. To keep it, leave out another arrow of the cycle.";
      changed.set(reading, { ...reading, meaning: "none", pairs, reason, unsure: true });
    }
  }
  return readings.map((reading) => changed.get(reading)!);
}

function problem(from: Role, to: Role): string | null {
  return from === "none" || to === "none" ? "it isn’t a component" : wiringProblem(from, to);
}
