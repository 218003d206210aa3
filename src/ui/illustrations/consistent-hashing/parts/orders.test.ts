import { expect, test } from "vitest";
import { ordersAfter, PIZZAS, type Upgrade } from "./orders.ts";

/** Each ring's owners of the other recipes, and the servers clockwise from the pizza. The lesson's tests check them. */
const RINGS: [string, number[]][] = [
  ["220322021223202", [3, 0, 2, 1]],
  ["123313331021022", [0, 2, 1, 3]],
  ["320111022021022", [0, 2, 1, 3]],
  ["320101132232012", [0, 2, 3, 1]],
];
const RUSH = {
  rings: RINGS.map(([owners, servers]) => ({
    virtual: 1,
    recipes: [
      ...owners.split("").map((owner, i) => ({ emblem: String(i), servers: [Number(owner)] })),
      { emblem: "pizza", servers },
    ],
  })),
};

test("at first, the pizza’s owner gets all of its orders", () => {
  expect(ordersAfter(RUSH, []).loads).toEqual([3, 1, 9, 2 + PIZZAS]);
});

test("virtual nodes never split the pizza’s orders", () => {
  const { orders } = ordersAfter(RUSH, ["hats", "hats", "hats"]);
  const pizzas = orders.filter(({ emblem }) => emblem === "pizza");
  expect(new Set(pizzas.map(({ server }) => server)).size).toBe(1);
});

test("the only solution has both more virtual nodes and three copies", () => {
  const counts = [0, 1, 2, 3];
  const plans = counts.flatMap((total) =>
    counts
      .slice(0, total + 1)
      .map((hats) =>
        Array.from({ length: total }, (_, i): Upgrade => (i < hats ? "hats" : "copy")),
      ),
  );
  expect(plans.filter((plan) => ordersAfter(RUSH, plan).isSolved)).toEqual([
    ["hats", "copy", "copy"],
  ]);
});
