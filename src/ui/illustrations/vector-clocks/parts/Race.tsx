/** The two writers' timelines, above the store. They show whether one heard from the other before writing. */
import type { Race as Facts } from "../../../../protocols/vector-clocks/store.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  Handle,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  type Point,
} from "../../kit/index.ts";
import { Items } from "./Groceries.tsx";
import { Someone } from "./Roommates.tsx";
import { placesOf, type Props } from "./store-layout.ts";
import { hueFor } from "./Vectors.tsx";

/** The length of the timelines, in simulated µs. */
const SPAN = 1_100_000;

export function Race({ race: { texts, delay }, ...props }: Props & { readonly race: Facts }) {
  const { facts, width, time } = props;
  const { top, isLarge } = placesOf(props);
  const [shopper, first, second] = facts.roommates.map(({ id }) => id) as [string, string, string];
  const [left, right, size] = isLarge ? [140, width - 24, 17] : [78, width - 10, 13];
  const rows = { [first]: 0.23 * top, [second]: 0.66 * top, [shopper]: top };
  const start = texts[0]?.sent ?? time;
  const placeOf = (id: string, elapsed: number): Point => [
    left + ((right - left) * elapsed) / SPAN,
    rows[id]!,
  ];
  const written = texts.filter(({ to }) => to === shopper);
  const reply = written.find(({ from }) => from === second);
  const hasHeard = reply !== undefined && reply.vector[first]! > 0;
  return (
    <>
      <Scenery width={width} height={top} fill={SCENERY.wall} />
      {facts.roommates.slice(1).map((who) => (
        <At key={who.id} y={rows[who.id]!}>
          <path
            d={`M${left} 0 H${right}`}
            strokeWidth={4}
            style={{ stroke: tint(hueFor(who.id), 0.4) }}
          />
          <At x={isLarge ? 54 : 31} y={-8}>
            <Someone who={who} {...props} />
          </At>
        </At>
      ))}
      <Text x={right} anchor="end" y={rows[first]! - size} text="time →" size={size} hue="gray" />
      <Arrow from={placeOf(first, 0)} to={placeOf(second, delay)} gap={11} width={1.5} isDashed />
      {texts.map(({ from, to, sent, arrives }) => (
        <Arrow
          key={from + to}
          from={placeOf(from, sent - start)}
          to={placeOf(to, arrives - start)}
          progress={(time - sent) / (arrives - sent)}
          gap={to === second ? 11 : 0}
          width={to === second ? 5 : 2}
          hue={hueFor(from)}
        />
      ))}
      {written.map((text) => {
        const [x, y] = placeOf(text.from, text.sent - start);
        const hue = hueFor(text.from);
        return (
          <At key={text.from} x={x} y={y}>
            <circle r={size + 3} strokeWidth={3} style={{ fill: SURFACE, stroke: color(hue) }} />
            <Items items={text.items.slice(-1)} size={1.6 * size} width={1.6 * size} />
          </At>
        );
      })}
      {reply && (
        <Chip
          x={right}
          y={(rows[first]! + rows[second]!) / 2}
          anchor="end"
          text={
            hasHeard ? `${second} sees “milk,”\nthen writes` : `${second} writes,\nthen sees “milk”`
          }
          hue={hasHeard ? "good" : "bad"}
          size={isLarge ? 20 : 13}
        />
      )}
      <Handle setting="set delay" at={(value) => placeOf(second, value)} isBare />
    </>
  );
}
