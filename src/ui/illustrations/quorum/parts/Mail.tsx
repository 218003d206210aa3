/** The links that matter right now, and the messages on them. */
import type { Store } from "../../../../protocols/dynamo/pictures.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  hueOf,
  Link,
  Mark,
  Panel,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Postcard } from "./City.tsx";
import type { Layout } from "./layout.ts";

interface MailProps {
  readonly facts: Store;
  readonly layout: Layout;
  readonly messages: readonly Traveler[];
}

/** Returns the path from one node to another: an arch between replicas, or a line to a client. */
function routeOf(a: string, b: string, { xOf, columnOf, top, person, arc }: Layout) {
  const port = (id: string): Point => [xOf(id), columnOf(id) < 0 ? person + 26 : top];
  const span = columnOf(a) < 0 || columnOf(b) < 0 ? 0 : columnOf(b) - columnOf(a);
  return { from: port(a), to: port(b), bend: span * arc + Math.sign(span) * 4 };
}

/** Draws a postcard for a message with a city, a question mark for a read, and a check mark for an acknowledgment. */
function Token({ message: { value, label }, size }: { message: Traveler; size: number }) {
  if (value !== undefined) return <Postcard city={value} size={size} />;
  const kind = label === "timed out" ? "alert" : /^(read|ask)/.test(label) ? "unknown" : "check";
  return <Mark kind={kind} size={0.6 * size} />;
}

export function Mail({ facts: { copies, clients, rounds }, layout, messages }: MailProps) {
  const { isCut, isCutEitherWay, nodeOf } = useEnvironment();
  const ids = copies.map(({ id }) => id);
  const cast = layout.person > 0 ? [...ids, ...clients] : ids;
  // An acknowledgment doesn't name its key, so the lab, where y is busy too, leaves them all out.
  const flying = messages.filter(
    ({ from, to, fate, label }) =>
      fate === "flying" &&
      cast.includes(from) &&
      cast.includes(to) &&
      (!layout.isLab || /\bx\b/.test(label)),
  );
  const isUp = (id: string): boolean => nodeOf(id)?.status !== "crashed";
  // With more than three replicas, only the cut links are drawn. The lab also draws a cut between a client and
  // its coordinator.
  const linked = copies.flatMap(({ id, isStandIn }) => (layout.isLab && isStandIn ? [] : id));
  const isDrawn = (a: string, b: string): boolean =>
    (linked.length <= 3 && linked.includes(a) && linked.includes(b)) ||
    (layout.isLab ? isCutEitherWay(a, b) : isCut(a, b) && isUp(a) && isUp(b));
  const isInUse = (server: string, client: string): boolean =>
    layout.isLab && rounds.some((one) => one.client === client && one.coordinator === server);
  const pairs = ids
    .flatMap((a, i) => cast.slice(i + 1).map((b) => [a, b] as const))
    .filter(([a, b]) => (ids.includes(b) || isInUse(a, b)) && isDrawn(a, b));
  // Many cut links would be a tangle, so neighbors that are all cut off from the first replica get one fence instead.
  const far = ids.filter((id) => id !== ids[0] && isCut(ids[0]!, id) && isUp(id));
  const [first, final] = [far[0] ?? "", far.at(-1) ?? ""];
  const middle = (layout.xOf(first) + layout.xOf(final)) / 2;
  const hasFence =
    !layout.isLab &&
    pairs.length > 3 &&
    far.length > 0 &&
    layout.columnOf(final) - layout.columnOf(first) === far.length - 1;
  const last = rounds.at(-1);
  return (
    <>
      {hasFence && (
        <At x={middle} y={layout.top}>
          <Panel
            x={(-far.length * layout.step) / 2}
            y={-26}
            width={far.length * layout.step}
            height={layout.tall + 30}
            hue="bad"
            isDashed
          />
        </At>
      )}
      {last &&
        !(layout.isLab && last.stage === "failed") &&
        cast.includes(last.client) &&
        cast.includes(last.coordinator) && (
          <Arrow
            {...(last.isOver
              ? routeOf(last.coordinator, last.client, layout)
              : routeOf(last.client, last.coordinator, layout))}
            hue={last.isWrite ? "orange" : "blue"}
            isDashed={!last.isOver}
          />
        )}
      {!hasFence &&
        pairs.map(([a, b]) => <Link key={a + b} a={a} b={b} {...routeOf(a, b, layout)} />)}
      {hasFence && (
        <Chip x={middle} y={layout.top - 22} text="cut off" hue="bad" look="solid" size={13} />
      )}
      {flying.map((message) => {
        const route = routeOf(message.from, message.to, layout);
        const progress = 0.12 + 0.72 * message.progress;
        const [x, y] = along(route.from, route.to, progress, route.bend);
        const hue = message.value === undefined ? "gray" : hueOf(message.value);
        return (
          <g key={message.id}>
            <Arrow {...route} hue={hue} width={2} />
            <At x={x} y={y}>
              <Token message={message} size={layout.isWide && layout.person > 0 ? 36 : 26} />
            </At>
          </g>
        );
      })}
    </>
  );
}
