/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

const inMs = (...values: readonly number[]) =>
  values.map((ms) => ({ value: String(ms), label: `${ms} ms` }));

export const parameters: readonly Parameter[] = [
  {
    id: "scheduler",
    label: "Scheduler",
    help: "Which messages are held back when they arrive. None is lost.",
    values: [
      { value: "random", label: "Random", help: "Each is held for up to 100 ms, by chance." },
      { value: "prompt", label: "Immediate", help: "None is held back." },
      { value: "hostile", label: "Hostile", help: "It holds back what would let the nodes agree." },
    ],
  },
  {
    id: "fallback",
    label: "Fallback value",
    help: "What a node votes next when it has heard no proposal for a value.",
    values: [
      { value: "0", label: "0" },
      { value: "1", label: "1" },
      { value: "coin", label: "Coin flip" },
    ],
  },
  {
    id: "inputs",
    label: "Inputs",
    help: "What the nodes start with, from the next consensus on.",
    values: [
      { value: "most-1", label: "Mostly 1" },
      { value: "most-0", label: "Mostly 0" },
      { value: "all-1", label: "All 1" },
      { value: "all-0", label: "All 0" },
    ],
  },
  {
    id: "wait",
    label: "Wait for stragglers",
    help: "How long a node that has heard n − f waits for the others.",
    values: inMs(20, 100, 200, 400),
  },
  {
    id: "limit",
    label: "Maximum added delay",
    help: "How long the scheduler may hold a message back at most.",
    values: [{ value: "none", label: "None" }, ...inMs(150, 300)],
  },
  {
    id: "nodes",
    label: "Nodes",
    help: "How many there are, n, and how many of them may crash, f.",
    atStart: true,
    values: [
      { value: "3-1", label: "3 (f = 1)" },
      { value: "5-1", label: "5 (f = 1)" },
      { value: "5-2", label: "5 (f = 2)" },
      { value: "7-3", label: "7 (f = 3)", costly: true },
    ],
  },
  {
    id: "repeat",
    label: "Repeat",
    help: "Whether a new consensus begins one second after each decision.",
    atStart: true,
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
];
