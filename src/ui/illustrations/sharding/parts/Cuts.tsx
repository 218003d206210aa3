/** The final challenge's map: the blocks of keys that can change owners, and the crowds that they will draw. */
import type { Crowd } from "../../../../protocols/sharding/crowds.ts";
import {
  At,
  Chip,
  color,
  Emblem,
  Explained,
  Handle,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { hueOfShard } from "./Booth.tsx";

/** The options of the first two questions in final-challenge.md: where each shard's new keys start. */
const STARTS = [25, 50, 75, 125];
const RECIPIENTS = ["s4", "s3"];
/** The first key of each block, and then the end of the last one. Every option's key is among them. */
const EDGES = [0, 25, 50, 75, 125, 250, 420, 425, 430, 500];
const STORM = [0, 25, 50, 75];
/** The snowflakes fade to this opacity in the round with the pandas, when the storm is over. */
const MELTED = 0.3;
const PANDAS = Array.from({ length: 10 }, (_, i) => 420 + i);

const ownerOf = (map: Crowd["map"], key: number): string =>
  map.find(({ low, high }) => low <= key && key <= high)?.owner ?? "s1";

/** Returns the pandas' keys, or none while their question is locked. */
function usePandas(): readonly number[] {
  const { actionOn } = useEnvironment();
  return actionOn({ type: "choice", label: "s1" }) ? PANDAS : [];
}

interface MapProps {
  readonly map: Crowd["map"];
  readonly width: number;
}

/** Draws the blocks in their owners' colors, with one cut above them and one below. */
export function Cuts({ map, width, height }: MapProps & { readonly height: number }) {
  const { plan, dialFor } = useEnvironment();
  const pandas = usePandas();
  const step = width / (EDGES.length - 1);
  const tall = height - 52;
  return (
    <>
      {EDGES.slice(0, -1).map((key, i) => {
        const hue = hueOfShard(ownerOf(map, key));
        const emblem = STORM.includes(key) ? "snowflake" : pandas.includes(key) && "panda";
        return (
          <At key={key} x={step * (i + 0.5)} y={26}>
            <rect
              x={1 - step / 2}
              width={step - 2}
              height={tall}
              rx={5}
              strokeWidth={1.5}
              style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
            />
            {step > 60 && <Text x={-24} y={11} text={ownerOf(map, key)} size={15} weight={800} />}
            {emblem === "panda" && step > 60 && <Text x={22} y={9} text="×5" size={13} />}
            {emblem && (
              <g opacity={emblem === "snowflake" && pandas.length > 0 ? MELTED : 1}>
                <Emblem name={emblem} y={tall / 2 - (step > 60 ? 1 : 7)} size={0.5 * tall} />
              </g>
            )}
            <Text
              y={tall - 9}
              text={step > 60 ? `${key}–${EDGES[i + 1]! - 1}` : String(key)}
              size={13}
            />
          </At>
        );
      })}
      {RECIPIENTS.map((id, i) => {
        if (!dialFor(`cut-${id}`)) return null;
        const xOf = (option: number) => step * EDGES.indexOf(STARTS[option]!);
        const x = xOf(plan?.[i] ?? 0);
        const start = STARTS[plan?.[i] ?? 0]!;
        const y = i === 0 ? 12 : height - 12;
        return (
          <g key={id}>
            <path
              d={`M${x} ${y} V${i === 0 ? height - 26 : 26}`}
              strokeWidth={4}
              style={{ stroke: color(hueOfShard(id)) }}
            />
            <Chip
              x={x + 20}
              anchor="start"
              y={y}
              text={
                ownerOf(map, start) === id ? `${id} starts at ${start}` : `No keys move to ${id}`
              }
              points="right"
              hue={hueOfShard(id)}
              look="solid"
              size={13}
            />
            <Handle setting={`cut-${id}`} at={(option) => [xOf(option), y]} isBare />
          </g>
        );
      })}
    </>
  );
}

/** The number of keys that one box stands for. */
const PER_BOX = 100;

/** Draws the popular keys that a shard owns, and then its ordinary keys, downward from the origin. */
export function Attractions({
  map,
  id,
  width,
  size,
}: MapProps & { readonly id: string; readonly size: number }) {
  const pandas = usePandas();
  const own = (keys: readonly number[]) => keys.filter((key) => ownerOf(map, key) === id);
  const boxes = size / PER_BOX;
  const box = width / 5;
  const count = Math.ceil(boxes);
  return (
    <>
      <g opacity={pandas.length > 0 ? MELTED : 1}>
        {own(STORM).map((key, i, { length }) => (
          <Explained key={key} as="Snowflake: a block of packages that the storm delays">
            <Emblem
              name="snowflake"
              x={((i - (length - 1) / 2) * width) / 4}
              y={0.1 * width}
              size={width / 4}
            />
          </Explained>
        ))}
      </g>
      {own(pandas).map((key, i) => (
        <Explained key={key} as="Panda: one of ten copies of the panda’s row">
          <Emblem
            name="panda"
            x={(((i % 5) - 2) * width) / 5}
            y={(i < 5 ? 0.66 : 0.88) * width}
            size={width / 5}
          />
        </Explained>
      ))}
      {Array.from({ length: count }, (_, i) => (
        <Explained key={i} as={boxes - i >= 1 && "Box: 100 keys (a smaller box holds fewer)"}>
          <Emblem
            name="package"
            x={(i - (count - 1) / 2) * Math.min(box, width / count)}
            y={0.4 * width}
            size={box * Math.sqrt(Math.min(1, boxes - i))}
          />
        </Explained>
      ))}
    </>
  );
}
