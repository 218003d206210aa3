/** A close-up of the menu that is being translated. */
import { figureMetric, nodeSelectors, type Card, type Token, type World } from "#sdk";
import { AGENT, type Agent, type Task } from "./agent.ts";
import { dishAt } from "./menu.ts";
import type { StepResult } from "./steps.ts";

const agents = nodeSelectors<Agent>(AGENT);

const latestTask = (world: World): Task | undefined =>
  agents
    .all(world)
    .flatMap((node) => agents.contextOrDisk(node).tasks ?? [])
    .toSorted((a, b) => a.job - b.job)
    .at(-1);

const SEVERITIES = { right: "good", corrected: "warning", wrong: "bad", failed: "bad" } as const;
const STAMPS = { right: "right", corrected: "second try", wrong: "wrong", failed: "failed" };
/** The most steps that have room for a picture each. */
const MAX_PICTURES = 20;

/** Shows each step of the latest task as a dish, and the translation of its worst line or else its latest one. */
export const steps = figureMetric("steps", (world) => {
  const task = latestTask(world);
  const results: readonly StepResult[] = task?.results ?? [];
  const count = task?.work.steps ?? 0;
  if (count === 0) return { type: "cards", title: "No task has started yet.", rows: [] };
  const tokens = Array.from({ length: count }, (_, i): Token => ({
    ...(count <= MAX_PICTURES && { emblem: dishAt(i).emblem }),
    ...(results[i] ? { severity: SEVERITIES[results[i]] } : { state: "open" }),
    ...(results[i] && results[i] !== "right" && { state: "current" }),
  }));
  const worst = [results.indexOf("wrong"), results.indexOf("failed"), results.indexOf("corrected")];
  const step = worst.find((i) => i >= 0) ?? Math.max(0, results.length - 1);
  const [dish, result] = [dishAt(step), results[step]];
  const severity = result && SEVERITIES[result];
  const line: Card = {
    title: `Step ${step + 1}`,
    ...(result !== "corrected" && { emblem: dish.emblem }),
    tokensPerLine: 1,
    tokens: [
      { text: dish.spanish, tone: "plain" },
      ...(result === "corrected" ? [{ text: dish.wrong, state: "gone" } as const] : []),
      severity
        ? { text: severity === "bad" ? dish.wrong : dish.right, severity }
        : { text: "…", state: "open" },
    ],
    ...(result && { severity: SEVERITIES[result], stamp: STAMPS[result] }),
  };
  const menu = { tokens, tokensPerLine: count <= MAX_PICTURES ? 5 : 10 };
  return { type: "cards", title: "c1’s menu", rows: [{ cards: [menu, line] }] };
});
