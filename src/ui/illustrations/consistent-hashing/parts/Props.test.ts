import { expect, test } from "vitest";
import type { Illustration } from "#sdk";
import { scenario } from "../../../../lessons/consistent-hashing/scenario.ts";
import { figureOf, play } from "../../../../lessons/testing/play.ts";
import type { Kitchen } from "../../../../protocols/consistent-hashing/kitchen.ts";
import { isOverloaded } from "./Props.tsx";

/** Plays the final challenge's second round, in which E joins and then B retires. */
function kitchenAt(virtual: number, seconds: number): Kitchen {
  const script = `set nodes 4; set keys 16; set virtual ${virtual}; set churn off; set workload off
at 1s client c1 join s5
at 3s client c1 leave s2`;
  return (figureOf(play(scenario, script, seconds), "spare-e") as Illustration<Kitchen>).facts;
}

test.each([
  { virtual: 1, seconds: 4.9, isChallenge: true, overloaded: ["s3"] },
  { virtual: 16, seconds: 4.9, isChallenge: true, overloaded: [] },
  // The final's limit applies only after B has retired, and only in the final.
  { virtual: 1, seconds: 2.9, isChallenge: true, overloaded: [] },
  { virtual: 1, seconds: 4.9, isChallenge: false, overloaded: [] },
])(
  "$virtual virtual nodes at $seconds s overload $overloaded (in the final: $isChallenge)",
  ({ virtual, seconds, isChallenge, overloaded }) => {
    const facts = kitchenAt(virtual, seconds);
    const servers = facts.servers.filter((server) => isOverloaded(server, facts, isChallenge));
    expect(servers.map(({ id }) => id)).toEqual(overloaded);
  },
);
