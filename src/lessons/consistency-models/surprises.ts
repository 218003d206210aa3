/** A close-up of what each consistency model lets go wrong with the party. */
import { figureMetric, type Card, type Token } from "#sdk";

const STALE: Token = { emblem: "spiral-calendar", text: "A stale day" };
const DRIVERS: Token = { emblem: "minibus", text: "Two drivers" };
const CAKE: Token = { emblem: "birthday-cake", text: "Missing cause" };
const DIVERGED: Token = { emblem: "broken-heart", text: "Never agree" };

const model = (title: string, ...tokens: Token[]): Card => ({
  title,
  tone: "follower",
  tokens,
  tokensPerLine: 1,
});

export const surprises = figureMetric("surprises", () => ({
  type: "cards",
  title: "What can go wrong?",
  rows: [
    {
      cards: [
        model("Linearizable", { emblem: "partying-face", text: "No surprises", severity: "good" }),
        model("Sequential", STALE),
      ],
    },
    {
      cards: [model("Causal", STALE, DRIVERS, DIVERGED), model("Eventual", STALE, DRIVERS, CAKE)],
    },
  ],
}));
