/** The remainders of a few hashes before and after a server joins, which shows how rarely they match. */
import { At, color, Explained, FAINT, SURFACE, Text, tint } from "../../kit/index.ts";

const [HASHES, PITCH, ROW] = [12, 34, 21];

/** Draws the table to the right of the origin and below it. `by` is the new number of servers. */
export function Remainders({ by }: { readonly by: number }) {
  return (
    <>
      {["hash", `mod ${by - 1}`, `mod ${by}`].map((text, row) => (
        <Text
          key={text}
          x={-24}
          y={row * ROW}
          anchor="end"
          text={text}
          hue={row === 0 ? "gray" : undefined}
        />
      ))}
      {Array.from({ length: HASHES }, (_, hash) => {
        const remainders = [hash % (by - 1), hash % by];
        const stays = remainders[0] === remainders[1];
        return (
          <At key={hash} x={hash * PITCH}>
            <Text text={`${hash}`} hue="gray" />
            <Explained as={stays && "Same remainder: a key with this hash stays put"}>
              <rect
                x={-14}
                y={ROW / 2}
                width={28}
                height={2 * ROW}
                rx={6}
                strokeWidth={1.5}
                style={
                  stays
                    ? { fill: tint("good", 0.35), stroke: color("good") }
                    : { fill: SURFACE, stroke: FAINT }
                }
              />
              {remainders.map((remainder, row) => (
                <Text key={row} y={(row + 1) * ROW} text={`${remainder}`} />
              ))}
            </Explained>
          </At>
        );
      })}
    </>
  );
}
