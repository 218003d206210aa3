/** How the customers feel about their orders. */
import type { Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import type { Mood } from "../../kit/index.ts";

export type Purchase = Pick<
  Topic["orders"][number],
  "key" | "coupons" | "isSkipped" | "placed" | "served"
>;

/** Returns the mood of a customer with these orders, oldest first. Any order that went wrong outweighs the latest one. */
export function moodOf(orders: readonly Purchase[], isStuck: boolean): Mood {
  if (orders.some(({ isSkipped }) => isSkipped)) return "sad";
  if (orders.some(({ coupons }) => coupons > 1)) return "waiting";
  if (orders.at(-1)?.coupons === 1) return "happy";
  return isStuck ? "worried" : "neutral";
}

/** Returns whether the last order has its coupon while an earlier one is still waiting. */
export const hasOvertaken = (order: Purchase, orders: readonly Purchase[]): boolean =>
  order === orders.at(-1) && order.coupons > 0 && orders.some(({ coupons }) => coupons === 0);
