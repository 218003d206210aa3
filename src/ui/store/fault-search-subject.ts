import { challengeById } from "../../sandbox/content/challenges.ts";
import {
  endOf,
  goalsOf,
  type Challenge,
  type TestEvent,
} from "../../sandbox/content/challenges/challenge.ts";
import { closingEvents, impose } from "../../sandbox/content/challenges/rules.ts";
import { defaultTerms, type SearchTerms } from "../../sandbox/content/search-goals.ts";
import { componentNamed, componentOfNode, type Design } from "../../sandbox/design/design.ts";
import { scriptFor } from "./design-scripts.ts";
import type { DesignSource } from "./slices/sandbox.ts";

const SECOND = 1_000_000;

/** What the fault search runs and measures for a design. */
export interface Subject extends SearchTerms {
  /** Its header is exactly the user's design. */
  readonly script: string;
}

export function subjectOf(design: Design, seed: number, source: DesignSource | null): Subject {
  const challenge = source?.type === "challenge" && challengeById(source.id);
  return challenge
    ? underChallenge(design, seed, challenge)
    : { ...defaultTerms(design), script: scriptFor(design, seed, []) };
}

/** Keeps a challenge's goals, fixed settings, and traffic. The search's faults begin when the challenge's would have. */
function underChallenge(design: Design, seed: number, challenge: Challenge): Subject {
  const { design: imposed, replaced } = impose(challenge, design);
  const timeOf = ({ at }: TestEvent): number => Math.round(at * SECOND);
  const isTraffic = (event: TestEvent): boolean =>
    event.type === "set" &&
    componentNamed(design, componentOfNode(event.setting))?.kind === "users";
  const schedule = [
    // Timed lines don't become part of the user's design when the run is played.
    ...replaced.map((assignment) => ({ at: 0, text: `set ${assignment.replace("=", " ")}` })),
    ...[...challenge.events, ...closingEvents(challenge, imposed)].flatMap((event) =>
      event.type === "set" && isTraffic(event)
        ? { at: timeOf(event), text: `set ${event.setting} ${event.value}` }
        : [],
    ),
  ];
  return {
    goals: goalsOf(challenge),
    moment: timeOf(challenge.events.find((event) => !isTraffic(event))!),
    until: endOf(challenge),
    script: scriptFor(design, seed, schedule),
  };
}
