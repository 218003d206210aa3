/** The evidence from metrics and logs. */
import {
  At,
  Chip,
  color,
  EDGE,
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

/** Draws how the error budget would drain over a month at this burn rate, next to the rate that the SLO allows. */
function Drain({
  rate,
  width,
  height,
}: {
  readonly rate: number;
  readonly width: number;
  readonly height: number;
}) {
  const size = width > 450 ? 16 : 13;
  const [left, right, bottom] = [3.6 * size, width - 2 * size, height - 2.2 * size];
  const lasts = DAYS / Math.max(1, rate);
  const xOf = (day: number): number => left + ((right - left) * day) / DAYS;
  const end = `${xOf(lasts)} ${bottom * Math.min(1, rate)}`;
  const hue = rate > 1 ? "bad" : "good";
  return (
    <>
      <path d={`M${left} 0 L${end} V${bottom} H${left} Z`} style={{ fill: tint(hue, 0.2) }} />
      <path
        d={`M${left} 0 V${bottom} H${right}`}
        strokeWidth={2}
        style={{ fill: "none", stroke: EDGE }}
      />
      <path
        d={`M${left} 0 L${right} ${bottom}`}
        strokeWidth={2}
        strokeDasharray="6 6"
        style={{ stroke: color("gray") }}
      />
      <path d={`M${left} 0 L${end}`} strokeWidth={5} style={{ stroke: color(hue) }} />
      <Text x={left - 6} anchor="end" text="full" size={size} />
      <Text x={left - 6} y={bottom - 6} anchor="end" text="empty" size={size} />
      {[0, 10, 20, DAYS].map((day) => (
        <Text key={day} x={xOf(day)} y={bottom + size} text={`day ${day}`} size={size} hue="gray" />
      ))}
      <Chip x={xOf(18)} y={0.6 * bottom} text="if 1% are bad" size={size} />
      {rate > 1 && (
        <Emblem name="fire" x={xOf(lasts) + size} y={bottom - 1.2 * size} size={2.4 * size} />
      )}
      <Chip
        x={rate > 1 ? xOf(lasts) + 2.4 * size : right - 6}
        y={rate > 1 ? bottom - 1.2 * size : 1.4 * size}
        anchor={rate > 1 ? "start" : "end"}
        text={rate > 1 ? `gone in ${lasts.toFixed(1)} days` : "budget left at this rate"}
        hue={hue}
        look="solid"
        size={size}
      />
    </>
  );
}

/** Draws the recent orders, and what their rate would do to the error budget. */
export function Budget({
  evidence: { orders, bad, rate, showsRate },
  width,
  height,
}: SheetProps<"budget">) {
  const { isForChild } = useEnvironment();
  const size = width > 450 ? 20 : 13;
  const count = Math.min(orders, MAX_PARCELS);
  const step = Math.min(width > 450 ? 56 : 36, (width - 24) / (count || 1));
  const percent = Math.round((100 * bad) / (orders || 1));
  const top = rate === null ? height : 0.34 * height;
  return (
    <>
      <Paper width={width} height={height} />
      <Text
        x={width / 2}
        y={0.22 * top}
        size={size}
        text={
          isForChild
            ? `Late pizzas: ${bad}`
            : rate === null
              ? `SLI: ${100 - percent}% good orders`
              : showsRate
                ? `${percent}% bad ÷ 1% allowed = burn rate ${rate}×`
                : `Right now, ${percent}% are bad`
        }
      />
      {Array.from({ length: count }, (_, i) => (
        <At key={i} x={width / 2 + step * (i - (count - 1) / 2)} y={0.53 * top}>
          <Emblem name={isForChild ? "pizza" : "package"} size={0.9 * step} />
          <Mark
            kind={i < Math.round((bad * count) / orders) ? "cross" : "check"}
            y={0.5 * step}
            size={Math.max(12, 24 * Math.min(1, step / 36))}
          />
        </At>
      ))}
      {rate !== null && (
        <At y={top + 8}>
          <Drain rate={rate} width={width} height={height - top - 8} />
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
  const yOf = (ms: number) => height - 12 - ((height - 44) * ms) / Math.max(p99, limit);
  const size = width > 450 ? 18 : 13;
  const chart = width - 8.3 * size;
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
            size={size}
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
          <Text
            x={116 + lengthOf(i)}
            anchor="start"
            text={`${counts[i]} ${counts[i] === 1 ? counter.replace(/s$/, "") : counter}`}
          />
        </At>
      ))}
    </>
  );
}

/** Draws the latest log lines. If one names a cause, the lines about other orders fade. */
export function Logs({ evidence: { lines }, width, height }: SheetProps<"logs">) {
  const step = (height - 12) / 6;
  const size = width > 450 ? 16 : 13;
  const cause = lines.findLast(({ isCause }) => isCause);
  return (
    <>
      <Paper width={width} height={height} />
      {lines.length === 0 && (
        <Text x={width / 2} y={height / 2} text="No errors in the log" hue="gray" size={17} />
      )}
      {lines.map((line, i) => (
        <At key={i} y={8 + step * (i + 0.5)} opacity={cause && cause.id !== line.id ? 0.4 : 1}>
          {line === cause && (
            <>
              <rect
                x={3}
                y={-step / 2}
                width={width - 6}
                height={step}
                rx={5}
                style={{ fill: tint("bad") }}
              />
              <Chip x={width - 10} anchor="end" text="the cause" hue="bad" look="solid" size={13} />
            </>
          )}
          <Chip x={8} anchor="start" text={line.id} hue={hueOf(line.ink)} size={13} />
          <Text
            x={70}
            anchor="start"
            text={`${line.service}: ${line.text}`}
            size={size}
            weight={line === cause ? 800 : 550}
          />
        </At>
      ))}
    </>
  );
}
