/** A group chat without a server: each message goes to each member by itself, and takes its own time. */
import { MILLISECOND, SECOND } from "../../kernel/time.ts";
import { group, inCircle, lesson, USUAL_FAULTS } from "../../protocols/lesson.ts";
import { after, presetsOf } from "../../protocols/presets.ts";
import counterexamples from "./convictions.json" with { type: "json" };
import { parameters } from "./en/knobs.ts";
import { presetTexts } from "./en/presets.ts";
import { rules } from "./en/rules.ts";
import { NAMES } from "./en/talk.ts";
import { lab } from "./lab.ts";
import { chats, overtaking } from "./meters.ts";
import { causalDelivery } from "./promise.ts";
import { MEMBER, memberNode } from "./protocol.ts";
import { legend, renderer } from "./view.ts";

function groupOf(size: number) {
  const names = NAMES.slice(0, size);
  return { nodes: group(names, { kind: MEMBER, behavior: memberNode }), layout: inCircle(names) };
}

const latency = { type: "exponential", floor: 100 * MILLISECOND, mean: 200 * MILLISECOND } as const;

export const scenario = lesson({
  id: "causal-broadcast",
  ...groupOf(3),
  variant: ({ members }) => groupOf(Number(members)),
  links: () => ({ latency }),
  parameters,
  rules,
  faults: { ...USUAL_FAULTS, stall: true },
  monitors: [causalDelivery],
  metrics: [chats, overtaking],
  dashboard: ["chats", "overtaking"],
  timers: ["nextQuestion", "thinking", "nextStatus"],
  presets: presetsOf(presetTexts, {
    slow: () => ["latency ann>cat 1500ms", "fire ann nextQuestion"],
    lost: (world) => ["cut ann>cat", "fire ann nextQuestion", after(world, 1_000, "heal ann>cat")],
    race: ["set members 5", "set thinking 0", "latency all 0ms+100ms"],
  }),
  renderers: { [MEMBER]: renderer },
  legend,
  pace: 0.4,
  recovery: 25 * SECOND,
  counterexamples,
  lab,
});
