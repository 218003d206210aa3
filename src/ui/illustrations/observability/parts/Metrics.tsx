/** The evidence from metrics and logs. */
import type { Tally } from "../../../../protocols/observability/evidence.ts";
import {
  At,
  Chip,
  Emblem,
  Explained,
  Head,
  hueOf,
  Mark,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { outcomeAt, OutcomeMark, OUTCOMES } from "./OutcomeMark.tsx";
import { Paper, type SheetProps } from "./Paper.tsx";
import { lookOf } from "./workers.ts";

const MAX_PARCELS = 24;
const [DAYS, COLUMNS] = [30, 10];

/** Draws the error budget as a calendar with a coin for each day, and burns the coins that one day would cost. */
function Calendar({
  rate,
  width,
  height,
}: {
  readonly rate: number;
  readonly width: number;
  readonly height: number;
}) {
  const size = width > 450 ? 16 : 13;
  const [cell, row] = [
    (width - 24) / COLUMNS,
    Math.max(8, (height - 5.2 * size) / (DAYS / COLUMNS)),
  ];
  return (
    <>
      <Text
        x={width / 2}
        y={0.7 * size}
        text={
          rate > 1
            ? `One day like this burns ${rate} days of budget`
            : `Your error budget for ${DAYS} days`
        }
        size={size}
      />
      {Array.from({ length: DAYS }, (_, day) => {
        const isBurned = day < Math.round(rate);
        return (
          <At
            key={day}
            x={12 + cell * (day % COLUMNS)}
            y={1.9 * size + row * Math.floor(day / COLUMNS)}
          >
            <rect
              width={cell - 3}
              height={row - 3}
              rx={4}
              style={{ fill: tint(isBurned ? "bad" : "good") }}
            />
            {row > 50 && (
              <Text x={4} y={9} anchor="start" text={String(day + 1)} size={13} hue="gray" />
            )}
            <Explained
              as={
                isBurned
                  ? "Burned: what a single day at this rate would spend"
                  : "Coin: one day’s budget, enough for 1% bad orders"
              }
            >
              <Emblem
                name={isBurned ? "fire" : "coin"}
                x={0.5 * cell - 1.5}
                y={Math.max(0.46 * row, row - 25)}
                size={row > 50 ? 0.55 * row : 0.75 * Math.min(cell, row)}
              />
            </Explained>
          </At>
        );
      })}
      <Chip
        x={width / 2}
        y={height - 1.7 * size}
        text={
          rate > 1
            ? `${DAYS} coins ÷ ${rate} per day = gone in ${(DAYS / rate).toFixed(1)} days`
            : "At this rate, it lasts all month"
        }
        hue={rate > 1 ? "bad" : "good"}
        look="solid"
        size={size}
      />
    </>
  );
}

/** Draws the recent orders in a row that is centered on the origin. */
export function Parcels({ tally, width }: { readonly tally: Tally; readonly width: number }) {
  const { isForChild } = useEnvironment();
  const count = Math.min(tally.orders, MAX_PARCELS);
  const step = Math.min(width > 450 ? 48 : 32, (width - 24) / (count || 1));
  return Array.from({ length: count }, (_, i) => {
    const outcome = outcomeAt(((i + 0.5) * tally.orders) / count, tally);
    return (
      <At key={i} x={step * (i - (count - 1) / 2)}>
        <Explained as={OUTCOMES[outcome].legend}>
          <Emblem name={isForChild ? "pizza" : "package"} size={0.9 * step} />
          <OutcomeMark
            outcome={outcome}
            y={0.5 * step}
            size={Math.max(12, 24 * Math.min(1, step / 36))}
          />
        </Explained>
      </At>
    );
  });
}

/** Draws the recent orders, and what their rate would do to the error budget. */
export function Budget({ evidence, width, height }: SheetProps<"budget">) {
  const { orders, bad, rate, showsRate } = evidence;
  const percent = Math.round((100 * bad) / (orders || 1));
  const top = 0.34 * height;
  return (
    <>
      <Paper width={width} height={height} />
      <Text
        x={width / 2}
        y={0.22 * top}
        size={width > 450 ? 20 : 13}
        text={
          showsRate
            ? `${percent}% bad ÷ 1% allowed = burn rate ${rate}×`
            : `Right now, ${percent}% are bad`
        }
      />
      <At x={width / 2} y={0.56 * top}>
        <Parcels tally={evidence} width={width} />
      </At>
      <At y={top + 8}>
        <Calendar rate={rate} width={width} height={height - top - 8} />
      </At>
    </>
  );
}

/** Draws a cross for each error that a service has reported. */
export function Errors({ evidence: { counts }, services, width, height }: SheetProps<"counts">) {
  const step = (height - 16) / services.length;
  const pitch = Math.min(0.9 * step, (width - 200) / Math.max(1, ...counts));
  return (
    <>
      <Paper width={width} height={height} />
      {counts.every((count) => count === 0) && (
        <At x={0.72 * width} y={0.42 * height}>
          <Mark kind="check" size={0.4 * height} />
          <Text y={0.32 * height} text="Nothing reported" hue="good" size={17} />
        </At>
      )}
      {services.map(({ id, emblem }, i) => (
        <At key={id} y={10 + step * (i + 0.5)}>
          <Emblem name={emblem} x={18} size={20} />
          <Text x={33} anchor="start" text={id} />
          {Array.from({ length: counts[i]! }, (_, k) => (
            <Mark key={k} kind="cross" x={110 + (k + 0.5) * pitch} size={0.82 * step} />
          ))}
          <Text
            x={116 + counts[i]! * pitch}
            anchor="start"
            text={`${counts[i]} ${counts[i] === 1 ? "error" : "errors"}`}
          />
        </At>
      ))}
    </>
  );
}

/** Draws the latest log lines, each beside the service that wrote it. */
export function Logs({ evidence: { lines }, width, height }: SheetProps<"logs">) {
  const size = width > 450 ? 20 : 13;
  const top = 2 * size;
  const step = Math.min(3.6 * size, (height - top - 6) / (lines.length || 1));
  const face = 0.7 * step;
  return (
    <>
      <Paper width={width} height={height} />
      {lines.length === 0 ? (
        <At x={width / 2} y={0.42 * height}>
          <Emblem name="magnifying-glass-tilted-left" size={0.4 * height} />
          <Text y={0.34 * height} text="No errors in the log" hue="gray" size={17} />
        </At>
      ) : (
        <Text x={10} y={1.1 * size} anchor="start" text="The log" size={size} hue="indigo" />
      )}
      {lines.map(({ id, ink, service, text }, i) => (
        <At key={i} y={(top + height - 6) / 2 + step * (i - (lines.length - 1) / 2)}>
          <rect
            x={6}
            y={2 - step / 2}
            width={width - 12}
            height={step - 4}
            rx={8}
            style={{ fill: tint("bad", 0.12) }}
          />
          <Head id={service} look={lookOf(service)} mood="worried" x={14 + face / 2} size={face} />
          <Text x={28 + face} anchor="start" text={`${service}: ${text}`} size={size} />
          <Chip x={width - 14} anchor="end" text={id} hue={hueOf(ink)} size={13} />
        </At>
      ))}
    </>
  );
}
