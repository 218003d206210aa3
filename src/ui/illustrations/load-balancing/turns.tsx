/** Four rounds of weighted round robin, in which the learner sets the first server's weight. */
import { At, Chip, Person, type Drawing, type PictureProps } from "../kit/index.ts";
import { ServerRows } from "./parts/ServerRows.tsx";
import { useNamedDial } from "../kit/use-dial.ts";

const ROUNDS = [0, 1, 2, 3];

function Picture({ width, height }: PictureProps<null>) {
  const dial = useNamedDial("A’s weight", ["25%", "50%", "100%"], 1);
  const turns = ROUNDS.filter((round) => round % (4 / 2 ** dial.value) === 0);
  const text = width > 500 ? 19 : 13;
  const contentsOf = (row: number, size: number) =>
    ROUNDS.map((round) => (
      <At key={round} x={width * (0.12 + 0.19 * round)} opacity={row > 0 ? 0.55 : 1}>
        {row > 0 || turns.includes(round) ? (
          <Person look={row + 5 * round} size={size} mood="happy" />
        ) : (
          <Chip text="skip" hue="warning" look="open" size={text} />
        )}
      </At>
    ));
  return (
    <>
      <ServerRows
        width={width}
        height={height}
        dial={dial}
        hues={["blue", null, null, null, null]}
        contentsOf={contentsOf}
      />
      <Chip
        x={8}
        y={22}
        anchor="start"
        text={`s1 takes ${turns.length} of its 4 turns`}
        hue="blue"
        look="solid"
        size={text}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "In this example, s1 takes two of its four turns at a weight of 50%, and one at 25%.",
  Picture,
} satisfies Drawing<null>;
