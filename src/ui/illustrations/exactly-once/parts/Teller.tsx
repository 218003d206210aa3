/** The inside of a bank that has two copies of one request: a teller for each copy, and the book that they share. */
import type { Attempt } from "../../../../protocols/exactly-once/attempts.ts";
import {
  Arrow,
  At,
  Bubble,
  color,
  Emblem,
  Explained,
  Head,
  Person,
  SCENERY,
  Scenery,
  Text,
} from "../../kit/index.ts";

interface Room {
  readonly width: number;
  readonly height: number;
  readonly font: number;
}

interface TellerProps extends Room {
  readonly attempt: Attempt;
  readonly payee: string | undefined;
  readonly isRetry: boolean;
}

/** Draws a teller from the middle of the left edge. The first one moves the coins, and the second checks the book. */
export function Teller({ attempt, payee, isRetry, width, height, font }: TellerProps) {
  const isBusy = attempt.request.fate === "arrived" && !attempt.result;
  const [size, desk] = [0.88 * height, 0.42 * height];
  const [from, to] = [0.42 * width, 0.91 * width];
  const middle = (from + to) / 2;
  return (
    <>
      <Explained as="Teller: handles one copy of a request">
        <Person
          look={isRetry ? 7 : 5}
          x={0.48 * size}
          y={desk - 0.46 * size}
          size={size}
          mood={isBusy && isRetry ? "worried" : "neutral"}
        />
      </Explained>
      <Scenery
        y={desk}
        width={isRetry ? size : width}
        height={0.13 * height}
        rx={3}
        fill={SCENERY.wood}
      />
      {isBusy && !isRetry && payee && (
        <>
          <Text x={middle} y={-0.38 * height} text={`Paying #${attempt.id}…`} size={font} />
          <Head id={attempt.client} x={from} y={0.16 * height} size={0.15 * width} mood="neutral" />
          <Head id={payee} x={to} y={0.16 * height} size={0.15 * width} mood="happy" />
          <Arrow
            from={[from + 0.09 * width, 0.28 * height]}
            to={[to - 0.09 * width, 0.28 * height]}
            hue="orange"
            width={3}
            isDashed
          />
          <Emblem name="coin" x={middle} size={0.42 * height} />
        </>
      )}
      {isBusy && isRetry && (
        <>
          <Bubble
            x={size}
            y={-0.18 * height}
            side="right"
            text={`Is #${attempt.id} new?`}
            hue="indigo"
            size={font}
          />
          <Arrow
            from={[size + 8, 0.14 * height]}
            to={[0.7 * width, 0.6 * height]}
            bend={0.16 * height}
            hue="indigo"
            width={3}
            isDashed
          />
        </>
      )}
    </>
  );
}

/** Draws the book of IDs, open and centered on the origin. A dashed outline marks the place of the missing entry. */
export function OpenBook({ entry, width, height, font }: Room & { readonly entry: string | null }) {
  const [half, top, bottom] = [width / 2 - 6, 8 - height / 2, height / 2 - 7];
  return (
    <>
      <rect
        x={-width / 2}
        y={top + 3}
        width={width}
        height={height - 11}
        rx={6}
        style={{ fill: color("indigo") }}
      />
      {[-half, half].map((edge) => (
        <path
          key={edge}
          d={`M0 ${top + 4} Q${edge / 3} ${top - 8} ${edge} ${top} V${bottom} Q${edge / 3} ${bottom - 8} 0 ${bottom + 2} Z`}
          strokeWidth={2}
          style={{ fill: SCENERY.paper, stroke: color("indigo") }}
        />
      ))}
      <Text x={-half / 2} text={"IDs\non disk"} hue="indigo" size={font} />
      <At x={half / 2}>
        {entry ? (
          <Text text={entry} size={font} />
        ) : (
          <>
            <rect
              x={-0.42 * half}
              y={-0.26 * height}
              width={0.84 * half}
              height={0.52 * height}
              rx={6}
              fill="none"
              strokeWidth={2}
              strokeDasharray="6 5"
              style={{ stroke: color("gray") }}
            />
            <Text text="empty" hue="gray" size={font} weight={500} />
          </>
        )}
      </At>
    </>
  );
}
