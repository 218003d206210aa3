/** Two examples that the run doesn't simulate: where 3f + 1 comes from, and who can check a MAC. */
import type { Example } from "../../../protocols/pbft/banks.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  Envelope,
  ExampleTag,
  hueOf,
  Mark,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

const DESCRIPTIONS = {
  headcount:
    "Each of two quorums leaves out f banks. They share f liars and one honest bank, which makes 3f + 1.",
  mac: "Every bank can check A’s signature. Only B, which shares a key with A, can check its MAC.",
};
const GROUPS = [
  { x: -132, count: "f", role: "Oslo\nonly", hue: hueOf("Oslo") },
  { x: -44, count: "f", role: "lying,\nsign both", hue: "bad" },
  { x: 44, count: "1", role: "honest,\nsigns one", hue: "ink" },
  { x: 132, count: "f", role: "Rome\nonly", hue: hueOf("Rome") },
] as const;
const QUORUMS = [
  { city: "Oslo", x: -176, y: -100, labelY: -100 },
  { city: "Rome", x: -88, y: -78, labelY: 98 },
] as const;

function Headcount() {
  return (
    <>
      {QUORUMS.map(({ city, x, y, labelY }) => (
        <g key={city}>
          <rect
            x={x}
            y={y}
            width={264}
            height={176}
            rx={18}
            strokeWidth={2.5}
            fillOpacity={0.1}
            style={{ fill: color(hueOf(city)), stroke: color(hueOf(city)) }}
          />
          <Chip
            x={x + 132}
            y={labelY}
            text={`${city}’s quorum: 2f + 1`}
            hue={hueOf(city)}
            look="solid"
            size={13}
          />
        </g>
      ))}
      {GROUPS.map(({ x, count, role, hue }) => (
        <At key={role} x={x}>
          <At y={-40}>
            <Building width={56} height={32} roof={24} hasHorns={hue === "bad"} columns={4} />
          </At>
          <Text y={16} text={count} hue={hue} size={24} />
          <Text y={52} text={role} hue={hue} size={13} />
        </At>
      ))}
      <Text y={127} text="f + f + 1 + f = 3f + 1" size={18} />
    </>
  );
}

const PROOFS = [
  {
    title: "Signature: slow",
    tool: "fountain-pen",
    remarks: ["I signed it.", "It’s from A.", "It’s from A."],
  },
  {
    title: "MAC: fast",
    tool: "key",
    remarks: ["I used our key.", "It’s from A.", "I can’t tell!"],
  },
] as const;

/** Draws a street on which a letter passes from A to B to C. */
function Forwarding({
  proof: { title, tool, remarks },
  width,
  height,
}: Record<"width" | "height", number> & { readonly proof: (typeof PROOFS)[number] }) {
  const [scale, size] = width > 500 ? [1.6, 18] : [1, 13];
  const [pitch, eaves] = [0.34 * width, height - 54 * scale];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery
        y={0.72 * height}
        width={width}
        height={0.28 * height}
        rx={12}
        fill={SCENERY.grass}
      />
      <Text x={14} y={22} anchor="start" text={title} size={size + 3} />
      {["A", "B", "C"].map((name, i) => {
        const hasKey = tool === "key" && name !== "C";
        const isSure = tool !== "key" || hasKey;
        return (
          <At key={name} x={width / 2 + pitch * (i - 1)} y={eaves}>
            <At scale={scale}>
              <Building width={64} height={38} roof={28} hasHorns={false} />
              <Text y={-10} text={name} size={13} />
              {i === 0 || hasKey ? (
                <Emblem name={tool} y={19} size={28} />
              ) : (
                <Mark kind={isSure ? "check" : "unknown"} y={19} size={26} />
              )}
            </At>
            <Bubble
              y={-30 * scale}
              text={remarks[i]!}
              hue={i === 0 ? undefined : isSure ? "good" : "warning"}
              size={size}
            />
            {i > 0 && (
              <At x={-pitch / 2} scale={scale}>
                <Arrow from={[-26, 30]} to={[26, 30]} />
                <Envelope y={6} size={36} />
              </At>
            )}
          </At>
        );
      })}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Example>) {
  return (
    <g>
      {facts.topic === "mac" ? (
        PROOFS.map((proof, i) => (
          <At key={proof.title} y={i * (height / 2 + 4)}>
            <Forwarding proof={proof} width={width} height={height / 2 - 4} />
          </At>
        ))
      ) : (
        <>
          <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
          <At x={width / 2} y={0.46 * height} scale={width > 500 ? 1.65 : 1}>
            <Headcount />
          </At>
        </>
      )}
      <ExampleTag x={width - 10} y={20} anchor="end" size={13} />
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => DESCRIPTIONS[facts.topic],
  Picture,
} satisfies Drawing<Example>;
