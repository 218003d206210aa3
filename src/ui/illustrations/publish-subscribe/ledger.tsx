/** A what-if: each mailer looks up an order in a shared table before it creates a coupon. */
import type { Attempt } from "../../../protocols/publish-subscribe/close-ups.ts";
import { Arrow, At, Chip, EDGE, FAINT, hueOf, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Customer, Mailbox } from "./parts/Subscribers.tsx";

function Picture({ facts, width, height }: PictureProps<readonly Attempt[]>) {
  const isWide = width > 500;
  const size = isWide ? 18 : 13;
  const [left, right, top] = [0.36 * width, 0.68 * width, 0.15 * height];
  const [row, middle] = [(height - top - 14) / 3, (left + right) / 2];
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.sky }} />
      <rect
        x={left}
        y={10}
        width={right - left}
        height={height - 20}
        rx={8}
        strokeWidth={2}
        style={{ fill: SCENERY.paper, stroke: EDGE }}
      />
      <Text x={middle} y={top / 2 + 5} text="Shared table" size={size + 2} weight={800} />
      {facts.map(({ node, offset, key, isRepeat }, i) => (
        <At key={i} y={top + row * (i + 0.5)}>
          <path d={`M${left} ${-row / 2} H${right}`} strokeWidth={2} style={{ stroke: FAINT }} />
          <At x={0.09 * width} y={0.2 * row} scale={row / 110}>
            <Mailbox isOn />
          </At>
          <Text x={0.09 * width} y={0.33 * row} text={node} size={size} />
          <Arrow from={[0.16 * width, 0]} to={[left - 3, 0]} hue={hueOf(key)} width={4} />
          <Chip
            x={0.25 * width}
            y={-1.4 * size}
            text={`${offset}: ${key}`}
            hue={hueOf(key)}
            size={size}
          />
          <Text
            x={middle}
            y={-0.2 * row}
            text={isRepeat ? "Already saved" : "New, so save it"}
            hue={isRepeat ? "warning" : "good"}
            size={size}
          />
          <Chip
            x={middle}
            y={0.14 * row}
            text={`${offset}: ${key}`}
            hue={hueOf(key)}
            look={isRepeat ? "open" : "solid"}
            size={size + 2}
          />
          <At x={(right + width) / 2}>
            {isRepeat ? (
              <Text text={"No second\ncoupon"} size={size} />
            ) : (
              <Customer
                order={{ key, coupons: 1, isSkipped: false, placed: 0, served: 0 }}
                width={width - right}
                now={null}
              />
            )}
          </At>
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts
      .map(
        ({ node, key, isRepeat }) => `${node} ${isRepeat ? "skips" : "creates"} ${key}’s coupon.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<readonly Attempt[]>;
