/** A log's entries as suitcases on a belt, and the seating chart that they fill. */
import type { Bag, Desk } from "../../../../protocols/multi-paxos/airport.ts";
import {
  At,
  color,
  EDGE,
  Explained,
  Head,
  Panel,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Traveler,
} from "../../kit/index.ts";
import { Ride } from "./Fair.tsx";
import { commandHue } from "./hues.ts";

interface Size {
  readonly width: number;
  readonly height: number;
}

/** Draws a centered entry, with the ballot in which it was accepted. It's dashed until its server knows that it's chosen. */
export function Suitcase({
  bag,
  width,
  height,
  hasBallots,
}: Size & { readonly bag: Bag; readonly hasBallots: boolean }) {
  const { isForChild } = useEnvironment();
  const hue = commandHue(bag.name);
  const fill = bag.isKnown ? SURFACE : "var(--ink)";
  const isTight = width <= (bag.ballot < 10 ? 52 : 62);
  const detail =
    height >= 32 && !isForChild && hasBallots && `${isTight ? "b" : "ballot "}${bag.ballot}`;
  const size = height > 56 && width > 80 ? 20 : height > 44 && width > 52 ? 17 : 13;
  return (
    <>
      {height >= 40 && !isForChild && (
        <path
          d={`M-10 ${-height / 2} v-3 q0 -3 3 -3 h14 q3 0 3 3 v3`}
          strokeWidth={3}
          style={{ fill: "none", stroke: shade(hue) }}
        />
      )}
      <Explained
        as={
          bag.isKnown
            ? "Solid bag: this server knows that the command is chosen"
            : "Dashed bag: accepted, but this server doesn’t know whether it’s chosen"
        }
        forChild={
          bag.isKnown
            ? "Solid name: this helper knows it’s settled"
            : "Dashed name: this helper isn’t sure yet"
        }
      >
        <rect
          x={-width / 2}
          y={-height / 2}
          width={width}
          height={height}
          rx={isForChild ? 3 : 8}
          strokeWidth={2}
          strokeDasharray={bag.isKnown ? undefined : "5 4"}
          style={{ fill: bag.isKnown ? shade(hue) : tint(hue), stroke: shade(hue) }}
        />
      </Explained>
      <Text y={detail ? -0.55 * size : 0} text={bag.name} size={size} fill={fill} />
      {detail && (
        <Explained as={isTight && !bag.isKnown && "Ballot: “b1” means accepted in ballot 1"}>
          <Text y={0.62 * size} text={detail} size={13} weight={500} fill={fill} />
        </Explained>
      )}
    </>
  );
}

/** Draws a bag without a name, which is as large as an envelope. */
export function CarryOn({ hue }: { readonly hue: Hue }) {
  return (
    <g strokeWidth={1.2} style={{ fill: tint(hue, 0.6), stroke: shade(hue) }}>
      <rect x={-11} y={-7.5} width={22} height={15} rx={3} />
      <path d="M-3.5 -7.5 v-2.5 h7 v2.5 M-6.5 -7.5 v15 M6.5 -7.5 v15" fill="none" />
    </g>
  );
}

/** Draws the outline of an entry whose message was lost on the way to this slot, if there is one. */
export function LostBag({
  losses,
  slot,
  width,
  height,
}: Size & { readonly losses: readonly Traveler[]; readonly slot: number }) {
  const isLost = losses.some(
    ({ label }) => label.startsWith("accept ") && label.endsWith(` in slot ${slot}`),
  );
  if (!isLost) return null;
  return (
    <>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={8}
        strokeWidth={2}
        strokeDasharray="2 5"
        style={{ fill: tint("bad", 0.06), stroke: color("bad") }}
      />
      <Text
        text={height >= 32 && width > 64 ? "message\nlost" : "lost"}
        hue="bad"
        size={13}
        weight={500}
      />
    </>
  );
}

/** Draws a belt from its left end. It's green under the slots that have been applied. */
export function Belt({ width, applied }: { readonly width: number; readonly applied: number }) {
  const rollers = Math.floor(width / 18);
  return (
    <>
      <rect
        width={width}
        height={9}
        rx={4.5}
        strokeWidth={1.5}
        style={{ fill: SCENERY.metal, stroke: EDGE }}
      />
      <rect width={Math.min(width, applied)} height={9} rx={4.5} style={{ fill: color("good") }} />
      {applied > 0 && (
        <Explained
          as="Applied: these slots have been run on this server’s seating chart"
          forChild="Green stripe: these lines are done"
        >
          <rect width={Math.min(44, applied)} height={9} rx={4.5} style={{ fill: color("good") }} />
        </Explained>
      )}
      {Array.from({ length: rollers }, (_, i) => (
        <circle
          key={i}
          cx={((i + 0.5) * width) / rollers}
          cy={4.5}
          r={2}
          style={{ fill: SURFACE }}
        />
      ))}
    </>
  );
}

/** Draws a seat that is 40 units high. */
export function Seat({ fill }: { readonly fill: string }) {
  return (
    <g strokeWidth={1.8} style={{ fill, stroke: EDGE }}>
      <rect x={-16} y={-20} width={32} height={36} rx={10} />
      <path d="M-21 2 h6 v9 h30 v-9 h6 v17 h-42 Z" />
    </g>
  );
}

/** Draws a seating chart with names, for the lab's passengers, who have no faces. It's placed like a `Cabin`. */
export function SeatList({ chart, width, height }: Size & Pick<Desk, "chart">) {
  const { measure, isForChild } = useEnvironment();
  const hasSeats = width > 100;
  const left = hasSeats ? 33 : 4;
  const fit = (text: string): string =>
    text.length < 6 || measure(text, 13) <= width - left - 2 ? text : fit(`${text.slice(0, -2)}…`);
  return (
    <>
      <Panel x={0} y={-height / 2} width={width} height={height} />
      {chart.map(({ seat, passenger }, i) => {
        const hue = passenger === null ? "gray" : commandHue(passenger);
        return (
          <At key={seat} y={(i - 0.5) * 0.44 * height}>
            {hasSeats && (
              <At x={17} scale={isForChild ? 0.45 : 0.52}>
                {isForChild ? (
                  <Ride isPony={i === 0} />
                ) : (
                  <Seat fill={passenger === null ? SURFACE : color(hue)} />
                )}
              </At>
            )}
            <Text
              x={left}
              anchor="start"
              text={fit(`${seat} ${passenger ?? "–"}`)}
              hue={hue}
              size={13}
            />
          </At>
        );
      })}
    </>
  );
}

/** Draws a server's seating chart as a slice of the cabin, from its left edge and its vertical center. */
export function Cabin({ chart, width, height }: Size & Pick<Desk, "chart">) {
  const { isForChild } = useEnvironment();
  const seat = Math.min(isForChild ? 32 : Infinity, height - 23, width / 2 - 14);
  return (
    <>
      <rect
        y={-height / 2}
        width={width}
        height={height}
        rx={isForChild ? 6 : height / 3.5}
        strokeWidth={2}
        style={{ fill: SURFACE, stroke: EDGE }}
      />
      {chart.map(({ seat: label, passenger }, i) => (
        <At key={label} x={width / 2 + (i - 0.5) * 0.46 * width} y={-7}>
          <At scale={seat / 40}>
            {isForChild ? <Ride isPony={i === 0} /> : <Seat fill={SCENERY.water} />}
            {passenger !== null && (
              <Head
                id={passenger === "Alice" ? "c1" : "c2"}
                mood="neutral"
                x={isForChild ? -8 : 0}
                y={isForChild ? -15 : -3}
                size={32}
              />
            )}
          </At>
          <Text y={seat / 2 + 8} text={label} size={13} />
        </At>
      ))}
    </>
  );
}
