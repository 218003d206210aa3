/** The first four rounds as a tree. Each row has everyone who knows, and so it's up to twice as long as the last. */
import type { Doubling } from "../../../protocols/epidemic/crowd.ts";
import {
  Arrow,
  At,
  color,
  Explained,
  FAINT,
  Head,
  hueOf,
  SCENERY,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { lookFor } from "./parts/Fan.tsx";
import { Hat } from "./parts/Hat.tsx";

interface Slot {
  readonly id: string;
  readonly kind: "knew" | "new" | "wasted";
}

/** Returns each round's slots. A sender keeps the left slot below its own, and its receiver gets the right one. */
function rowsOf({ first, calls }: Doubling): (Slot | null)[][] {
  const rows: (Slot | null)[][] = [[{ id: first, kind: "new" }]];
  for (let round = 1; round <= (calls.at(-1)?.round ?? 0); round++)
    rows.push(
      rows.at(-1)!.flatMap((slot): (Slot | null)[] => {
        if (!slot || slot.kind === "wasted") return [null, null];
        const call = calls.find((one) => one.round === round && one.from === slot.id);
        const kind = call?.result === "news" ? "new" : "wasted";
        return [{ id: slot.id, kind: "knew" }, call ? { id: call.to, kind } : null];
      }),
    );
  return rows;
}

const countOf = (row: readonly (Slot | null)[]): number =>
  row.filter((slot) => slot && slot.kind !== "wasted").length;

function Picture({ facts, width, height }: PictureProps<Doubling>) {
  const { measure } = useEnvironment();
  const isWide = width > 500;
  const [left, band] = [isWide ? 74 : 34, (height - 8) / 5];
  const hue = hueOf(facts.calls[0]?.city ?? "");
  const place = (round: number, i: number) =>
    [left + ((width - left - 10) * (i + 0.5)) / (1 << round), band * (round + 0.42)] as const;
  const rows = rowsOf(facts);
  return (
    <g>
      <rect width={width} height={height} rx={14} style={{ fill: SCENERY.paper }} />
      {rows.map((row, round) => {
        const full = Math.min(0.45 * band, (0.7 * (width - left)) / row.length);
        return (
          <g key={round}>
            <Text
              x={left / 2}
              y={band * (round + 0.4)}
              text={
                isWide ? `${countOf(row)} ${round === 0 ? "knows" : "know"}` : `${countOf(row)}`
              }
              size={isWide ? 16 : 20}
              hue={hue}
            />
            {isWide && (
              <Text
                x={left / 2}
                y={band * (round + 0.4) + 19}
                text={round === 0 ? "Start" : `Round ${round}`}
                size={13}
                hue="gray"
              />
            )}
            {row.map((slot, i) => {
              if (!slot) return null;
              // The last row is crowded, so a sender is small there, and only the row above names it.
              const isMinor = round === 4 && slot.kind === "knew";
              const size = isMinor ? 0.6 * full : full;
              const [x, y] = place(round, i);
              const [px, py] = place(Math.max(0, round - 1), i >> 1);
              const from = [px, py + 0.28 * band + 18] as const;
              const to = [x, y - 0.76 * size] as const;
              const isWasted = slot.kind === "wasted";
              return (
                <g key={i}>
                  {slot.kind === "knew" ? (
                    <polyline
                      points={`${from.join()} ${to.join()}`}
                      strokeWidth={2}
                      style={{ stroke: FAINT }}
                    />
                  ) : (
                    round > 0 && (
                      <Arrow
                        from={from}
                        to={to}
                        hue={isWasted ? "orange" : hue}
                        width={isWide ? 3 : 1.5}
                      />
                    )
                  )}
                  <At x={x} y={y}>
                    {slot.kind !== "knew" && (
                      <circle
                        r={0.62 * size}
                        strokeWidth={2}
                        strokeDasharray="4 4"
                        style={
                          isWasted
                            ? { fill: tint("orange", 0.4), stroke: color("orange") }
                            : { fill: SCENERY.sun }
                        }
                      />
                    )}
                    <Explained
                      as={isWasted && "Wasted message: this fan already had the update"}
                      forChild={isWasted && "Faded face: this kid already knew"}
                    >
                      <At opacity={isWasted ? 0.35 : 1}>
                        <Head
                          id={slot.id}
                          look={lookFor(slot.id)}
                          mood={isWasted ? "neutral" : "happy"}
                          size={size}
                        />
                        <Hat id={slot.id} size={size} isOnHead />
                      </At>
                    </Explained>
                    {!isMinor && (isWide || round < 4 || isWasted) && (
                      <Text y={0.62 * size + 8} text={slot.id} size={13} />
                    )}
                    {isWasted && isWide && (
                      <Text
                        x={Math.min(0, width - measure("wasted", 13) / 2 - 3 - x)}
                        y={0.62 * size + 23}
                        text="wasted"
                        size={13}
                        hue="orange"
                        weight={800}
                      />
                    )}
                  </At>
                </g>
              );
            })}
          </g>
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
  describe: ({ facts }) => `Fans who know, by round: ${rowsOf(facts).map(countOf).join(", ")}.`,
  Picture,
} satisfies Drawing<Doubling>;
