import { expect, test } from "vitest";
import { balanceBefore, type Ledger } from "./balance-before.ts";

const facts: Ledger = {
  banks: [{ id: "p" }, { id: "q" }],
  audit: { money: 200 },
  diagram: {
    from: 0,
    events: [
      { node: "p", at: 1, mark: "records 100", cut: true },
      { node: "p", at: 2, mark: "−10" },
      { node: "q", at: 4, mark: "+10" },
    ],
  },
};

test.each([
  [2, [100, 100]],
  [3, [90, 100]],
  [5, [90, 110]],
])("before time %d, the balances are %j", (moment, balances) => {
  expect(["p", "q"].map((id) => balanceBefore(facts, id, moment))).toEqual(balances);
});
