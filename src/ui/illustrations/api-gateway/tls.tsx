/** Eve listens in on a plain connection and on an encrypted one. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Machine,
  Panel,
  Person,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";

function Picture({ width, height }: PictureProps<null>) {
  return (
    <>
      <Building width={width} height={height} wall={width - 48} half={28} />
      <ExampleTag x={width - 84} y={16} anchor="end" size={13} />
      {[false, true].map((isSafe, i) => (
        <At key={i} y={66 + 142 * i}>
          <Text
            x={12}
            y={-46}
            anchor="start"
            text={isSafe ? "With TLS" : "Without TLS"}
            size={16}
          />
          {isSafe && <Panel x={72} y={-19} width={width - 164} height={38} hue="good" />}
          <Person id="alice" x={40} y={6} size={70} mood={isSafe ? "happy" : "sad"} />
          <Arrow from={[76, 0]} to={[width - 94, 0]} hue="blue" />
          <Chip
            x={width / 2 - 10}
            text={isSafe ? "#%&@?!" : "key k7Qa"}
            hue="blue"
            look="solid"
            size={16}
          />
          <Machine id="Gateway" x={width - 48} y={4} width={76} height={64} hue="orange">
            <Emblem name={isSafe ? "locked" : "unlocked"} size={30} />
          </Machine>
          <Person id="eve" x={0.4 * width} y={52} size={54} mood={isSafe ? "sad" : "happy"} />
          <Bubble
            x={0.4 * width + 28}
            y={54}
            side="right"
            text={isSafe ? "Gibberish!" : "Thanks for the key!"}
          />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [480, 300],
    [360, 300],
  ],
  describe: () =>
    "In this example, Eve reads Alice’s key on a plain connection, but sees only gibberish with TLS.",
  Picture,
} satisfies Drawing<null>;
