/** The bank's line on payday, how long it keeps Carol waiting, and what the bank spends its time on. */
import type { Payday } from "../../../../lessons/exactly-once/illustrations.ts";
import {
  Arrow,
  At,
  color,
  EDGE,
  Envelope,
  Explained,
  Head,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";

interface PartProps {
  readonly facts: Payday;
  readonly width: number;
  readonly font: number;
}

/** The longest wait that final-challenge.md allows Carol, in µs. */
const LIMIT = 1_500_000;

/** Draws a line that winds up to the bank's door, at the top right. It gets more rows when it's full. */
export function Queue({
  facts: { line },
  width,
  height,
  font,
}: PartProps & { readonly height: number }) {
  const top = 1.7 * font;
  const rows = Math.max(3, Math.ceil(Math.sqrt(line.length + 1) - 1));
  const columns = rows + 2;
  const [across, down] = [(width - 8) / columns, (height - top) / rows];
  const size = Math.min(across, down);
  const places = Array.from({ length: rows * columns }, (_, i) => {
    const [row, column] = [Math.floor(i / columns), i % columns];
    return {
      x: across * (0.5 + (row % 2 === 0 ? columns - 1 - column : column)),
      y: top + down * (row + 0.5),
    };
  });
  const door = top + down / 2;
  return (
    <>
      <Text
        x={width / 2}
        y={0.8 * font}
        text={line.length === 0 ? "The line is empty" : `${line.length} in line`}
        size={font}
        weight={800}
      />
      <path
        d={`M${places.map(({ x, y }) => `${x} ${y}`).join(" L")}`}
        strokeWidth={0.8 * size}
        strokeLinecap="round"
        strokeLinejoin="round"
        style={{ fill: "none", stroke: tint("blue", 0.18) }}
      />
      <Arrow from={[width - across, door]} to={[width + 14, door]} hue="blue" width={3} />
      {line.map(({ client, message, isRetry }, i) => (
        <At key={message} {...places[i]}>
          {isRetry ? (
            <Explained as="Orange envelope: a retry" forChild="Orange envelope: an extra note">
              <Envelope size={0.8 * size} hue="orange" />
            </Explained>
          ) : (
            <Explained as="Face: that client’s first request" forChild="Face: a first note">
              <circle
                r={0.52 * size}
                strokeWidth={2.5}
                style={{ fill: SURFACE, stroke: color("blue") }}
              />
              <Head id={client} size={0.8 * size} mood={i > 2 ? "worried" : "neutral"} />
            </Explained>
          )}
        </At>
      ))}
    </>
  );
}

/** Draws Carol's wait as a bar that is full at her limit. */
export function WaitBar({ facts, width, font, time }: PartProps & { readonly time: number }) {
  const wait = facts.waits["carol"];
  const span = wait ? Math.max(0, (wait.until ?? time) - wait.from) : 0;
  const hue = span >= LIMIT ? "bad" : wait?.until ? "good" : "blue";
  const bar = { y: 1.6 * font, height: 1.1 * font, rx: 5 };
  return (
    <>
      <Text y={0.7 * font} anchor="start" text="Carol’s wait" size={font} />
      <Text
        x={width}
        y={0.7 * font}
        anchor="end"
        text={`${(span / 1e6).toFixed(1)} / ${LIMIT / 1e6} s`}
        hue={hue}
        size={font}
        weight={800}
      />
      <rect {...bar} width={width * Math.min(1, span / LIMIT)} style={{ fill: color(hue) }} />
      <rect {...bar} width={width} strokeWidth={1.5} style={{ fill: "none", stroke: EDGE }} />
    </>
  );
}

/** Draws a block for each request that the bank has answered. */
export function Work({ facts: { served, bank }, width, font }: PartProps) {
  const wasted = served.filter(({ isRetry }) => isRetry).length;
  const pitch = width / Math.max(12, served.length);
  return (
    <>
      <Text y={0.7 * font} anchor="start" text="The bank’s work" size={font} />
      <rect
        y={1.6 * font}
        width={width}
        height={1.6 * font}
        rx={3}
        style={{ fill: tint("gray") }}
      />
      {served.map(({ message, isRetry }, i) => (
        <rect
          key={message}
          x={pitch * i}
          y={1.6 * font}
          width={0.85 * pitch}
          height={1.6 * font}
          rx={3}
          style={{ fill: color(isRetry ? "orange" : "blue") }}
        />
      ))}
      <Text
        y={4.2 * font}
        anchor="start"
        text={`${served.length - wasted} paid`}
        hue="blue"
        size={font}
      />
      <Text
        x={width}
        y={4.2 * font}
        anchor="end"
        text={`${wasted} ${bank.ids ? "wasted" : "paid again"}`}
        hue="orange"
        size={font}
      />
    </>
  );
}
