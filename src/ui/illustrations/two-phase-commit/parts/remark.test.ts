import { expect, test } from "vitest";
import type { Shop, Street } from "../../../../protocols/two-phase-commit/street.ts";
import { remarkOf } from "./remark.ts";

const [COMMITTED, ABORTED] = [{ state: "committed" }, { state: "aborted" }] as const;
const DOWN = { state: "prepared", lock: "Monday", isDown: true } as const;
const IN_DOUBT = { state: "in doubt", lock: "Monday" } as const;

function remarkAfter(crashed: string, last: string, shops: readonly Partial<Shop>[]) {
  const all = shops.map((shop, i) => ({ id: `p${i + 1}`, lock: null, isDown: false, ...shop }));
  const facts: Partial<Street> = { crashed: [crashed], log: [last], shops: all as Shop[] };
  return remarkOf(facts as Street);
}

test("a guest waits at a crashed shop only once the party is booked", () => {
  const shops = [COMMITTED, COMMITTED, DOWN];
  expect(remarkAfter("p3", "commit", shops)).toEqual({ kind: "closed", shop: 2 });
  expect(remarkAfter("p3", "abort", [ABORTED, ABORTED, DOWN])).toBeNull();
});

test("only a shop that has crashed talks about its restart", () => {
  const shops = [COMMITTED, COMMITTED, IN_DOUBT];
  expect(remarkAfter("p3", "commit", shops)).toEqual({ kind: "doubt", shop: 2 });
  expect(remarkAfter("tm", "commit", shops)).toBeNull();
});

test("the shops are relieved once the restarted coordinator has released all of them", () => {
  expect(remarkAfter("tm", "abort", [ABORTED, ABORTED, ABORTED])).toEqual({ kind: "relief" });
  expect(remarkAfter("tm", "abort", [ABORTED, ABORTED, IN_DOUBT])).toBeNull();
  expect(remarkAfter("p3", "abort", [ABORTED, ABORTED, ABORTED])).toBeNull();
});
