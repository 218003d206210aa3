/** Little's law as a rectangle of threads: a column for each second of waiting, and a row for each arrival per second. */
import type { Demand } from "../../../protocols/microservices/pictures.ts";
import { At, Chip, Text, useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { Uniformed } from "./parts/Clerk.tsx";
import { Floor, hueAt, Storefront } from "./parts/props.tsx";

/** The most threads that are drawn. */
const MAX_SHOWN = 100;

const counted = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? "" : "s"}`;

const sumOf = ({ rate, wait }: Demand): string =>
  `${rate} per second × ${counted(wait, "second")} = ${counted(rate * wait, "thread")}`;

function Picture({ facts, width, height }: PictureProps<Demand>) {
  const { rate, wait, threads, orders, failedOrders } = facts;
  const { isForChild } = useEnvironment();
  const [size, left] = width > 500 ? [19, 112] : [13, 70];
  const shop = { width: width - left - 16, height: 0.54 * height };
  const [top, middle] = [0.17 * height, left + shop.width / 2];
  const rows = Math.max(1, Math.ceil(rate));
  const [cell, row] = [
    (shop.width - 12) / Math.max(10, wait),
    (shop.height - 24) / Math.max(3, rows),
  ];
  const missing = Math.ceil(rate * wait) - threads;
  const hue = hueAt("recs");
  return (
    <>
      <Floor width={width} height={height} />
      <Text
        x={middle}
        y={0.06 * height}
        text={`Each page view takes ${counted(wait, "second")}`}
        size={size}
      />
      {Array.from({ length: wait }, (_, i) => (
        <Text
          key={i}
          x={left + 6 + (i + 0.5) * cell}
          y={top - 17}
          text={width > 500 && !isForChild ? `${i + 1} s` : String(i + 1)}
          hue={hue}
        />
      ))}
      <Text
        x={left / 2}
        y={top + shop.height / 2}
        text={`${rate} new\npage view${rate === 1 ? "" : "s"}\nper second`}
        max={left - 12}
        size={Math.min(size, 17)}
      />
      <At x={left} y={top}>
        <Storefront {...shop} hue="orange" />
        {Array.from({ length: Math.min(MAX_SHOWN, Math.ceil(rate * wait)) }, (_, i) => (
          <At
            key={i}
            x={6 + (Math.floor(i / rows) + 0.5) * cell}
            y={18 + ((i % rows) + 0.5) * row}
            opacity={i < threads ? 1 : 0.18}
          >
            <Uniformed look={i} size={Math.min(0.88 * row, 1.2 * cell)} hue={hue} mood="asleep" />
          </At>
        ))}
        {missing > 0 && (
          <Chip
            x={shop.width - 8}
            y={shop.height + 4}
            anchor="end"
            text={`${counted(missing, "clerk")} short`}
            hue="bad"
            size={Math.min(size, 16)}
          />
        )}
      </At>
      <Text
        x={width / 2}
        y={0.81 * height}
        text={isForChild ? `It would take ${counted(rate * wait, "waiter")}!` : sumOf(facts)}
        size={1.2 * size}
        hue={hue}
      />
      <Chip
        x={width / 2}
        y={0.92 * height}
        text={`${failedOrders} of ${orders} ${isForChild ? "kids missed lunch" : "orders found no free clerk"}`}
        hue="bad"
        look="solid"
        size={size}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${sumOf(facts)}.`,
  Picture,
} satisfies Drawing<Demand>;
