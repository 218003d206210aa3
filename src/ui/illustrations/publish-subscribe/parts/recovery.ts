import type { Order, Reader, Topic } from "../../../../protocols/publish-subscribe/topic.ts";

/** Returns whether an order got its one coupon even though a crash made a subscriber miss it or leave it unfinished. */
export const wasRescued = ({ key, coupons, mailer }: Order, { focus, readers }: Topic): boolean =>
  coupons === 1 &&
  readers.some(({ id, task, missed }) =>
    focus === "steps"
      ? id !== mailer && task?.name === key && !task.isSent
      : focus === null && missed.includes(key),
  );

/** Compares the subscribers after a crash: a screen missed orders, while a mailer caught up on all of them. */
export function recoveryOf(
  { focus, readers, orders }: Topic,
  { kind, missed }: Reader,
): "bad" | "good" | undefined {
  if (focus !== null || readers.every((one) => one.missed.length === 0)) return undefined;
  if (missed.length > 0) return "bad";
  return kind === "mailer" && orders.every(({ coupons }) => coupons === 1) ? "good" : undefined;
}
