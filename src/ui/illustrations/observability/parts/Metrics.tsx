/** The evidence from metrics and logs. */
import {
  At,
  Chip,
  color,
  Emblem,
  hueOf,
  Mark,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Paper, type SheetProps } from "./Paper.tsx";

const MAX_PARCELS = 24;
const DAYS = 30;

/** Draws the recent orders, and how much of the month the error budget would last at their rate. */
export function Budget({
  evidence: { orders, bad, rate, showsRate },
  width,
  height,
}: SheetProps<"budget">) {
  const { isForChild } = useEnvironment();
  const size = width > 450 ? 18 : 13;
  const count = Math.min(orders, MAX_PARCELS);
  const step = Math.min(44, (width - 16) / (count || 1));
  const percent = Math.round((100 * bad) / (orders || 1));
  const lasts = DAYS / Math.max(1, rate ?? 0);
  const day = (width - 20) / DAYS;
  const hasBudget = rate !== null && !isForChild;
  return (
    <>
      <Paper width={width} height={height} />
      <At y={hasBudget ? 0 : 0.2 * height}>
        <Text
          x={width / 2}
          y={0.13 * height}
          size={size}
          text={
            isForChild
              ? `Late pizzas: ${bad}`
              : rate === null
                ? `SLI: ${100 - percent}% good orders`
                : showsRate
                  ? `${percent}% bad ÷ 1% budget = burn rate ${rate}×`
                  : `${percent}% bad, with a budget of 1%`
          }
        />
        {Array.from({ length: count }, (_, i) => (
          <At key={i} x={width / 2 + step * (i - (count - 1) / 2)} y={0.34 * height}>
            <Emblem name={isForChild ? "pizza" : "package"} size={0.9 * step} />
            <Mark
              kind={i < Math.round((bad * count) / orders) ? "cross" : "check"}
              y={0.45 * step}
              size={Math.max(12, 0.5 * step)}
            />
          </At>
        ))}
      </At>
      {hasBudget && (
        <At x={10} y={0.62 * height}>
          {Array.from({ length: DAYS }, (_, i) => (
            <rect
              key={i}
              x={i * day}
              width={day - 2}
              height={0.15 * height}
              rx={2}
              style={{ fill: i < Math.round(lasts) ? color("good") : tint("bad", 0.25) }}
            />
          ))}
          {lasts < DAYS && (
            <Emblem name="fire" x={(lasts + 0.6) * day} y={0.05 * height} size={0.2 * height} />
          )}
          <Text
            x={width / 2 - 10}
            y={0.26 * height}
            size={size}
            hue={lasts < DAYS ? "bad" : undefined}
            text={
              lasts < DAYS
                ? `The 30-day budget lasts ${lasts.toFixed(1)} days`
                : "The budget lasts all 30 days"
            }
          />
        </At>
      )}
    </>
  );
}

/** Draws the recent orders, the bad ones that head sampling kept, and the ones that tail sampling would keep. */
export function Sampled({ evidence: { orders, bad, kept }, width, height }: SheetProps<"sampled">) {
  const [left, size] = width > 450 ? [130, 15] : [104, 13];
  const step = Math.min(34, (width - left - 8) / Math.min(MAX_PARCELS, orders || 1));
  const rows = [
    { label: "Recent orders", count: orders },
    { label: "Head sampling\nkept", count: Math.min(kept, bad) },
    { label: "Tail sampling\nwould keep", count: bad },
  ];
  return (
    <>
      <Paper width={width} height={height} />
      {rows.map(({ label, count }, row) => (
        <At key={label} y={(height * (row + 0.55)) / 3.1}>
          <Text x={8} anchor="start" text={label} size={size} />
          {count === 0 && (
            <Text x={left} anchor="start" text="no bad orders" hue="bad" size={size} />
          )}
          {Array.from({ length: Math.min(count, MAX_PARCELS) }, (_, i) => (
            <At key={i} x={left + step * (i + 0.5)} y={-0.2 * step}>
              <Emblem name="package" size={0.95 * step} />
              <Mark
                kind={i < bad ? "cross" : "check"}
                y={0.55 * step}
                size={Math.max(12, 0.6 * step)}
              />
            </At>
          ))}
        </At>
      ))}
    </>
  );
}

/** Draws each order's duration, with lines at the average, the limit, and the 99th percentile. */
export function Times({ evidence: { orders, mean, limit }, width, height }: SheetProps<"times">) {
  const p99 =
    orders.map(({ ms }) => ms).toSorted((a, b) => a - b)[Math.ceil(0.99 * orders.length) - 1] ?? 0;
  const yOf = (ms: number) => height - 8 - ((height - 26) * ms) / Math.max(p99, limit);
  const chart = width - 108;
  const step = (chart - 10) / (orders.length || 1);
  const lines = [
    ["p99", p99],
    ["limit", limit],
    ["average", mean],
  ] as const;
  return (
    <>
      <Paper width={width} height={height} />
      {orders.map(({ ms, isBad }, i) => (
        <rect
          key={i}
          x={10 + i * step}
          y={yOf(ms)}
          width={step - 3}
          height={yOf(0) - yOf(ms)}
          rx={2}
          style={{ fill: color(isBad ? "bad" : "good") }}
        />
      ))}
      {lines.map(([name, ms]) => (
        <At key={name} y={yOf(ms)}>
          <path
            d={`M6 0 H${chart}`}
            strokeWidth={2}
            strokeDasharray={name === "limit" ? undefined : "5 5"}
            style={{ stroke: color("ink") }}
          />
          <Text
            x={chart + 5}
            anchor="start"
            text={`${name} ${(ms / 1000).toFixed(1)} s`}
            size={13}
          />
        </At>
      ))}
    </>
  );
}

/** Compares one counter across the services, and marks the highest. */
export function Counts({
  evidence: { counter, counts },
  services,
  width,
  height,
}: SheetProps<"counts">) {
  const most = Math.max(1, ...counts);
  const step = (height - 16) / services.length;
  const lengthOf = (i: number) => ((width - 200) * counts[i]!) / most;
  return (
    <>
      <Paper width={width} height={height} />
      {services.map(({ id, emblem }, i) => (
        <At key={id} y={10 + step * (i + 0.5)}>
          <Emblem name={emblem} x={18} size={20} />
          <Text x={33} anchor="start" text={id} />
          <rect
            x={110}
            y={-0.33 * step}
            width={lengthOf(i)}
            height={0.66 * step}
            rx={3}
            style={{
              fill: color(counter === "errors" ? "bad" : counts[i] === most ? "warning" : "blue"),
            }}
          />
          <Text x={116 + lengthOf(i)} anchor="start" text={`${counts[i]} ${counter}`} />
        </At>
      ))}
    </>
  );
}

export function Logs({ evidence: { lines }, width, height }: SheetProps<"logs">) {
  const step = (height - 12) / 6;
  const size = width > 450 ? 15 : 13;
  return (
    <>
      <Paper width={width} height={height} />
      {lines.length === 0 && (
        <Text x={width / 2} y={height / 2} text="No errors in the log" hue="gray" size={17} />
      )}
      {lines.map(({ id, ink, service, text }, i) => (
        <At key={i} y={8 + step * (i + 0.5)}>
          <Chip x={6} anchor="start" text={id} hue={hueOf(ink)} size={13} />
          <Text x={66} anchor="start" text={`${service}: ${text}`} size={size} weight={550} />
        </At>
      ))}
    </>
  );
}
