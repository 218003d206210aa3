import { describe, expect, test } from "vitest";
import { chosenLesson } from "../testing/chatter-lesson.ts";
import { checkClaims } from "./claims.ts";

const HEAD = ["scenario chosen", "seed 4"];
const BODY = ["at 300ms crash n2", "at 600ms restart n2", "until 1s"];
const FIRST = HEAD.length + BODY.length + 1;

const check = (...claims: string[]) =>
  checkClaims(chosenLesson(), [...HEAD, ...BODY, ...claims].join("\n"));
const answers = (...claims: string[]) => check(...claims).map(({ holds }) => holds);

describe("claims about the state at a given time", () => {
  test("check a node's role and whether it is down", () => {
    expect(answers("#= 200ms n2 talker", "#= 200ms n2 nothing")).toEqual([true, true]);
    expect(answers("#= 400ms n2 crashed", "#= 700ms n2 crashed")).toEqual([true, false]);
  });

  test("report the line number and the actual state when they fail", () => {
    expect(check("# The others talk on.", "#= 400ms n2 talker")).toEqual([
      { line: FIRST + 1, claim: "#= 400ms n2 talker", holds: false, instead: "crashed" },
    ]);
  });
});

describe("claims about events", () => {
  test("check the unmodified run", () => {
    expect(answers("#try => n2 CRASHES", "#try => n1 CRASHES", "#try => never n1 CRASHES")).toEqual(
      [true, false, true],
    );
    expect(answers("#try => never after 301ms n2 CRASHES")).toEqual([true]);
    expect(answers("#try => never before 300ms n2 CRASHES")).toEqual([true]);
    expect(answers("#try => never before 301ms n2 CRASHES")).toEqual([false]);
  });

  test("can add interventions without affecting later claims", () => {
    expect(
      answers(
        "#try at 100ms crash n1; at 200ms restart n1 => n1 RESTARTS",
        "#try at 100ms crash n3 => never after 100ms n3 gets",
        "#try => n1 RESTARTS",
        "#= 150ms n1 crashed",
      ),
    ).toEqual([true, true, false, false]);
  });

  test("match whole words, and a log event's fields in any order", () => {
    expect(answers("#try => n2 CRASH", "#try => note heard: number=1")).toEqual([false, true]);
    expect(check("#try => n1 note herd")[0]!.instead).toContain("n1 note heard: number=");
  });
});

test("#alike checks whether a node can distinguish two runs", () => {
  expect(
    answers("#alike n1 0s 300ms without crash n2", "#alike n1 0s 1s without crash n2"),
  ).toEqual([true, false]);
});

test("#beside changes a parameter for later claims, even one that selects a variant", () => {
  const five = ["#beside talkers 5", "#= 1s n5 talker", "#try at 100ms crash n5 => n5 CRASHES"];
  expect(answers("#= 1s n1 talker", ...five)).toEqual([true, true, true]);
});

describe("a malformed claim is rejected with its line number and the correct syntax", () => {
  test.each([
    [
      "#tri => n2 CRASHES",
      "there is no claim “tri”; did you mean “try”? Start an ordinary comment",
    ],
    ["#= 1s n1", "write this claim like “#= 1.4s n1 [x Oslo]”"],
    ["#= soon n1 talker", "“soon” isn’t a time; write this claim like “#= 1.4s"],
    ["#= 1s n9 talker", "there is no node “n9”; did you mean “n1”?"],
    ["#try at 1s crash n1", "write this claim like “#try at 1s crash n1 => "],
    ["#try crash n1 => n1 CRASHES", "each action needs a time, as in “at 1s crash n1”"],
    ["#try at 1s crsh n1 => n1 CRASHES", "there is no action “crsh”; did you mean “crash”?"],
    ["#alike n1 0s 1s without crash n3", "there is no action in this script “crash n3”; did you"],
    ["#beside mood", "write this claim like “#beside mode AP”"],
    ["#beside mod bad", "there is no setting “mod”; did you mean “mood”?"],
    ["# try => n2 CRASHES and more =>", null],
    ["until 2s #= 1s n1 talker", "a claim must be on its own line"],
  ])("%s", (claim, message) => {
    if (message === null) expect(answers(claim)).toEqual([false]);
    else expect(() => check(claim)).toThrow(`line ${FIRST}: ${message}`);
  });
});
