import { expect, test } from "vitest";
import { problemWith, visitsWith } from "./checks.ts";

test("the gateway has to authenticate, and Tickets has to authorize", () => {
  const posts = ["g1", "tickets"] as const;
  const plans = posts.flatMap((key) => posts.map((owner) => ({ key, owner })));
  expect(plans.filter((plan) => !problemWith(plan))).toEqual([{ key: "g1", owner: "tickets" }]);
});

test("a key check alone lets Bot take Alice's ticket", () => {
  expect(visitsWith({ key: "g1" })).toMatchObject({ bot: { status: 200 }, eve: { status: 401 } });
});

test("an owner check at the gateway locks Alice out", () => {
  expect(visitsWith({ owner: "g1" }).alice).toEqual({ status: 403, isInside: false });
});
