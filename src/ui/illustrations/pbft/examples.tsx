/** Two examples that the run doesn't simulate: where 3f + 1 comes from, and who can check a MAC. */
import type { Example } from "../../../protocols/pbft/banks.ts";
import {
  Arrow,
  At,
  Chip,
  Emblem,
  Envelope,
  ExampleTag,
  Mark,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

const DESCRIPTIONS = {
  headcount:
    "If f honest banks are slow and f banks lie, it takes f + 1 more to outvote the liars.",
  mac: "Every bank can check A’s signature. Only B, which shares a key with A, can check its MAC.",
};
const GROUPS = [
  { x: -132, places: [0], count: "f", role: "honest,\nbut slow", hue: "gray" },
  { x: -32, places: [0], count: "f", role: "lying", hue: "bad" },
  { x: 96, places: [-36, 36], count: "f + 1", role: "honest, to\noutvote the liars", hue: "good" },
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

function Macs() {
  return [false, true].map((isMac, row) => (
    <At key={row} y={124 * row - 52}>
      <Panel x={-176} y={-56} width={352} height={116} />
      <Text
        y={-40}
        text={
          isMac ? "MAC: fast, but only B can check it" : "Signature: slow, but anyone can check it"
        }
      />
      {["A", "B", "C"].map((name, i) => (
        <At key={name} x={132 * (i - 1)} y={6}>
          <Building width={64} height={38} roof={28} hasHorns={false} />
          <Text y={-10} text={name} size={13} />
          {i < (isMac ? 2 : 1) && <Emblem name={isMac ? "key" : "fountain-pen"} y={19} size={28} />}
          {i > 0 && (
            <>
              <Arrow from={[-96, 26]} to={[-36, 26]} />
              <Envelope x={-68} y={8} size={28} />
              <Mark kind={isMac && i === 2 ? "unknown" : "check"} x={28} y={-16} />
            </>
          )}
        </At>
      ))}
    </At>
  ));
}

function Picture({ facts, width, height }: PictureProps<Example>) {
  return (
    <g>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      <ExampleTag x={width / 2} y={20} size={13} />
      <At x={width / 2} y={0.5 * height} scale={width > 500 ? 1.65 : 1}>
        {facts.topic === "mac" ? <Macs /> : <Headcount />}
      </At>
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
