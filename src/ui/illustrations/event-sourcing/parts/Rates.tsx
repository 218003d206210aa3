import { At, color, Handle, Text, tint, useEnvironment } from "../../kit/index.ts";

/** Steady traffic adds this many events per second. */
const ARRIVALS = 1;

/** Compares the events that arrive each second with those that the projection can apply, above and below y = 0. */
export function Rates({ speed, isWide }: { readonly speed: number; readonly isWide: boolean }) {
  const [unit, tall, size] = isWide ? [140, 38, 18] : [72, 26, 13];
  const { isForChild } = useEnvironment();
  const rows = [
    { text: isForChild ? "New notes" : "Arriving", rate: ARRIVALS, y: -tall / 2 - 2 },
    { text: isForChild ? "Grandpa reads" : "Speed", rate: speed, y: tall / 2 + 2 },
  ];
  return (
    <>
      <rect y={2} width={3 * unit} height={tall} rx={4} style={{ fill: tint("gray", 0.2) }} />
      {rows.map(({ text, rate, y }) => (
        <At key={text} y={y}>
          <Text
            x={isWide ? -12 : -6}
            text={isForChild ? text : `${text}: ${rate}${isWide ? " per second" : "/s"}`}
            anchor="end"
            size={size}
          />
          <rect
            y={-tall / 2}
            width={rate * unit}
            height={tall}
            rx={4}
            style={{ fill: color("good") }}
          />
          <rect
            y={-tall / 2}
            width={Math.min(rate, ARRIVALS) * unit}
            height={tall}
            rx={4}
            style={{ fill: tint("orange", 0.5), stroke: color("orange") }}
          />
        </At>
      ))}
      <Text
        x={ARRIVALS * unit + 4}
        y={rows[0]!.y}
        text={
          isForChild
            ? speed > ARRIVALS
              ? "↓ catching up"
              : "too slow!"
            : `↓ ${Number((speed - ARRIVALS).toFixed(2))} ${isWide ? "left for the backlog" : "to spare"}`
        }
        anchor="start"
        hue={speed > ARRIVALS ? "good" : "bad"}
        size={size}
      />
      <Handle setting="set speed" at={(rate) => [rate * unit, rows[1]!.y]} isBare />
    </>
  );
}
