/** Two examples that the run doesn't simulate: where 3f + 1 comes from, and who can check a MAC. */
import type { Example } from "../../../protocols/pbft/banks.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  Envelope,
  ExampleTag,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

const DESCRIPTIONS = {
  headcount:
    "If f honest banks are slow and f banks lie, a quorum needs f + 1 more honest banks, so that a second quorum can’t form.",
  mac: "Every bank can check A’s signature. Only B, which shares a key with A, can check its MAC.",
};
const GROUPS = [
  { x: -132, places: [0], count: "f", role: "honest,\nbut slow", hue: "gray" },
  { x: -32, places: [0], count: "f", role: "lying", hue: "bad" },
  { x: 96, places: [-36, 36], count: "f + 1", role: "honest, and\nwon’t sign twice", hue: "good" },
] as const;

function Headcount() {
  return (
    <>
      <Panel x={-80} y={-90} width={256} height={196} hue="blue" />
      <Chip x={48} y={-90} text="The quorum: 2f + 1" hue="blue" look="solid" />
      {GROUPS.map(({ x, places, count, role, hue }) => (
        <At key={role} x={x}>
          {places.map((place) => (
            <At key={place} x={place} y={-32}>
              <Building
                width={60}
                height={40}
                roof={28}
                hasHorns={hue === "bad"}
                columns={hue === "gray" ? 2 : 4}
              />
              {hue === "gray" && <Emblem name="snail" y={20} />}
            </At>
          ))}
          <Text y={38} text={count} hue={hue} size={26} />
          <Text y={78} text={role} hue={hue} />
        </At>
      ))}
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
          <At x={width / 2} y={0.5 * height} scale={width > 500 ? 1.8 : 1}>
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
