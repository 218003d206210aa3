/** Charts of one request's attempts, the queue and the traffic, and a herd of retries. */
import type { Store } from "../../../../protocols/circuit-breaker/store.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  hueOf,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type PictureProps,
} from "../../kit/index.ts";

type Props = PictureProps<Store>;

export const SECOND = 1e6;

/** Returns the color of a first attempt or a retry. */
export const hueFor = (isRetry: boolean): Hue => hueOf(isRetry ? "retry" : "request");

/** Draws each attempt as a bar that fills until its timeout, with the backoff in between. */
export function Attempts({ facts: { tries, config, clients }, width, height, time }: Props) {
  const { isForChild, isChallenge } = useEnvironment();
  const { timeout } = config;
  const scale = (width - 24) / (11.5 * SECOND);
  const xOf = (t: number): number => 12 + scale * (t - (tries[0]?.sent ?? 0));
  const size = width > 500 ? 17 : 13;
  const y = 0.38 * height;
  return (
    <>
      <path d={`M8 ${y} H${width - 8}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {(tries.length < 3 || isChallenge) && (
        <Text
          x={width - 12}
          y={y - size}
          anchor="end"
          text={isChallenge ? "c1’s tries" : `c1’s ${isForChild ? "tries" : "attempts"} over time`}
          hue="gray"
          size={size}
        />
      )}
      {tries.slice(0, 4).map(({ sent, answered }, i) => {
        const waited = Math.max(0, (answered ?? time) - sent);
        const isLate = waited >= timeout;
        const [text, hue]: [string, Hue] = isLate
          ? answered
            ? ["wasted", "bad"]
            : ["timeout", "warning"]
          : answered
            ? ["OK", "good"]
            : ["waiting", "gray"];
        const bar = { y: -size, height: 2 * size, rx: 7 };
        // The latest backoff grows until the retry leaves.
        const until = tries[i + 1]?.sent ?? (clients[0]!.waiting > 0 ? time : sent);
        const backoff = i < 3 ? until - sent - timeout : 0;
        const middle = (scale * timeout) / 2;
        return (
          <At key={i} x={xOf(sent)} y={y}>
            <Explained
              as="Attempt: its bar fills until a response arrives or it times out"
              forChild="Bar: how long the teacher waits"
            >
              <rect
                {...bar}
                width={scale * timeout}
                strokeWidth={2}
                style={{ fill: tint("gray"), stroke: EDGE }}
              />
              <rect
                {...bar}
                width={scale * Math.min(timeout, waited)}
                style={{ fill: color(hueFor(i > 0)) }}
              />
            </Explained>
            <Text x={middle} y={-2 * size} text={`Try ${i + 1}`} size={size} />
            {(isLate || answered) && (
              <Mark x={middle} kind={isLate ? "cross" : "check"} size={1.4 * size} />
            )}
            <Chip x={middle} y={2.1 * size} text={text} hue={hue} size={size} />
            {backoff > 0 && (
              <At x={scale * timeout}>
                <path
                  d={`M${scale * backoff} ${3.3 * size} v5 H0 v-5`}
                  strokeWidth={2}
                  style={{ fill: "none", stroke: EDGE }}
                />
                <Text
                  x={(scale * backoff) / 2}
                  y={3.3 * size + 15}
                  text={isForChild ? "wait" : `wait ${Number((backoff / SECOND).toFixed(1))} s`}
                  size={13}
                />
              </At>
            )}
          </At>
        );
      })}
    </>
  );
}

/** Charts the queue over time, next to the attempts per second and the server's capacity. */
export function Load({ facts, width, height, time }: Props) {
  const { since, past, queued, rates, config, focus } = facts;
  const { isForChild } = useEnvironment();
  const [left, right, top, base] = [
    isForChild ? 12 : 38,
    focus === "queue" ? width - 24 : 0.54 * width,
    26,
    height - 22,
  ];
  /** The seconds since the left edge of the chart. */
  const now = time / SECOND - since;
  const span = Math.max(focus === "queue" ? 10 : 24, now);
  /** The queue length at the top of the chart. */
  const peak = Math.max(focus === "queue" ? 40 : 80, queued, ...past.map((second) => second.peak));
  const xOf = (t: number): number => left + ((right - left) * t) / span;
  const yOf = (length: number): number => base - ((base - top) * length) / peak;
  const line = [
    ...past.map(({ length }, t) => `${xOf(t)} ${yOf(length)}`),
    `${xOf(now)} ${yOf(queued)}`,
  ];
  const slow = past.flatMap(({ isSlow }, t) => (isSlow ? t : []));
  const firstSlowdown = slow.filter((t, i) => t === slow[0]! + i);
  // On a phone, a label at the end of the axis would touch the goodput bar.
  const last = width > 500 ? span : 0.9 * span;
  const step = focus === "queue" ? 4 : 8;
  const ticks = [1, 2, 3, 4]
    .map((i) => step * i - (since % step))
    .filter((t) => t > 2 && t <= last);
  const capacity = (config.workers * SECOND) / config.service;
  const start = 0.6 * width;
  const unit = (width - start - 10) / Math.max(3 * capacity, rates.first + rates.retries);
  const bar = (from: number, rate: number, y: number, hue: Hue) => (
    <rect
      x={start + unit * from}
      y={y * height}
      width={unit * rate}
      height={0.15 * height}
      style={{ fill: color(hue) }}
    />
  );
  const size = width > 500 ? 15 : 13;
  const hue = queued > (capacity * config.timeout) / SECOND ? "bad" : "blue";
  return (
    <>
      <Text x={12} y={14} text="s1’s queue over time" anchor="start" size={size} />
      {slow.length > 0 && (
        <>
          <path
            d={slow
              .map((t) => `M${xOf(t)} ${top} H${xOf(Math.min(now, t + 1))} V${base} H${xOf(t)} Z`)
              .join(" ")}
            style={{ fill: SCENERY.dawn }}
          />
          <Text
            x={Math.max(left + 18, xOf(slow[0]! + firstSlowdown.length / 2))}
            y={top + 9}
            text="slow"
            size={13}
          />
        </>
      )}
      <path
        d={`M${left} ${base} L${line.join(" L")} V${base} Z`}
        strokeWidth={2.5}
        style={{ fill: tint(hue, 0.4), stroke: color(hue) }}
      />
      <path
        d={`M${left} ${top} V${base} H${right}`}
        strokeWidth={2}
        style={{ fill: "none", stroke: EDGE }}
      />
      {!isForChild && (
        <>
          <Text x={left - 5} y={top + 6} anchor="end" text={String(peak)} size={13} hue="gray" />
          <Text x={left - 5} y={base - 3} anchor="end" text="0" size={13} hue="gray" />
        </>
      )}
      {!isForChild &&
        ticks.map((t) => (
          <Text key={t} x={xOf(t)} y={base + 12} text={`${since + t} s`} size={13} hue="gray" />
        ))}
      {focus !== "queue" && (
        <>
          <Text
            x={start}
            y={14}
            anchor="start"
            size={size}
            text={
              isForChild
                ? "Notes"
                : `${rates.first} new + ${rates.retries} ${rates.retries === 1 ? "retry" : "retries"}${width > 500 ? " per second" : "/s"}`
            }
          />
          <g opacity={0.2}>{bar(0, capacity * facts.speed, 0.22, "gray")}</g>
          {bar(0, rates.first, 0.22, hueFor(false))}
          {bar(rates.first, rates.retries, 0.22, hueFor(true))}
          <path
            d={`M${start + unit * capacity * facts.speed} ${0.19 * height} v${0.22 * height}`}
            strokeWidth={3}
            style={{ stroke: EDGE }}
          />
          <Text
            x={start + Math.max(isForChild ? 40 : 36, unit * capacity * facts.speed)}
            y={0.48 * height}
            size={13}
            text={isForChild ? "all he can do" : `capacity: ${Math.round(capacity * facts.speed)}`}
          />
        </>
      )}
      {focus === undefined && (
        <>
          <g opacity={0.2}>{bar(0, capacity * facts.speed, 0.77, "gray")}</g>
          <Text
            x={start}
            y={0.68 * height}
            anchor="start"
            size={size}
            hue={rates.served === 0 ? "bad" : 2 * rates.served < rates.first ? "warning" : "good"}
            text={
              isForChild
                ? "Pancakes eaten"
                : width > 500
                  ? `Goodput: ${rates.served} per second`
                  : `Goodput: ${rates.served}/s`
            }
          />
          {bar(0, rates.served, 0.77, "good")}
        </>
      )}
    </>
  );
}

const SLOTS = [1, 2, 3, 4];

/** Stacks up the shoppers whose retries arrive in each 0.2 s, which is how long a worker takes. */
export function Herd({ facts: { herd, config, queued }, width, height }: Props) {
  const { isForChild } = useEnvironment();
  const base = height - 24;
  const pitch = (base - 8) / 5;
  const size = Math.min(1.3 * pitch, width / 15);
  const line = base - (config.workers / 2) * pitch;
  const isSpread = new Set(herd?.slots).size > config.workers && queued === 0;
  return (
    <>
      {isSpread && (
        <At x={0.72 * width} y={base - 3.9 * pitch}>
          <Emblem name="game-die" x={size} size={1.3 * size} />
          <Chip anchor="end" text="no queue" hue="good" look="solid" size={width > 500 ? 19 : 13} />
        </At>
      )}
      <rect x={8} y={line} width={width - 16} height={base - line} style={{ fill: tint("good") }} />
      <path d={`M8 ${base} H${width - 8}`} strokeWidth={2} style={{ stroke: EDGE }} />
      <path
        d={`M8 ${line} H${width - 8}`}
        strokeWidth={2}
        strokeDasharray="5 6"
        style={{ stroke: FAINT }}
      />
      <Text
        x={10}
        y={line - 11}
        anchor="start"
        text={`Room for ${config.workers} at a time`}
        hue="good"
        size={width > 500 ? 15 : 13}
      />
      {!herd?.slots.length && (
        <Text x={width / 2} y={(line + base) / 2} text="None have arrived yet." size={15} />
      )}
      {SLOTS.map((slot) => {
        const count = herd?.slots.filter((one) => Math.ceil(one / 2) === slot).length ?? 0;
        return (
          <At key={slot} x={(width * (slot - 0.5)) / SLOTS.length} y={base}>
            {Array.from({ length: Math.min(9, count) }, (_, i) => (
              <Head
                key={i}
                x={count > 1 ? 1.3 * pitch * ((i % 2) - 0.5) : 0}
                y={-pitch * (Math.floor(i / 2) + 0.45)}
                size={0.92 * pitch}
                look={3 * slot + i}
                mood={i < config.workers ? "happy" : "sad"}
              />
            ))}
            {count > config.workers && (
              <Chip
                x={(slot > 3 ? -1 : 1) * (1.3 * pitch + 6)}
                y={-3.9 * pitch}
                anchor={slot > 3 ? "end" : "start"}
                text={`${count - config.workers} ${width > 500 ? "have to " : ""}wait`}
                hue="warning"
                look="solid"
                size={width > 500 ? 19 : 13}
              />
            )}
            {!isForChild && (
              <Text y={13} text={`${(slot - 1) / 5}–${slot / 5} s`} size={13} hue="gray" />
            )}
          </At>
        );
      })}
    </>
  );
}
