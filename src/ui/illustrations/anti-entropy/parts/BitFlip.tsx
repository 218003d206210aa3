/** The last letter of Rome and of its garbled copy, in binary, so that the one flipped bit is visible. */
import { At, Chip, Explained, Panel, Text } from "../../kit/index.ts";

const bitsOf = (letter: string) => letter.charCodeAt(0).toString(2).padStart(8, "0").split("");

/** Draws both letters, centered on the origin. */
export function BitFlip() {
  return (
    <>
      <Panel x={-116} y={-35} width={232} height={70} />
      {["e", "g"].map((letter, row) => (
        <At key={letter} y={30 * (row - 0.5)}>
          <Text x={-90} text={`${letter} =`} size={18} />
          {bitsOf(letter).map((bit, i) =>
            bit === bitsOf("e")[i] ? (
              <Text key={i} x={22 * i - 58} text={bit} size={17} weight={500} />
            ) : (
              <Explained key={i} as="Flipped bit: one wrong digit on the disk changes the letter">
                <Chip x={22 * i - 58} text={bit} size={17} hue="bad" look="solid" />
              </Explained>
            ),
          )}
        </At>
      ))}
    </>
  );
}
