/** The same keys, before and after a shard is added. */
import type { Joining } from "../../../protocols/sharding/crowds.ts";
import {
  At,
  Chip,
  color,
  ExampleTag,
  Explained,
  Head,
  SURFACE,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, hueOfShard, Card, Room } from "./parts/Booth.tsx";

const SHARDS = 4;

const summary = ({ boxes }: Joining) =>
  `${boxes.filter(({ before, after }) => before !== after).length} of ${boxes.length} keys move`;

function Picture({ facts, width, height }: PictureProps<Joining>) {
  const boxes = facts.boxes.map((box, key) => ({ ...box, key }));
  const isWide = width > 500;
  const [track, half] = [width / (SHARDS + 1), height / 2];
  const [box, tall] = isWide ? [52, 38] : [29, 26];
  return (
    <>
      {[SHARDS, SHARDS + 1].map((count, row) => (
        <At key={count} y={row * half}>
          <Room width={width} height={half - 4} floor={half - 28} />
          {row === 0 ? (
            <Text x={width / 2} y={17} size={isWide ? 18 : 14} text={`Before: key mod ${count}`} />
          ) : (
            <Chip
              x={width / 2}
              y={13}
              size={isWide ? 18 : 14}
              text={`After: key mod ${count} (${summary(facts)})`}
              hue="bad"
              look="solid"
            />
          )}
          {row === 0 && (
            <Chip
              x={track * (SHARDS + 0.5)}
              y={half / 2}
              text={"E is on\nits way"}
              look="open"
              size={isWide ? 17 : 13}
            />
          )}
          {Array.from({ length: count }, (_, i) => (
            <Booth
              key={i}
              id={`s${i + 1}`}
              name={"ABCDE".charAt(i)}
              x={track * (i + 0.5)}
              y={34}
              width={track - 6}
              height={half - 42}
            >
              {isWide && <Text y={13} text={`remainder ${i}`} />}
              {isWide && (
                <Head
                  look={i + 1}
                  mood={row === 0 ? "happy" : "worried"}
                  x={row === 0 ? 28 : 0}
                  y={44}
                  size={38}
                />
              )}
              {boxes
                .filter(({ before, after }) => (row === 0 ? before : after) === i)
                .map(({ key, before }, n) => (
                  <At
                    key={key}
                    x={((n % 2) - 0.5) * (box + 2)}
                    y={half - 80 - (tall + 2) * (Math.floor(n / 2) + 0.5)}
                  >
                    <Card
                      text={String(key)}
                      width={box}
                      height={tall}
                      size={isWide ? 18 : 13}
                      hue={hueOfShard(`s${before + 1}`)}
                    />
                    {row === 1 && before !== i && (
                      <Explained as="Moved: the card’s color shows its old shard">
                        <At x={0.35 * box} y={-0.36 * tall} scale={isWide ? 1 : 0.65}>
                          <circle r={8} style={{ fill: color("bad") }} />
                          <path
                            d="M-4 0 H4 M1 -3 L4 0 L1 3"
                            strokeWidth={2}
                            style={{ fill: "none", stroke: SURFACE }}
                          />
                        </At>
                      </Explained>
                    )}
                  </At>
                ))}
            </Booth>
          ))}
        </At>
      ))}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `With one more shard, ${summary(facts)}.`,
  Picture,
} satisfies Drawing<Joining>;
