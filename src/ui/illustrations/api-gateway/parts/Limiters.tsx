/** The three rate limiters, as the gateway sees them. The origin is the panel's top left corner. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import {
  At,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  hueOf,
  Panel,
  SCENERY,
  SURFACE,
  Text,
  Timer,
  tint,
  useEnvironment,
  type PictureProps,
} from "../../kit/index.ts";
import { busiestIn, countsShown, OWNERS } from "./counts.ts";
import { Pail } from "./Pail.tsx";
import { Spent } from "./Spent.tsx";
import { Trickle } from "./Trickle.tsx";

/** In the final challenge, Films can handle a burst of this many requests. */
const SAFE_BURST = 100;

type Props = PictureProps<Theater>;

const SECOND = 1e6;
/** The most tokens that are drawn one by one. */
const FEW = 3;

/** Draws each key's bucket, which refills as time passes. If only one key is in use, its spending replaces the other bucket. */
export function Buckets({
  facts: { gates, limit, at, bursts, visits, isLab },
  width,
  height,
  time,
}: Props) {
  const isWide = width > 500;
  const users = new Set(bursts.map(({ client }) => client));
  if (users.size === 0 && "alice" in visits && !isLab) users.add("alice");
  const { you, isForChild, isChallenge } = useEnvironment();
  const hasOneUser = users.size === 1 && gates.length === 1 && you === null;
  const Spending = limit > FEW && !isChallenge ? Trickle : Spent;
  return countsShown(gates, bursts).map(({ gate, client: owner, name }, i) => {
    const column = hasOneUser ? 0 : i;
    if (hasOneUser && !users.has(owner))
      return (
        <At key={name} x={0.51 * width}>
          <Spending count={gate.forwarded} limit={limit} width={0.46 * width} height={height} />
        </At>
      );
    const stored = gate.left[owner];
    const level = Math.min(limit, (stored ?? 0) + (limit * Math.max(0, time - at)) / (60 * SECOND));
    const tokens = stored === undefined ? 0 : Math.floor(level);
    const surface = 41 - (67 * tokens) / limit;
    const size = isWide ? 18 : 13;
    return (
      <At
        key={name}
        x={width * (isWide ? 0.5 * column + 0.13 : 0.48 * column + 0.125)}
        y={height / 2 + 4}
      >
        <At scale={height / 125}>
          <Pail />
          {limit > FEW ? (
            <path
              d={`M-34 41 H34 L${38 - surface / 11} ${surface} H${surface / 11 - 38} Z`}
              style={{ fill: SCENERY.sun }}
            />
          ) : (
            Array.from({ length: tokens }, (_, n) => (
              <Explained
                key={n}
                as="Token: pays for one request"
                forChild="Coin: pays for one question"
              >
                <Emblem name="coin" size={36} x={[-17, 17, 0][n]!} y={n < 2 ? 23 : -6} />
              </Explained>
            ))
          )}
        </At>
        <At x={0.46 * height}>
          <Text
            y={(gates.length > 1 && !isWide ? -0.33 : -0.26) * height}
            text={gates.length > 1 ? `${owner} at${isWide ? " " : "\n"}${gate.id}` : owner}
            anchor="start"
            size={size}
          />
          <Chip
            anchor="start"
            y={-0.03 * height}
            text={
              stored === undefined ? "forgotten" : `${tokens} of ${limit}${isWide ? " tokens" : ""}`
            }
            hue={tokens > 0 ? "good" : "warning"}
            size={size}
          />
          {stored !== undefined && tokens < limit && (
            <At y={0.24 * height}>
              <Explained
                as="Refill: the time until the next token"
                forChild="Timer: when the next coin comes"
              >
                <Timer x={isWide ? 11 : 9} size={isWide ? 22 : 18} left={1 - (level % 1)} />
              </Explained>
              <Text
                x={isWide ? 27 : 21}
                anchor="start"
                size={13}
                text={
                  isForChild
                    ? "next coin"
                    : `+1 every${isWide ? " " : "\n"}${Number((60 / limit).toPrecision(2))} s`
                }
              />
            </At>
          )}
        </At>
      </At>
    );
  });
}

/** Draws how much of its limit each key has used in the current fixed or sliding window. */
export function Meters({ facts: { gates, limit, limiter }, width, height }: Props) {
  const size = width > 500 ? 17 : 13;
  const [left, length] = [4.5 * size, width - 12 * size];
  const bar = { x: left, y: -0.8 * size, height: 1.6 * size, rx: 5 };
  return (
    <>
      <Text
        x={width / 2}
        y={0.17 * height}
        text={limiter === "window" ? "Let in this minute" : "Let in over the last minute"}
        size={size}
      />
      {OWNERS.map((owner, i) => {
        const stored = gates[0]!.left[owner];
        const used = limit - (stored ?? limit);
        return (
          <At key={owner} y={(0.46 + 0.31 * i) * height}>
            <Text x={left - 8} anchor="end" text={owner} size={size} />
            <rect {...bar} width={length} style={{ fill: SCENERY.stone }} />
            <rect {...bar} width={(length * used) / limit} style={{ fill: color(hueOf(owner)) }} />
            <Chip
              x={left + length + 8}
              anchor="start"
              text={stored === undefined ? "forgotten" : `${used} of ${limit}`}
              hue={stored ? "good" : "warning"}
              size={size}
            />
          </At>
        );
      })}
    </>
  );
}

/** Draws the admitted requests on a time axis, inside the fixed or sliding window that counts them. */
export function Windows({ facts, width, height, time, deciding }: Props) {
  const { gates, bursts, limit, limiter } = facts;
  const { isForChild, isChallenge } = useEnvironment();
  const now = time / SECOND;
  const isFixed = limiter === "window";
  const isZoomed = isFixed && limit > FEW && now > 58.5 && now < 62.5;
  // A long log keeps one scale for the whole minute in which it slides past a flood.
  const isSliding = !isFixed && limit > FEW && now > 58.5;
  const [from, to] = isZoomed
    ? [58.5, 62.5]
    : [0, now < 4 ? 4 : now < 78 && !isSliding ? 80 : Math.max(125, now)];
  const [left, right] = [gates.length > 1 ? 80 : 52, width - (width > 500 ? 96 : 78)];
  const xOf = (t: number) =>
    left + (right - left) * Math.max(0, Math.min(1, (t - from) / (to - from)));
  const start = isFixed ? 60 * Math.floor(now / 60) : now - 60;
  const end = isFixed ? start + 60 : now;
  const busiest = busiestIn(bursts);
  const rows = countsShown(gates, bursts);
  const [top, axis] = [24, height - 22];
  const ticks = isZoomed
    ? [59, 60, 61, 62]
    : to > 80
      ? [0, 60, 120]
      : [0, 1, 2, 3, 4].map((i) => (i * to) / 4);
  const isEdgeInTheWay = !isFixed && start > 0 && (isSliding || (width <= 500 && to === 80));
  const flood = bursts.filter(({ client }) => client === busiest);
  const total = flood.reduce((sum, { count }) => sum + count, 0);
  const isOver = total > limit && deciding === null && (isZoomed || to === 4);
  const isHarmless = isChallenge && total <= SAFE_BURST;
  const floodEnd = xOf(Math.max(0, ...flood.map(({ last }) => last)) / SECOND);
  const isDetailed = width > 500 && !isForChild;
  const windowAt = (t: number): string =>
    `${isDetailed && isZoomed ? `${t === 0 ? "End" : "Start"} of window` : "Window"} ${t / 60 + 1}`;
  const logTitle = isForChild ? "Questions" : start < 0 ? "Log so far" : "Last 60 s";
  const title = isFixed ? windowAt(start) : logTitle;
  return (
    <>
      <rect
        x={xOf(start)}
        y={top}
        width={Math.max(2, xOf(end) - xOf(start))}
        height={axis - top}
        rx={6}
        strokeWidth={3}
        style={{ fill: tint("blue", 0.12), stroke: color("blue") }}
      />
      <Text x={Math.max(left + 30, (xOf(start) + xOf(end)) / 2)} y={13} text={title} hue="blue" />
      {isZoomed && start === 0 && (
        <Text
          x={xOf(60) + 8}
          y={(top + axis) / 2}
          anchor="start"
          text={isForChild ? "← new page here" : "← counts reset here"}
          hue="blue"
          size={width > 500 ? 17 : 13}
        />
      )}
      {isFixed && start === 60 && (
        <>
          <Panel
            x={left}
            y={top}
            width={xOf(60) - left - 3}
            height={axis - top}
            hue="gray"
            isDashed
          />
          <Text x={(left + xOf(60)) / 2} y={13} text={windowAt(0)} hue="gray" />
        </>
      )}
      <path d={`M${left} ${axis} H${right}`} strokeWidth={2} style={{ stroke: FAINT }} />
      {!isForChild &&
        ticks.map((t) => (
          <Text key={t} x={xOf(t)} y={axis + 12} text={`${t} s`} size={13} hue="gray" />
        ))}
      <Explained as="Now: the current time">
        <path
          d={`M${xOf(now)} ${axis} m-5 0 l5 -6 l5 6 Z`}
          strokeWidth={2}
          style={{ stroke: EDGE, fill: EDGE }}
        />
      </Explained>
      {/* Alice's requests to the first gateway take up the top row, so her total goes in the bottom one. */}
      {isOver && busiest === "alice" && (
        <Chip
          x={right - 10}
          y={top + 0.75 * (axis - top)}
          anchor="end"
          text={
            width > 500
              ? `alice got ${total} in, with a limit of ${limit}`
              : `${total} in, limit ${limit}`
          }
          hue="bad"
          look="solid"
          size={width > 500 ? 17 : 13}
        />
      )}
      {isOver && busiest === "bot" && (width > 500 || floodEnd < right - 70) && (
        <Chip
          x={right - 10}
          y={(top + axis) / 2}
          anchor="end"
          text={width > 500 ? `bot got ${total} in,\nwith a limit of ${limit}` : `Total:\n${total}`}
          hue={isHarmless ? "gray" : "bad"}
          look={isHarmless ? "soft" : "solid"}
          size={width > 500 ? 17 : 13}
        />
      )}
      {rows.map(({ gate, client, name }, row) => {
        const isHidden = deciding !== null && deciding !== gate.id;
        const used = limit - (gate.left[client] ?? limit);
        const own = bursts.filter(
          (one) =>
            !isHidden &&
            one.gateway === gate.id &&
            one.client === client &&
            one.last > from * SECOND,
        );
        return (
          <At key={name} y={top + ((axis - top) * (row + 0.5)) / 2}>
            <Text
              x={9}
              text={name === client || !isDetailed ? name : `${client} at\n${name}`}
              anchor="start"
              size={13}
            />
            {own.map(({ first, last, count }, i) => {
              const a = xOf(first / SECOND);
              const b = Math.max(
                xOf(last / SECOND),
                limit > FEW && count > 9 && own.length === 1 ? a + 12 : a,
              );
              // A label goes on the right if the previous bar or the window's edge is in its way.
              const isAtEdge = isEdgeInTheWay && a >= xOf(start) && a - xOf(start) < 36;
              const isCrowded =
                isAtEdge || (i > 0 && a - xOf(own[i - 1]!.last / SECOND) < (isZoomed ? 36 : 30));
              const hue = last / SECOND < start && !isFixed ? "gray" : hueOf(client);
              const text =
                limit > FEW || count > 1 ? String(count) : `${Math.floor(first / SECOND)} s`;
              return (
                <g key={first}>
                  <Explained
                    as="Bar: requests that were let in at that time"
                    forChild="Bar: questions that got in"
                  >
                    <rect
                      x={a}
                      y={-12}
                      width={Math.max(4, b - a - 1)}
                      height={24}
                      rx={2}
                      style={{ fill: color(hue) }}
                    />
                  </Explained>
                  {b - a > 24 ? (
                    <Text x={(a + b) / 2} text={text} fill={SURFACE} size={13} />
                  ) : (
                    <Text
                      x={isCrowded ? b + 7 : a - 3}
                      anchor={isCrowded ? "start" : "end"}
                      text={text}
                      size={13}
                    />
                  )}
                </g>
              );
            })}
            {(deciding === null || isHidden) && (
              <Chip
                x={width - 8}
                anchor="end"
                text={isHidden ? "?" : `${used}/${limit}`}
                hue={used >= limit && !deciding ? "warning" : "gray"}
                size={width > 500 ? 16 : 13}
              />
            )}
          </At>
        );
      })}
    </>
  );
}
