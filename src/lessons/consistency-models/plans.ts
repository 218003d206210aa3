/** A close-up of the plans that the party has had, and of which one Carol's reads add up to. */
import { defineChecks, formatValue, valueColor, type Card } from "#sdk";

/** The day (x) and the food (y). A key that Carol hasn't read is missing from her view. */
type Plan = Readonly<Record<string, string>>;

interface Plans {
  /** The plan after each of the first `MAX_PLANS` writes, in the order that they were sent. */
  readonly past: readonly Plan[];
  /** Carol's latest read of each key. */
  readonly seen: Plan;
}

const READER = "c3";
const NOTHING = formatValue(null);
const EMPTY: Plan = { x: NOTHING, y: NOTHING };
const MAX_SHOWN = 3;
const MAX_PLANS = 50;

function cardOf({ x, y }: Plan): Card {
  const chip = (text: string | undefined, emblem: string, none: string) => {
    if (text === undefined) return { text: "?", state: "open" } as const;
    if (text === NOTHING) return { text: none, state: "open" } as const;
    return { text, emblem, epoch: valueColor(text) };
  };
  return {
    tokens: [chip(x, "balloon", "no day"), chip(y, "birthday-cake", "no food")],
    tokensPerLine: 1,
  };
}

export const plans = defineChecks().defineMetric<Plans>({
  id: "plans",
  start: () => ({ past: [], seen: {} }),
  on: {
    call(state, { data: { operation } }) {
      if (operation.f !== "write" || state.past.length >= MAX_PLANS) return state;
      const plan = {
        ...(state.past.at(-1) ?? EMPTY),
        [operation.key!]: formatValue(operation.value),
      };
      return { ...state, past: [...state.past, plan] };
    },
    return: (state, { node, data: { operation, outcome, value } }) =>
      node === READER && operation.f === "read" && outcome === "ok"
        ? { ...state, seen: { ...state.seen, [operation.key!]: formatValue(value) } }
        : state,
  },
  read: () => [],
  figure({ past, seen }) {
    const match = past.findLastIndex(({ x, y }) => x === seen["x"] && y === seen["y"]);
    const cards = past.map((plan, i): Card => ({
      title: `Plan ${i + 1}`,
      tone: "follower",
      ...cardOf(plan),
      ...(i > Math.max(0, past.length - MAX_SHOWN) && { link: { sign: "to" } }),
      ...(i === match && { severity: "good", state: "current" }),
    }));
    const verdict: Card =
      match < 0
        ? { severity: "bad", stamp: "no such plan" }
        : { severity: "good", stamp: `plan ${match + 1}` };
    const view: Card = {
      title: `${READER} sees`,
      tone: "client",
      ...cardOf(seen),
      link: { sign: "vs." },
      ...("x" in seen && "y" in seen && past.length < MAX_PLANS && verdict),
    };
    return {
      type: "cards",
      title: "How the plan changed",
      rows: [{ cards: [...cards.slice(-MAX_SHOWN), view] }],
    };
  },
});
