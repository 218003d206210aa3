/** The rush plays too fast for anyone to read a name, so its picture shows only amounts. */
import type { Topic } from "../../../../protocols/publish-subscribe/topic.ts";
import { Head, Text, type PictureProps } from "../../kit/index.ts";

/** A customer in the rush starts to worry after this many µs. */
export const LONG_WAIT = 3e6;

/** Returns whether the picture is about a lone mailer's backlog. */
export const isRush = ({ focus, readers }: Topic): boolean =>
  focus === "lag" && readers.length === 1;

/** Draws the line of customers who have no coupon yet, centered on y = 0. */
export function WaitingLine({ facts, width, time }: PictureProps<Topic>) {
  const [left, size, fontSize] = width > 500 ? [150, 48, 18] : [96, 30, 13];
  const count = Object.values(facts.tallies).reduce(
    (sum, { orders, coupons }) => sum + Math.max(0, orders - coupons),
    0,
  );
  const wait = Math.max(
    0,
    time - (facts.orders.find(({ coupons }) => coupons === 0)?.placed ?? time),
  );
  const pitch = Math.min(size + 4, (width - left - 8) / Math.max(1, count));
  return (
    <>
      <Text
        x={left / 2}
        text={`Longest wait\n${Math.round(wait / 1e6)} s`}
        size={fontSize}
        weight={800}
      />
      {Array.from({ length: count }, (_, i) => (
        <Head
          key={i}
          look={i % 8}
          x={left + pitch * (i + 0.5)}
          size={size}
          mood={i === 0 && wait > LONG_WAIT ? "worried" : "neutral"}
        />
      ))}
    </>
  );
}
