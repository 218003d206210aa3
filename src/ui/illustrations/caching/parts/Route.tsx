/** Every message of one read or write, as numbered arrows that stay on the floor. */
import type { Hop } from "../../../../protocols/caching/cafeteria.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  hueOf,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Dish } from "./Props.tsx";

/** Each message's name for a student and for a child. */
const NAMES: Record<Hop["type"], readonly [string, string]> = {
  Get: ["get", "look"],
  Hit: ["hit", "yes!"],
  Miss: ["miss", "empty"],
  Wait: ["wait", "wait"],
  Query: ["query", "ask"],
  Row: ["answer", "hear"],
  Set: ["set", "write"],
  Put: ["write", "write"],
  Update: ["write", "tell"],
  Updated: ["done", "OK"],
  Stored: ["done", "OK"],
  Delete: ["delete", "erase"],
  Deleted: ["done", "OK"],
};

interface Props {
  readonly hops: readonly Hop[];
  readonly messages: readonly Traveler[];
  /** Returns where a link meets the first node, for the link's first, second, or third message. */
  readonly portOf: (id: string, other: string, turn: number) => Point;
  readonly isWide: boolean;
}

export function Route({ hops, messages, portOf, isWide }: Props) {
  const { isForChild } = useEnvironment();
  const arrows = hops
    .map((hop, i) => {
      const ends = [hop.from, hop.to];
      const earlier = hops
        .slice(0, i)
        .filter((one) => ends.includes(one.from) && ends.includes(one.to));
      const flight = messages.find(({ id, fate }) => id === hop.id && fate === "flying");
      return {
        ...hop,
        step: i + 1,
        start: portOf(hop.from, hop.to, earlier.length),
        end: portOf(hop.to, hop.from, earlier.length),
        progress: flight?.progress ?? 1,
        hue: hop.dish ? hueOf(hop.dish) : "blue",
        isLevel: ends.includes("cache") && ends.includes("db"),
      };
    })
    .filter(({ progress }) => progress > 0.1);
  return (
    <>
      {arrows.map(({ id, start, end, hue, progress }) => (
        <Arrow key={id} from={start} to={end} hue={hue} width={3.5} progress={progress} />
      ))}
      {arrows.map(({ id, start, end, progress, type, dish }) => {
        const [x, y] = along(start, end, 0.9 * progress);
        return (
          progress < 1 &&
          dish &&
          type !== "Updated" && <Dish key={id} dish={dish} size={isWide ? 38 : 22} x={x} y={y} />
        );
      })}
      {arrows.map(({ id, start, end, hue, progress, type, dish, isLevel, from, to, step }) => {
        // Neighboring labels take turns being high and low.
        const isFlat = from === "cache" && to !== "w1";
        const place =
          isLevel || (isFlat && isWide) ? 0.5 : from === "db" ? 0.3 : isWide ? 0.64 : 0.66;
        // A label waits for its arrow, because a moving one would run into its neighbors.
        // It also lets a dish go by first.
        if (progress < (dish && type !== "Updated" ? place + 0.3 : place - 0.2)) return null;
        const [x, y] = along(start, end, place);
        const name = isLevel && !isWide ? "" : ` ${NAMES[type][Number(isForChild)]}`;
        // A web server shows the dish that it wrote, so its arrow doesn't need one.
        const isWrite = type === "Put" || (type === "Update" && !isLevel);
        const hasDish = isWide && progress === 1 && dish && type !== "Updated" && !isWrite;
        return (
          <At key={id} x={x} y={y}>
            {hasDish && (
              <Dish
                dish={dish}
                size={38}
                x={isLevel ? 0 : type === "Row" ? 68 : 50}
                y={isLevel ? -30 : type === "Row" ? 8 : isFlat ? -10 : -3}
              />
            )}
            <Chip text={`${step}.${name}`} hue={hue} look="solid" size={isWide ? 16 : 13} />
          </At>
        );
      })}
    </>
  );
}
