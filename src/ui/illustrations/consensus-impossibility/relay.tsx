/** An example of synchronous consensus, in which a second round repairs what a crash did to the first. */
import type { Cast } from "../../../protocols/consensus-impossibility/valence.ts";
import {
  Arrow,
  At,
  Chip,
  ExampleTag,
  Explained,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { hueFor, Token as Ballot } from "./parts/Places.tsx";

const ROUNDS = [
  "Round 1: Carol’s phone dies after she texts Bob.",
  "Round 2: No one crashes, so the lists match.",
];

function Picture({ facts: { ids }, width, height }: PictureProps<Cast>) {
  const [person, size] = width > 500 ? [84, 19] : [54, 13];
  const row = (height - 30) / 2;
  const xOf = (i: number) => width * (0.17 + 0.33 * i);
  return (
    <g>
      <ExampleTag x={width / 2} y={14} size={13} />
      {ROUNDS.map((text, round) => (
        <At key={text} y={30 + round * row}>
          <Panel
            x={2}
            y={3}
            width={width - 4}
            height={row - 8}
            hue={round === 0 ? "warning" : "good"}
          />
          <Text x={width / 2} y={0.14 * row} text={text} size={size} />
          <At y={0.47 * row}>
            <Arrow
              from={[xOf(2 - round), 0]}
              to={[xOf(1 - round), 0]}
              gap={0.55 * person}
              hue={hueFor(0)}
              width={4}
            />
            <Ballot x={xOf(1.53 - round)} value={0} size={0.45 * person} />
            {ids.map((id, i) => (
              <At key={id} x={xOf(i)}>
                <Person
                  id={id}
                  size={person}
                  mood={i === 2 ? "asleep" : round === 0 ? "neutral" : "happy"}
                />
                <At y={0.84 * person}>
                  {i === 2 ? (
                    <Chip text="crashed" hue="bad" size={size} />
                  ) : (
                    <Explained as="List: the inputs that this hiker has seen">
                      <Ballot x={-0.26 * person} value={1} size={0.45 * person} />
                      <Ballot
                        x={0.26 * person}
                        value={i + round > 0 ? 0 : undefined}
                        size={0.45 * person}
                      />
                    </Explained>
                  )}
                </At>
              </At>
            ))}
          </At>
        </At>
      ))}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => ROUNDS.join(" "),
  Picture,
} satisfies Drawing<Cast>;
