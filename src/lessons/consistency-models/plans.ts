/** A close-up of the plans that the party has had, and of which one Carol's reads add up to. */
import { defineChecks, formatValue, valueColor, type Card } from "#sdk";

/** The day (x) and the food (y). A key that was never written is missing. */
type Plan = Readonly<Record<string, string>>;

interface Plans {
  /** The plan after each of the latest acknowledged writes. */
  readonly past: readonly Plan[];
  /** Carol's latest read of each key. */
  readonly seen: Plan;
}

const READER = "c3";
const NOTHING = formatValue(null);
const MAX_SHOWN = 3;

function cardOf({ x, y }: Plan): Card {
  const chip = (text: string | undefined, emblem: string) => {
    if (text === undefined) return { text: "?", state: "open" } as const;
    if (text === NOTHING) return { text: "no food", state: "open" } as const;
    return { text, emblem, epoch: valueColor(text) };
  };
  return { tokens: [chip(x, "balloon"), chip(y, "birthday-cake")], tokensPerLine: 1 };
}

export const plans = defineChecks().defineMetric<Plans>({
  id: "plans",
  start: () => ({ past: [], seen: {} }),
  on: {
    return(state, { node, data: { operation, outcome, value } }) {
      const { f, key = "" } = operation;
      if (outcome !== "ok") return state;
      if (f === "read")
        return node === READER
          ? { ...state, seen: { ...state.seen, [key]: formatValue(value) } }
          : state;
      const plan = { y: NOTHING, ...state.past.at(-1), [key]: formatValue(operation.value) };
      return { ...state, past: [...state.past, plan].slice(-MAX_SHOWN) };
    },
  },
  read: () => [],
  figure({ past, seen }) {
    const match = past.findLastIndex(({ x, y }) => x === seen["x"] && y === seen["y"]);
    const cards = past.map((plan, i): Card => ({
      title: `Plan ${i + 1}`,
      tone: "follower",
      ...cardOf(plan),
      ...(i > 0 && { link: { sign: "to" } }),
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
      ...("x" in seen && "y" in seen && verdict),
    };
    return { type: "cards", title: "How the plan changed", rows: [{ cards: [...cards, view] }] };
  },
});
