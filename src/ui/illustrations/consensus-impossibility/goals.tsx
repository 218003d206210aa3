/** The three properties of consensus, each with an example of a trip that violates it, or with the stalled trip's result. */
import type { Cast, Goals } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  At,
  Chip,
  ExampleTag,
  Explained,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Bridge, Cabin, Tent, Token as Ballot } from "./parts/Places.tsx";
import { Snowman } from "./parts/Snowman.tsx";

const GOALS = [
  { name: "Agreement", rule: "No two nodes decide differently.", places: [-70, 20, 66] },
  { name: "Validity", rule: "The decision is some node’s input.", places: [-100, -25, 50] },
  { name: "Termination", rule: "Every working node eventually decides.", places: [-50, 30, 110] },
] as const;

/** The stalled trip's result for each safety property. */
const KEPT: Partial<Record<string, string>> = {
  Agreement: "No one split up.",
  Validity: "No one picked a wrong place.",
};

function Violation({
  ids,
  goal: { name, places },
}: Cast & { readonly goal: (typeof GOALS)[number] }) {
  const isFrozen = name === "Termination";
  return (
    <>
      {name === "Agreement" && (
        <At x={-140} y={40} scale={0.9}>
          <Cabin />
        </At>
      )}
      {isFrozen ? (
        <At x={-135} y={18}>
          <Tent />
        </At>
      ) : (
        <At x={140} y={38} scale={0.8}>
          <Bridge />
        </At>
      )}
      {ids.map((id, i) => (
        <At key={id} x={places[i]!} y={12}>
          <Person id={id} size={64} mood={isFrozen ? "worried" : "sad"} />
          {isFrozen && <Snowman size={64} />}
          {name === "Validity" && (
            <Explained as="Input: the place that this hiker starts with">
              <Ballot x={-32} y={-28} value={1} size={30} />
            </Explained>
          )}
        </At>
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Goals>) {
  const [scale, size] = width > 500 ? [1.1, 18] : [0.55, 13];
  const row = (height - 32) / 3;
  return (
    <g>
      <ExampleTag x={0.69 * width} y={16} size={13} />
      {GOALS.map((goal, i) => {
        const kept = facts.isScorecard ? KEPT[goal.name] : undefined;
        const violated = facts.isScorecard ? "Liveness: violated" : "violated";
        return (
          <At key={goal.name} y={32 + row * (i + 0.5)}>
            <Text x={10} y={-24} anchor="start" text={goal.name} size={1.4 * size} />
            <Text
              x={10}
              y={16}
              anchor="start"
              text={goal.rule}
              size={size}
              weight={500}
              max={0.34 * width}
            />
            <rect
              x={0.385 * width}
              y={4 - row / 2}
              width={0.605 * width}
              height={row - 8}
              rx={12}
              style={{ fill: facts.isScorecard ? tint(kept ? "good" : "bad") : SCENERY.sky }}
            />
            {kept ? (
              <>
                <Mark kind="check" x={0.69 * width} y={size < 18 ? 2 : -4} size={50 * scale} />
                <Text x={0.69 * width} y={0.3 * row} text={kept} size={size} weight={500} />
              </>
            ) : (
              <At x={0.69 * width} y={facts.isScorecard ? 14 : 4} scale={scale}>
                <Violation ids={facts.ids} goal={goal} />
              </At>
            )}
            <Chip
              x={width - 14}
              y={22 - row / 2}
              anchor="end"
              text={kept ? "Safety: holds" : violated}
              hue={kept ? "good" : "bad"}
              look={facts.isScorecard ? "solid" : "soft"}
              size={facts.isScorecard ? Math.min(size, 16) : 13}
            />
          </At>
        );
      })}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.isScorecard
      ? "Agreement and validity, the safety properties, hold. Termination, a liveness property, is violated."
      : GOALS.map(({ name, rule }) => `${name}: ${rule}`).join(" "),
  Picture,
} satisfies Drawing<Goals>;
