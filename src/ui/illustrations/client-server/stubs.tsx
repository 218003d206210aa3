/** The inside of Alice's phone and of the booth: a call goes down through one stub and up through the other. */
import { Arrow, At, Chip, EDGE, hueOf, Panel, Person, SCENERY, Text } from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Awning, Cards, Note, Ticket } from "./parts/props.tsx";

const SIDES = [
  { title: "App", code: 'buy("Jaws")', stub: "packs the call", fill: SCENERY.metal },
  { title: "Server", code: "sells seat F7", stub: "unpacks it", fill: SCENERY.velvet },
];

function Picture({ width, height }: PictureProps<null>) {
  const [size, side] = width > 500 ? [20, 210] : [13, 116];
  const [top, code, stub, tall] = [0.06 * height, 0.29 * height, 0.66 * height, 0.21 * height];
  const [left, right] = [side + 14, width - side - 14];
  const [there, back] = [stub + 0.22 * tall, stub + 0.78 * tall];
  const hues = [hueOf("request"), "orange"] as const;
  return (
    <>
      <Cards rows={1} width={width} height={height} />
      {SIDES.map((one, i) => (
        <At key={i} x={i === 0 ? 12 + side / 2 : width - 12 - side / 2}>
          <rect
            x={-side / 2}
            y={top}
            width={side}
            height={0.86 * height}
            rx={i === 0 ? 24 : 5}
            strokeWidth={3}
            style={{ fill: one.fill, stroke: EDGE }}
          />
          {i === 1 && (
            <At y={top - 10}>
              <Awning width={side + 10} drop={8} />
            </At>
          )}
          <Person
            id={i === 0 ? "c1" : "s1"}
            look={4}
            mood="happy"
            y={0.21 * height}
            size={3.6 * size}
          />
          {[
            { y: code, name: one.title, text: one.code },
            { y: stub, name: "Stub", text: one.stub },
          ].map(({ y, name, text }) => (
            <At key={name} y={y}>
              <Panel x={8 - side / 2} y={0} width={side - 16} height={tall} />
              <Text y={0.3 * tall} text={name} size={size + 2} />
              <Text y={0.7 * tall} text={text} size={size} hue={hues[0]} />
            </At>
          ))}
          {hues.map((hue, k) => {
            const [from, to] = k === i ? [code + tall, stub] : [stub, code + tall];
            const x = (0.4 * k - 0.2) * side;
            return <Arrow key={k} from={[x, from]} to={[x, to]} hue={hue} width={5} gap={4} />;
          })}
        </At>
      ))}
      <Arrow from={[left - 10, there]} to={[right + 10, there]} hue={hues[0]} width={5} />
      <Note x={width / 2} y={there} size={2.6 * size} isRetry={false} />
      <Chip x={width / 2} y={there - 2 * size} text="buy, “Jaws”" size={size} hue={hues[0]} />
      <Arrow from={[right + 10, back]} to={[left - 10, back]} hue={hues[1]} width={5} />
      <Ticket x={width / 2} y={back} size={2.8 * size} />
      <Chip x={width / 2} y={back + 2 * size} text="“F7”" size={size} hue={hues[1]} />
      <Arrow from={[left, code + tall / 2]} to={[right, code + tall / 2]} isDashed />
      <Text x={width / 2} y={code} text={"How it looks\nto the app"} size={size} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "The app calls its stub, which packs the function’s name and “Jaws” into a message. The server’s stub unpacks it, and seat F7 comes back the same way.",
  Picture,
} satisfies Drawing<null>;
