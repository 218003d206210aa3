import { expect, test } from "vitest";
import { parseExam } from "./exam.ts";
import { markdown, splitSections, type Node } from "./markdown.ts";

function parse(...paragraphs: string[]) {
  const text = ["## Exam questions", ...paragraphs].join("\n\n");
  return parseExam(splitSections((markdown.parse(text) as Node).children!, 2)[0]!, 3);
}

test("a question can name the scene that teaches it, or say that none does", () => {
  expect(
    parse(
      "**Why?**",
      "`scene 3`",
      "Because.",
      "**How?**",
      "`scene none`",
      "Slowly.",
      "**When?**",
      "Now.",
    ),
  ).toEqual([
    { question: "Why?", answer: "<p>Because.</p>", scene: 2 },
    { question: "How?", answer: "<p>Slowly.</p>", scene: null },
    { question: "When?", answer: "<p>Now.</p>" },
  ]);
});

test("an answer that is only code stays an answer", () => {
  expect(parse("**Which command?**", "`crash n1`")[0]!.answer).toContain("crash n1");
});

test.each(["0", "4", "2.1", "two"])("scene %s is rejected with the valid range", (scene) => {
  expect(() => parse("**Why?**", `\`scene ${scene}\``, "Because.")).toThrow(
    `there is no scene “${scene}”; use a number from 1 to 3, or “none”`,
  );
});
