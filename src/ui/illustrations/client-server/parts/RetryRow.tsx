/** One app's retries during an outage, on a timeline. */
import { Arrow, At, Chip, Mark, Person, Text, tint } from "../../kit/index.ts";
import { FIRST_WAIT, REOPENS, SHOWTIME, type Attempts } from "./backoff.ts";
import { Note, Ticket } from "./props.tsx";
import { Screen } from "./Screen.tsx";

/** The most retries that the learner's app sends. */
export const LIMIT = 3;
/** The length of the timeline, in seconds. */
const SPAN = 59;

/** Returns a function that converts a time in seconds to an x coordinate, in a picture of the given width. */
export function scaleOf(width: number): (second: number) => number {
  return (second) => 12 + ((width - 24) * (second + 2)) / (SPAN + 2);
}

function verdictOf({ sends, outcome }: Attempts): string {
  if (outcome === "gave up") return "Out of retries, and it’s still down!";
  return outcome === "served"
    ? `A ticket after ${sends.length - 1} retries`
    : "Too late! The movie started.";
}

interface RowProps {
  readonly title: string;
  readonly attempts: Attempts;
  readonly xOf: (second: number) => number;
  readonly height: number;
  readonly size: number;
}

/** Draws one app's requests on a timeline, below the origin. */
export function RetryRow({ title, attempts, xOf, height, size }: RowProps) {
  const { sends, outcome } = attempts;
  const isServed = outcome === "served";
  const isFrugal = sends.length - 1 <= LIMIT;
  const [top, line, bottom] = [0.4 * height, 0.73 * height, 0.94 * height];
  const note = 0.85 * (xOf(FIRST_WAIT) - xOf(0));
  const zones = [
    { from: -2, to: REOPENS, name: "Box office down", fill: tint("bad", 0.14) },
    { from: REOPENS, to: SHOWTIME, name: "Open", fill: tint("good", 0.2) },
    { from: SHOWTIME, to: SPAN, name: "Jaws is on", fill: "none" },
  ];
  return (
    <>
      <Person
        id="c1"
        x={14 + 0.15 * height}
        y={0.21 * height}
        size={0.3 * height}
        mood={!isServed ? "sad" : isFrugal ? "happy" : "worried"}
      />
      <Text x={22 + 0.3 * height} y={0.11 * height} anchor="start" text={title} size={size} />
      <g aria-live="polite">
        <Chip
          x={22 + 0.3 * height}
          y={0.27 * height}
          anchor="start"
          text={verdictOf(attempts)}
          size={size}
          hue={!isServed ? "bad" : isFrugal ? "good" : "warning"}
          look={isServed && isFrugal ? "solid" : "soft"}
        />
      </g>
      <At x={xOf(SHOWTIME)} y={top}>
        <Screen width={xOf(SPAN) - xOf(SHOWTIME)} height={bottom - top} />
      </At>
      {zones.map(({ from, to, name, fill }) => (
        <g key={name}>
          <rect
            x={xOf(from)}
            y={top}
            width={xOf(to) - xOf(from)}
            height={bottom - top}
            style={{ fill }}
          />
          <Text x={xOf((from + to) / 2)} y={top + 0.8 * size} text={name} size={size - 1} />
        </g>
      ))}
      {sends.map((at, i) => {
        const previous = sends[i - 1];
        return (
          <g key={i}>
            <Note x={xOf(at)} y={line} size={note} isRetry={i > 0} />
            {at < REOPENS ? (
              <Mark kind="cross" x={xOf(at)} y={line + 0.3 * note} size={0.3 * note + 5} />
            ) : (
              <Ticket x={xOf(at)} y={line + 0.5 * note + 9} size={0.7 * note + 10} />
            )}
            {previous !== undefined && (
              <>
                <Arrow
                  from={[xOf(previous), line - 0.4 * note]}
                  to={[xOf(at), line - 0.4 * note]}
                  bend={0.06 * height}
                  width={1.8}
                />
                {(i === 1 || at - previous > FIRST_WAIT) && (
                  <Text
                    x={xOf((previous + at) / 2)}
                    y={bottom - 0.8 * size}
                    text={`${at - previous} s`}
                    size={size - 1}
                  />
                )}
              </>
            )}
          </g>
        );
      })}
    </>
  );
}
