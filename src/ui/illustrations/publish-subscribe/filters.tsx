/** A what-if: the events that two topic-based subscriptions and a content-based one would deliver. */
import {
  Arrow,
  At,
  Chip,
  EDGE,
  Emblem,
  Envelope,
  Head,
  hueOf,
  SCENERY,
  Scenery,
  Text,
  tint,
} from "../kit/index.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Letters } from "./parts/Letters.tsx";
import { Mailbox } from "./parts/Subscribers.tsx";

const FILTER = "Bob";

function Picture({ facts, width, height, messages }: PictureProps<readonly string[]>) {
  const isWide = width > 500;
  const [size, pitch, zoom] = isWide ? [17, 66, 1] : [13, 38, 0.66];
  const column = (width - 24) / 3;
  const [base, inbox, floor] = [0.3 * height, 0.64 * height, 0.9 * height];
  // Each imagined delivery travels alongside the real one to the mailer.
  const flying = messages.find(
    ({ to, fate, value }) => to === "c1" && fate === "flying" && value !== undefined,
  );
  const inboxOf = (names: readonly string[]) => names.filter((name) => name !== flying?.value);
  const topics = [
    { name: "orders", x: 12, span: 2, names: facts },
    { name: "returns", x: 16 + 2 * column, span: 1, names: [] },
  ];
  const subscribers = [
    { name: "c1", rule: "all orders", names: facts, prop: <Mailbox isOn /> },
    {
      name: `${FILTER}’s app`,
      rule: `only if the\nname is ${FILTER}`,
      names: facts.filter((name) => name === FILTER),
      prop: <Head id={FILTER} y={-28} size={54} mood="happy" />,
    },
    {
      name: "Refund desk",
      rule: "all returns",
      names: [],
      prop: <Emblem name="receipt" y={-30} size={60} />,
    },
  ];
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={height - floor} rx={10} fill={SCENERY.grass} />
      {topics.map(({ name, x, span, names }) => (
        <At key={name} x={x + (span * column - 4) / 2} y={12}>
          <g strokeWidth={2} style={{ stroke: EDGE }}>
            {[base - 12, 2 * size].map((tall, i) => (
              <rect
                key={i}
                x={2 - (span * column) / 2}
                width={span * column - 4}
                height={tall}
                rx={10}
                style={{ fill: i === 0 ? SCENERY.paper : tint("orange", 0.3) }}
              />
            ))}
          </g>
          <Text y={size} text={`Topic “${name}”`} size={size} weight={800} />
          <At y={(base - 12) / 2 + size}>
            <Letters names={names} pitch={1.25 * pitch} />
            {names.length === 0 && <Text text="empty" hue="gray" size={size} />}
          </At>
        </At>
      ))}
      {subscribers.map(({ name, rule, names, prop }, i) => (
        <At key={name} x={12 + column * (i + 0.5)}>
          <Arrow
            from={[0, base + 2]}
            to={[0, inbox - 34 * zoom]}
            hue={names.length > 0 ? "blue" : "gray"}
            isDashed={names.length === 0}
            width={3}
          />
          {flying?.value && names.includes(flying.value) && (
            <Envelope
              y={base + (inbox - 40 * zoom - base) * flying.progress}
              size={36 * zoom}
              hue={hueOf(flying.value)}
            />
          )}
          <Chip y={0.435 * height} text={rule} hue={i === 1 ? "purple" : "blue"} size={size} />
          <Text
            y={base + 14 * zoom + 2}
            x={22 * zoom}
            anchor="start"
            text={
              isWide ? (i === 1 ? "content-based" : "topic-based") : i === 1 ? "content" : "topic"
            }
            size={isWide ? 15 : 13}
            hue={i === 1 ? "purple" : "blue"}
          />
          <At y={inbox}>
            <Letters names={inboxOf(names)} pitch={pitch} />
            {inboxOf(names).length === 0 && <Text text="nothing" hue="gray" size={size} />}
          </At>
          <At y={floor} scale={1.1 * zoom}>
            {prop}
          </At>
          <Text y={(floor + height) / 2} text={name} size={size} weight={800} />
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `A subscriber to “orders” gets all ${facts.length} events. A filter passes only ${FILTER}’s, and a subscriber to “returns” gets none.`,
  Picture,
} satisfies Drawing<readonly string[]>;
