/** The shop floor: a customer, five workers at their desks, and the calls and reports that they send. */
import type { Shop } from "../../../../protocols/observability/evidence.ts";
import {
  along,
  At,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Envelope,
  hueOf,
  Link,
  Person,
  SCENERY,
  Speech,
  Text,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";

/** Where everyone stands, as fractions of the floor. */
const SPOTS: Readonly<Record<string, Point>> = {
  c1: [0.075, 0.62],
  web: [0.3, 0.55],
  cart: [0.57, 0.3],
  db: [0.88, 0.3],
  pay: [0.57, 0.79],
  bank: [0.88, 0.79],
};

interface DeskProps {
  readonly service: Shop["services"][number];
  readonly look: number;
  readonly isWide: boolean;
  readonly hasTag: boolean;
}

/** Draws a service as a worker behind a desk, with the tag of its latest span. Its face never gives a bug away. */
function Desk({ service: { id, emblem }, look, isWide, hasTag }: DeskProps) {
  const view = useEnvironment().nodeOf(id)?.view;
  const [half, size] = isWide ? [50, 58] : [35, 36];
  const tag = hasTag ? view?.rows?.[0] : undefined;
  return (
    <Clickable
      subject={{ type: "node", id }}
      x={-half - 4}
      y={-size + 2}
      width={2 * half + 8}
      height={size + 24}
    >
      <Person
        id={id}
        look={look}
        mood="happy"
        shirt="blue"
        x={-half / 3}
        y={4 - size / 2}
        size={size}
      />
      <Emblem name={emblem} x={half / 1.9} y={-size / 4} size={size / 1.8} />
      <rect
        x={-half}
        width={2 * half}
        height={21}
        rx={4}
        strokeWidth={1.6}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      <Text y={11} text={id} size={isWide ? 15 : 13} />
      {tag && (
        <Chip
          y={isWide ? 33 : -9}
          text={tag.text ?? ""}
          hue={hueOf(tag.value)}
          look={tag.pending ? "open" : "solid"}
          size={13}
        />
      )}
      {!tag && view?.caption && (
        <Chip y={isWide ? 33 : -9} text={view.caption} hue="warning" size={13} />
      )}
    </Clickable>
  );
}

interface FloorProps {
  readonly facts: Shop;
  readonly messages: readonly Traveler[];
  readonly width: number;
  readonly height: number;
  /** Where the reports go. */
  readonly collector: Point;
}

export function Floor({
  facts: { services, evidence },
  messages,
  width,
  height,
  collector,
}: FloorProps) {
  const { you } = useEnvironment();
  const isWide = width > 500;
  const half = isWide ? 52 : 36;
  const followsOrder =
    evidence.type === "notes" || evidence.type === "pieces" || evidence.type === "logs";
  const at = (id: string): Point => [
    SPOTS[id]![0] * width,
    SPOTS[id]![1] * height - (isWide ? 6 : 0),
  ];
  const flying = you ? [] : messages.filter(({ fate }) => fate !== "arrived");
  const pairs = [
    ["c1", "web"] as const,
    ...services.flatMap(({ id, calls }) => calls.map((callee) => [id, callee] as const)),
  ];
  const [aliceX, aliceY] = at("c1");
  return (
    <>
      <Person id="c1" x={aliceX} y={aliceY} size={isWide ? 76 : 42} />
      <Text x={aliceX} y={aliceY + (isWide ? 50 : 31)} text="c1" />
      <Speech
        id="c1"
        x={aliceX}
        y={aliceY - (isWide ? 42 : 24)}
        shift={isWide ? 8 : 10}
        max={isWide ? 100 : 56}
        size={13}
      />
      {services.map((service, i) => (
        <At key={service.id} x={at(service.id)[0]} y={at(service.id)[1]}>
          <Desk service={service} look={i + 2} isWide={isWide} hasTag={followsOrder} />
        </At>
      ))}
      {pairs.map(([a, b]) => (
        <Link
          key={b}
          a={a}
          b={b}
          from={[
            at(a)[0] + (a === "c1" ? half / 2 : half),
            a === "c1" ? at(b)[1] + 10 : at(a)[1] + 10,
          ]}
          to={[at(b)[0] - half, at(b)[1] + 10]}
          messages={flying}
          hasLabel={followsOrder && isWide}
        />
      ))}
      {flying
        .filter(({ to, fate }) => to === "ops" && fate === "flying" && followsOrder)
        .map(({ id, from, progress }) => {
          const [x, y] = along(at(from), collector, progress);
          return <Envelope key={id} x={x} y={y} hue="indigo" size={isWide ? 30 : 20} />;
        })}
    </>
  );
}
