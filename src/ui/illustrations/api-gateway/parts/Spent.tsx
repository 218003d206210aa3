/** The tokens that one key has spent: the bucketful that it started with, and the ones that it earned since. */
import { At, color, Emblem, Panel, Text } from "../../kit/index.ts";

interface Props {
  readonly count: number;
  readonly limit: number;
  readonly width: number;
  readonly height: number;
}

/** Draws the two piles in an area whose top left corner is the origin. */
export function Spent({ count, limit, width, height }: Props) {
  const size = width > 250 ? 16 : 13;
  // The second pile appears only once an earned token has been spent.
  const piles = count > limit ? [limit, count - limit] : [count];
  const isSplit = piles.length > 1;
  const columns = Math.min(limit, 20);
  const pitch = (0.42 * width) / columns;
  const rows = Math.ceil(limit / columns);
  return (
    <>
      <Text x={width / 2} y={0.16 * height} text={`Spent at the door: ${count}`} size={size} />
      {isSplit && <Text x={width / 2} y={0.83 * height} text="+" size={size} />}
      {piles.map((tokens, i) => (
        <At key={i} x={((i + 0.5) * width) / piles.length} y={height / 2}>
          <Panel
            x={-0.23 * width}
            y={-0.2 * height}
            width={0.46 * width}
            height={0.4 * height}
            hue={i ? "blue" : "gray"}
          />
          {Array.from({ length: Math.min(tokens, limit) }, (_, n) => {
            const [x, y] = [
              pitch * ((n % columns) + 0.5 - columns / 2),
              pitch * (Math.floor(n / columns) + 0.5 - rows / 2),
            ];
            return rows === 1 ? (
              <Emblem key={n} name="coin" x={x} size={0.85 * pitch} />
            ) : (
              <circle key={n} cx={x} cy={y} r={0.45 * pitch} style={{ fill: color("orange") }} />
            );
          })}
          {isSplit && (
            <Text y={0.33 * height} text={`${tokens} ${i ? "new" : "initial"}`} size={size} />
          )}
        </At>
      ))}
    </>
  );
}
