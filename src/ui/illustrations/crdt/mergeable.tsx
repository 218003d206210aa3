/** Pairs of updates that are valid alone, sorted by whether they're still valid together. */
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Mark,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const CASES = [
  { text: "Two likes", wants: ["red-heart", "red-heart"], isSafe: true },
  { text: "Milk and tea", wants: ["glass-of-milk", "hot-beverage"], isSafe: true },
  { text: "The last cake", wants: ["birthday-cake"], isSafe: false },
  { text: "One username", wants: ["identification-card"], isSafe: false },
] as const;

function Picture({ width, height }: PictureProps<object>) {
  const [cell, row] = [width / 2, height / 2];
  const [person, size] = [0.22 * cell, width > 500 ? 18 : 14];
  return (
    <>
      {["Fine together: just merge", "Only one can have it: ask first"].map((text, i) => (
        <At key={text} y={i * row}>
          <Panel
            x={2}
            y={4}
            width={width - 4}
            height={row - 8}
            hue={i === 0 ? "good" : "warning"}
          />
          <Chip
            x={width > 500 ? width / 2 : 0.42 * width}
            y={28}
            text={text}
            hue={i === 0 ? "good" : "warning"}
            look="solid"
            size={size}
          />
        </At>
      ))}
      {CASES.map(({ text, wants, isSafe }, i) => (
        <At key={text} x={((i % 2) + 0.5) * cell} y={(Math.floor(i / 2) + 0.53) * row}>
          <Panel x={-0.48 * cell} y={-0.26 * row} width={0.96 * cell} height={0.67 * row} />
          {[-1, 1].map((side, j) => (
            <g key={side}>
              <Person
                id={`c${j + 1}`}
                x={0.35 * side * cell}
                size={person}
                mood={isSafe ? "happy" : "worried"}
              />
              {!isSafe && (
                <Arrow from={[0.25 * side * cell, 0]} to={[0.11 * side * cell, 0]} hue="bad" />
              )}
            </g>
          ))}
          {wants.map((name, j) => (
            <Emblem
              key={j}
              name={name}
              x={(j - (wants.length - 1) / 2) * person}
              size={0.85 * person}
            />
          ))}
          {!isSafe && <Mark kind="alert" x={0.35 * person} y={-0.42 * person} />}
          <Text y={0.3 * row} text={text} size={size} />
        </At>
      ))}
      <ExampleTag x={width - 10} y={28} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "Two likes, or milk and tea, can just be merged. Two claims on the last cake or on one username need coordination.",
  Picture,
} satisfies Drawing<object>;
