/** The booths right after a write at the first one, above a crowd that shows how many reloads missed their write. */
import type { Reloads } from "../../../protocols/session-guarantees/metrics.ts";
import {
  At,
  Chip,
  color,
  Explained,
  Handle,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { GROUND } from "./parts/Props.tsx";
import { Booth, BOOTH } from "./parts/Booth.tsx";

const CROWD = 20;
const PER_ROW = 10;
/** The room for the handle at the end of the street. */
const MARGIN = 26;

function Picture({ facts: { servers, reads, missed }, width, height }: PictureProps<Reloads>) {
  const { dialFor, isForChild } = useEnvironment();
  const isWide = width > 500;
  const n = servers.length;
  const [boothY, ground, row, size] = isWide ? [104, 176, 72, 18] : [72, 126, 48, 13];
  const scale = isWide ? 1.2 : 1;
  // The toy's street has a lot for every server that the learner can add.
  const lots = dialFor("set servers")?.stops.at(-1);
  const pitch = lots ? (width - MARGIN) / lots : width / n;
  const xOf = (i: number) => pitch * (i + 0.5);
  const sad = Math.round((CROWD * missed) / reads);
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <rect
        y={ground - 12}
        width={width}
        height={height - ground + 12}
        rx={12}
        style={{ fill: GROUND }}
      />
      {Array.from({ length: (lots ?? n) - n }, (_, i) => (
        <rect
          key={i}
          x={(n + i) * pitch + 6}
          y={boothY + scale * BOOTH.top}
          width={pitch - 12}
          height={scale * (BOOTH.bottom - BOOTH.top)}
          rx={6}
          strokeDasharray="5 5"
          style={{ fill: "none", stroke: color("gray") }}
        />
      ))}
      {servers.map((id, i) => {
        const day = {
          by: servers[0]!,
          ...(i === 0 ? { value: "Sun", number: 2 } : { value: "Fri", number: 1 }),
        };
        return (
          <At key={id} x={xOf(i)} y={boothY} scale={scale}>
            <Booth
              counter={{ id, seen: {}, copies: { day }, isBehind: false }}
              isHidden={false}
              squeeze={Math.min(1, pitch / scale / 124)}
            >
              <Text text={i === 0 ? "has it" : "behind"} size={13} />
            </Booth>
          </At>
        );
      })}
      <Handle setting="set servers" at={(count) => [count * pitch + 8, boothY]} isBare />
      <Text
        x={width / 2}
        y={boothY + scale * BOOTH.bottom + 1.2 * size}
        text={`After a write at ${servers[0]}, ${n - 1} of ${n} servers ${n > 2 ? "are" : "is"} behind (${Math.round((100 * (n - 1)) / n)}%).`}
        size={size}
      />
      {Array.from({ length: CROWD }, (_, i) => (
        <At
          key={i}
          x={(width * ((i % PER_ROW) + 1)) / (PER_ROW + 1)}
          y={ground + row * (1.1 + Math.floor(i / PER_ROW))}
        >
          <Explained as={i < sad && "Missed write: each person stands for 1 in 20 reloads"}>
            <Person
              look={3 + ((i + 2 * Math.floor(i / PER_ROW)) % 5)}
              size={0.85 * row}
              mood={i < sad ? "sad" : "happy"}
              shirt={i < sad ? "bad" : "good"}
            />
            <Mark kind={i < sad ? "cross" : "check"} y={0.3 * row} size={0.28 * row} />
          </Explained>
        </At>
      ))}
      <Chip
        x={width / 2}
        y={height - 2.4 * size}
        text={`${missed} of ${reads} reloads missed it (${Math.round((100 * missed) / reads)}%)`}
        hue={missed > 0 ? "bad" : "good"}
        look="solid"
        width={isWide ? 420 : 260}
        size={isWide ? 22 : size}
      />
      {!isForChild && (
        <Text
          x={width / 2}
          y={height - (isWide ? 14 : 10)}
          text={`Each person stands for ${100 / CROWD}% of the reloads.`}
          size={isWide ? 15 : 13}
          weight={500}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { servers, reads, missed } }) =>
    `Right after a write, one of ${servers.length} servers has it. ${missed} of ${reads} reloads missed it.`,
  Picture,
} satisfies Drawing<Reloads>;
