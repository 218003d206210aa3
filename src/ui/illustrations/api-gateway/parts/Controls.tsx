/** The parts of the theater that the learner drags: the limit in a toy or a plan, and a request in a role-play. */
import type { Theater } from "../../../../protocols/api-gateway/theater.ts";
import { At, Chip, Clickable, color, EDGE, Envelope, Handle, hueOf } from "../../kit/index.ts";
import { SURFACE, Text, Token, useEnvironment, type Point } from "../../kit/index.ts";

/** The number of requests in each cell of the allowance. */
const CELL = 10;

/** Draws the requests that a key gets as a strip of cells, and fills those that the bot has used. */
export function Allowance({ facts: { limit, gates }, length }: { facts: Theater; length: number }) {
  const { dialFor, isForChild, isChallenge } = useEnvironment();
  const highest = dialFor("set limit")?.stops.at(-1);
  if (!highest) return null;
  const xOf = (count: number) => (length * count) / highest;
  const used = limit - (gates[0]!.left["bot"] ?? limit);
  const strip = { y: 25, height: 16 };
  const cuts = Array.from({ length: Math.floor(limit / CELL) }, (_, i) => xOf(CELL * (i + 1)));
  return (
    <>
      <Text
        y={12}
        anchor="start"
        text={
          isForChild
            ? `${limit} questions each`
            : isChallenge
              ? `Limit: ${limit}${length > 200 ? " at each gateway" : ""}`
              : `bot used ${used} of ${limit}`
        }
        size={length > 200 ? 15 : 13}
      />
      <rect {...strip} width={xOf(limit)} style={{ fill: SURFACE }} />
      <rect {...strip} width={xOf(used)} style={{ fill: color(hueOf("bot")) }} />
      <g style={{ fill: "none", stroke: EDGE }}>
        <path d={cuts.map((x) => `M${x} ${strip.y} v${strip.height}`).join(" ")} strokeWidth={1} />
        <rect {...strip} width={xOf(limit)} strokeWidth={2} />
      </g>
      <Handle setting="set limit" at={(count) => [xOf(count), strip.y + strip.height / 2]} />
    </>
  );
}

export const VERDICTS = ["Forward it", "Return 401", "Return 429"];
const MEANINGS = ["", "\nbad key", "\ntoo many"];

interface VerdictsProps {
  /** The request's sender, and its place at the gateway's door. */
  readonly sender: string;
  readonly door: Point;
  /** The place for each of the verdicts. */
  readonly places: readonly Point[];
  readonly isWide: boolean;
}

/** Draws a request that waits for the learner's verdict, and the places where it can go. */
export function Verdicts({ sender, door, places, isWide }: VerdictsProps) {
  const { actionOn } = useEnvironment();
  const [half, size] = isWide ? [56, 14] : [33, 13];
  return (
    <>
      {VERDICTS.map((label, i) => {
        const subject = { type: "choice", label } as const;
        return (
          actionOn(subject) && (
            <At key={label} x={places[i]![0]} y={places[i]![1]}>
              <Clickable subject={subject} x={-half} y={-23} width={2 * half} height={46}>
                <Chip text={isWide ? label + MEANINGS[i]! : label.replace(" ", "\n")} size={size} />
              </Clickable>
            </At>
          )
        );
      })}
      <At x={door[0]} y={door[1]}>
        <Token choices={VERDICTS} x={-23} y={-23} width={46} height={46}>
          <Envelope y={-7} size={28} hue={hueOf(sender)} />
          <Text y={13} text={sender} size={13} />
        </Token>
      </At>
    </>
  );
}
