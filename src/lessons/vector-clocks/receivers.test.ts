import { expect, test } from "vitest";
import { formatIntervention } from "../../sim/script-text.ts";
import { parseActions } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const read = (line: string) => parseActions(line, scriptSchemaOf(scenario), 0)[0]!.what;

test("the user can pick one message’s recipient, and then the rotation continues", () => {
  expect(formatIntervention(read("fire p nextLetter to r"))).toBe("fire p nextLetter to r");
  const run = play(scenario, "at 1ms fire p nextLetter to r", 10);
  const sent = run
    .events(1, run.trace.last)
    .filter(({ type, node }) => type === "send" && node === "p");
  expect(sent.slice(0, 3).map(({ peer }) => peer)).toEqual(["r", "r", "q"]);
});

test.each([
  ["fire p nextLetter to p", "receiver for p"],
  ["fire p nextEvent to q", "nextEvent takes no receiver; leave out “to q”"],
  ["fire p nextLetter to", "invalid “fire”"],
])("%s is rejected", (line, why) => {
  expect(() => read(line)).toThrow(why);
});
