import { describe, expect, test } from "vitest";
import { chosenLesson } from "../testing/chatter-lesson.ts";
import { checkClaims } from "./claims.ts";

const HEAD = ["scenario chosen", "seed 4"];
const BODY = ["at 300ms crash n2", "at 600ms restart n2", "until 1s"];
const FIRST = HEAD.length + BODY.length + 1;

const check = (...claims: string[]) =>
  checkClaims(chosenLesson(), [...HEAD, ...BODY, ...claims].join("\n"));
const answers = (...claims: string[]) => check(...claims).map(({ holds }) => holds);

describe("what stands at a moment", () => {
  test("a node's role, and whether it is down", () => {
    expect(answers("#= 200ms n2 talker", "#= 200ms n2 nothing")).toEqual([true, true]);
    expect(answers("#= 400ms n2 crashed", "#= 700ms n2 crashed")).toEqual([true, false]);
  });

  test("a false claim tells what was there instead, and its line", () => {
    expect(check("# The others talk on.", "#= 400ms n2 talker")).toEqual([
      { line: FIRST + 1, claim: "#= 400ms n2 talker", holds: false, instead: "crashed" },
    ]);
  });
});

describe("what happens", () => {
  test("in the run itself", () => {
    expect(answers("#try => n2 CRASHES", "#try => n1 CRASHES", "#try => never n1 CRASHES")).toEqual(
      [true, false, true],
    );
    expect(answers("#try => never after 301ms n2 CRASHES")).toEqual([true]);
    expect(answers("#try => never before 300ms n2 CRASHES")).toEqual([true]);
    expect(answers("#try => never before 301ms n2 CRASHES")).toEqual([false]);
  });

  test("with more actions, which leave the claims below alone", () => {
    expect(
      answers(
        "#try at 100ms crash n1; at 200ms restart n1 => n1 RESTARTS",
        "#try at 100ms crash n3 => never after 100ms n3 gets",
        "#try => n1 RESTARTS",
        "#= 150ms n1 crashed",
      ),
    ).toEqual([true, true, false, false]);
  });

  test("whole words are compared, and a note's fields in any order", () => {
    expect(answers("#try => n2 CRASH", "#try => note heard: number=1")).toEqual([false, true]);
    expect(check("#try => n1 note herd")[0]!.instead).toContain("n1 note heard: number=");
  });
});

test("who cannot tell two runs apart", () => {
  expect(
    answers("#alike n1 0s 300ms without crash n2", "#alike n1 0s 1s without crash n2"),
  ).toEqual([true, false]);
});

test("the claims below are about another setting, also one that is chosen before the start", () => {
  const five = ["#beside talkers 5", "#= 1s n5 talker", "#try at 100ms crash n5 => n5 CRASHES"];
  expect(answers("#= 1s n1 talker", ...five)).toEqual([true, true, true]);
});

describe("what cannot be read is refused with its line and the right form", () => {
  test.each([
    ["#tri => n2 CRASHES", "there is no claim “tri”; did you mean “try”? A comment that claims"],
    ["#= 1s n1", "such a claim is written like “#= 1.4s n1 [x Oslo]”"],
    ["#= soon n1 talker", "“soon” is no time; such a claim is written like “#= 1.4s"],
    ["#= 1s n9 talker", "there is no node “n9”; did you mean “n1”?"],
    ["#try at 1s crash n1", "such a claim is written like “#try at 1s crash n1 => "],
    ["#try crash n1 => n1 CRASHES", "each action says when it is done, like “at 1s crash n1”"],
    ["#try at 1s crsh n1 => n1 CRASHES", "there is no action “crsh”; did you mean “crash”?"],
    ["#alike n1 0s 1s without crash n3", "there is no action in this script “crash n3”; did you"],
    ["#beside mood", "such a claim is written like “#beside mode AP”"],
    ["#beside mod bad", "there is no knob “mod”; did you mean “mood”?"],
    ["# try => n2 CRASHES and more =>", null],
    ["until 2s #= 1s n1 talker", "a claim stands on a line of its own"],
  ])("%s", (claim, sentence) => {
    if (sentence === null) expect(answers(claim)).toEqual([false]);
    else expect(() => check(claim)).toThrow(`line ${FIRST}: ${sentence}`);
  });
});
