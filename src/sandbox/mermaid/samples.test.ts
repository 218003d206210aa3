import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { testSize } from "../../../tools/vite/test-tiers.ts";
import { componentNamed, type Design } from "../design/design.ts";
import { designLines } from "../design/text.ts";
import { play } from "../testing/play.ts";
import { DiagramError } from "./diagram.ts";
import { read } from "./testing/import.ts";

interface ExpectedComponent {
  readonly id: string;
  readonly kind: string;
  readonly from: readonly string[];
  readonly regions?: readonly string[];
  readonly guessed?: boolean;
}

interface Expected {
  readonly refused?: string;
  readonly components: readonly ExpectedComponent[];
  readonly wires: readonly { readonly from: string; readonly to: string; readonly is: string }[];
  readonly ignored: readonly string[];
}

const textOf = (path: string) => readFileSync(new URL(path, import.meta.url), "utf8");
const CASES = JSON.parse(textOf("cases/expected.json")) as Record<string, Expected>;

function expectHealthy(design: Design): void {
  const { total } = play(designLines(design).join("\n"), testSize(2, 10));
  expect(total.failures).toEqual([]);
  expect(total.served).toBeGreaterThan(10);
  for (const [name, { waiting }] of Object.entries(total.components))
    expect(waiting, name).toBeLessThan(15);
}

describe("the reference cases", () => {
  test.each(Object.entries(CASES).filter(([, { refused }]) => refused === undefined))(
    "%s is read as expected and runs without a failure",
    async (file, expected) => {
      const { design, sources, questions } = await read(textOf(`cases/${file}`));
      const idOf = (name: string) => sources.get(name)![0] ?? "users";
      expect([...sources.keys()].map(idOf).toSorted()).toEqual(
        expected.components.map(({ id }) => id).toSorted(),
      );
      for (const {
        id,
        kind,
        from,
        regions = [],
        guessed = false,
        ...settings
      } of expected.components) {
        const name = [...sources.keys()].find((one) => idOf(one) === id)!;
        const values = Object.fromEntries(
          Object.entries(settings).map(([key, value]) => [key, String(value)]),
        );
        expect(sources.get(name)).toEqual(from);
        expect(componentNamed(design, name)).toMatchObject({ kind, regions, values });
        expect(
          questions.some(({ key, unsure }) => key === `box ${id}` && unsure),
          id,
        ).toBe(guessed);
      }
      const wires = design.wires.map(({ from, to }) => {
        const delivers = ["queue", "log"].includes(componentNamed(design, from)!.kind);
        return `${idOf(from)} ${idOf(to)} ${delivers ? "delivery" : "call"}`;
      });
      expect(wires.toSorted()).toEqual(
        expected.wires.map(({ from, to, is }) => `${from} ${to} ${is}`).toSorted(),
      );
      const leftOut = questions.filter(
        ({ topic, answer, reason }) =>
          topic === "box" && answer === "none" && !reason.includes("junction"),
      );
      expect(leftOut.map(({ key }) => key)).toEqual(expected.ignored.map((id) => `box ${id}`));
      expectHealthy(design);
    },
  );

  test("labels become plain text", async () => {
    const { design } = await read(textOf("cases/08-labels.mmd"));
    expect(design.components.map(({ label }) => label)).toEqual([
      "Members",
      "Loan API",
      "Ausleihen",
      "Reminders",
      "Mail worker",
    ]);
  });

  test("replies, added users, and inferred directions are reported", async () => {
    const reasonsIn = async (file: string) =>
      (await read(textOf(`cases/${file}`))).questions.map(({ reason }) => reason).join("\n");
    expect(await reasonsIn("05-replies.mmd")).toMatch(/reply/);
    expect(await reasonsIn("09-architecture.mmd")).toMatch(/no single direction[^]*has no users/);
  });

  test("a process is refused", async () => {
    await expect(read(textOf("cases/11-not-a-system.mmd"))).rejects.toThrow(
      "looks like a process, not an architecture",
    );
  });

  test("a syntax error names its line and suggests quotation marks", async () => {
    await expect(read(textOf("cases/12-syntax-error.mmd"))).rejects.toThrow(
      /^Line 3: Mermaid can’t read “g --> s\[Search API \(v2\)\]”. Put the label in quotation marks, as in \S+ API \S+\.$/,
    );
  });
});

test("realistic diagrams become designs that run without a failure, or get one error", async () => {
  const transcript: string[] = [];
  const designs: Design[] = [];
  for (const file of readdirSync(new URL("samples", import.meta.url)).toSorted()) {
    transcript.push(`\n## ${file}`);
    try {
      const { design, questions, notes } = await read(textOf(`samples/${file}`));
      const doubts = questions.filter(({ unsure, topic }) => unsure || topic === "addition");
      transcript.push(
        ...designLines(design),
        ...doubts.map(({ subject, answer, reason }) => `? ${subject}: ${answer}. ${reason}`),
        ...notes.map((note) => `! ${note}`),
      );
      designs.push(design);
    } catch (error) {
      if (!(error instanceof DiagramError)) throw error;
      transcript.push(error.message);
    }
  }
  await expect(`${transcript.join("\n").trim()}\n`).toMatchFileSnapshot("samples.golden.txt");
  for (const design of designs) expectHealthy(design);
});
