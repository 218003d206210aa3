/** The links that matter right now, and the messages on them. */
import type { Round, Store } from "../../../../protocols/dynamo/pictures.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Envelope,
  Explained,
  hueOf,
  Link,
  Mark,
  Panel,
  useEnvironment,
  type Point,
  type Traveler,
} from "../../kit/index.ts";
import { Postcard } from "./City.tsx";
import { OFFSETS } from "./Clock.tsx";
import type { Layout } from "./layout.ts";

interface MailProps {
  readonly facts: Store;
  readonly layout: Layout;
  readonly messages: readonly Traveler[];
}

/** Returns the path from one node to another: an arch between replicas, or a line to a client. */
function routeOf(a: string, b: string, { xOf, columnOf, top, person, arc }: Layout) {
  const port = (id: string): Point => [xOf(id), columnOf(id) < 0 ? person + 31 : top];
  const span = columnOf(a) < 0 || columnOf(b) < 0 ? 0 : columnOf(b) - columnOf(a);
  // A long line to a client bows upward, so that it doesn't graze the replicas in between.
  const run = xOf(b) - xOf(a);
  if (span === 0 && Math.abs(run) > 400)
    return { from: port(a), to: port(b), bend: Math.sign(run) * 14 };
  return { from: port(a), to: port(b), bend: span * arc + Math.sign(span) * 4 };
}

/** Draws a postcard for a message with a city, an envelope for a read, and a check mark for an acknowledgment. */
function Token({
  message: { value, label },
  size,
}: {
  message: Pick<Traveler, "value" | "label">;
  size: number;
}) {
  if (value !== undefined) return <Postcard city={value} size={size} />;
  if (/^(read|ask)/.test(label))
    return (
      <Explained as="Read request: asks for the address">
        <Envelope size={0.75 * size} />
      </Explained>
    );
  return <Mark kind={label === "timed out" ? "alert" : "check"} size={0.6 * size} />;
}

export function Mail({ facts: { copies, clients, rounds }, layout, messages }: MailProps) {
  const { actionOn, dialFor, isCut, isCutEitherWay, nodeOf } = useEnvironment();
  const ids = copies.map(({ id }) => id);
  const cast = layout.person > 0 ? [...ids, ...clients] : ids;
  const last = rounds.at(-1);
  const isInternal = ({ from, to }: Traveler): boolean => ids.includes(from) && ids.includes(to);
  // Between requests, an exercise's buttons and handles get the space above the replicas.
  const hasControls =
    actionOn({ type: "link", from: "n1", to: "n2" }) !== null ||
    dialFor("clock n1", OFFSETS) !== null;
  const isIdle = rounds.every(({ stage }) => stage !== "open");
  // A lesson leaves out responses that no one is waiting for, and cities that their recipient already has.
  const matters = ({ to, value, label }: Traveler): boolean =>
    value === undefined || label.startsWith("x =")
      ? !isIdle
      : !(hasControls && isIdle && ids.length === 3) &&
        copies.find(({ id }) => id === to)?.city !== value;
  // An acknowledgment doesn't name its key, so the lab, where y is busy too, leaves them all out.
  const flying = messages.filter(
    (one) =>
      one.fate === "flying" &&
      cast.includes(one.from) &&
      cast.includes(one.to) &&
      (layout.isLab ? /\bx\b/.test(one.label) : !isInternal(one) || matters(one)),
  );
  // When nothing else is in flight, the responses that completed a read stay in the picture, unless they would hide a cut.
  const answers =
    !layout.isLab &&
    !hasControls &&
    last?.stage === "done" &&
    !last.isWrite &&
    !flying.some(isInternal)
      ? Object.entries(last.heard)
          .filter(([from]) => from !== last.coordinator && ids.includes(from))
          .filter(([from]) => !isCut(from, last.coordinator))
          .map(([from, value]) => ({
            id: from,
            from,
            to: last.coordinator,
            value,
            label: "",
            progress: 0.45,
            fate: "arrived",
          }))
      : [];
  const isUp = (id: string): boolean => nodeOf(id)?.status !== "crashed";
  // A working link is drawn only if there are at most three replicas and the learner can act on it. The lab also
  // draws a cut between a client and its coordinator.
  const linked = copies.flatMap(({ id, isStandIn }) => (layout.isLab && isStandIn ? [] : id));
  const isDrawn = (a: string, b: string): boolean =>
    (linked.length <= 3 &&
      linked.includes(a) &&
      linked.includes(b) &&
      (layout.isLab ||
        isCutEitherWay(a, b) ||
        actionOn({ type: "link", from: a, to: b }) !== null)) ||
    (layout.isLab ? isCutEitherWay(a, b) : isCut(a, b) && isUp(a) && isUp(b));
  const isInUse = (server: string, client: string): boolean =>
    layout.isLab && rounds.some((one) => one.client === client && one.coordinator === server);
  const pairs = ids
    .flatMap((a, i) => cast.slice(i + 1).map((b) => [a, b] as const))
    .filter(([a, b]) => (ids.includes(b) || isInUse(a, b)) && isDrawn(a, b));
  // Long arches go first, so that they pass behind the icons of short ones.
  const spanOf = ([a, b]: readonly [string, string]) => layout.columnOf(b) - layout.columnOf(a);
  // Many cut links would be a tangle, so neighbors that are all cut off from the first replica get one fence instead.
  const far = ids.filter((id) => id !== ids[0] && isCut(ids[0]!, id) && isUp(id));
  const [first, final] = [far[0] ?? "", far.at(-1) ?? ""];
  const middle = (layout.xOf(first) + layout.xOf(final)) / 2;
  const hasFence =
    !layout.isLab &&
    pairs.length > 3 &&
    far.length > 0 &&
    layout.columnOf(final) - layout.columnOf(first) === far.length - 1;
  // An answer that stayed in the picture would cover the fence's label.
  const mail = [...flying, ...(hasFence ? [] : answers)].map((message) => ({
    message,
    route: routeOf(message.from, message.to, layout),
  }));
  // A long arrow to a client would cross the arches. The client's face on the coordinator says the same thing.
  const isInTheWay = ({ client, coordinator }: Round): boolean =>
    !layout.isLab &&
    (hasControls || answers.length > 0 || flying.some(isInternal) || pairs.length > 0) &&
    (client === "c3" ||
      Math.abs(layout.xOf(client) - layout.xOf(coordinator)) > 0.42 * layout.width);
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
        !isInTheWay(last) &&
        cast.includes(last.client) &&
        cast.includes(last.coordinator) &&
        isUp(last.coordinator) && (
          <Arrow
            {...(last.isOver
              ? routeOf(last.coordinator, last.client, layout)
              : routeOf(last.client, last.coordinator, layout))}
            hue={last.isWrite ? "orange" : "blue"}
            isDashed={!last.isOver}
          />
        )}
      {!hasFence &&
        pairs
          .toSorted((p, q) => spanOf(q) - spanOf(p))
          .map(([a, b]) => <Link key={a + b} a={a} b={b} {...routeOf(a, b, layout)} />)}
      {hasFence && (
        <Chip
          x={middle}
          y={layout.top - 22}
          text={layout.isWide ? `cut off from ${ids[0]}` : "cut off"}
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {mail.map(({ message: { id, value, fate }, route }) => (
        <Explained key={id} as={fate === "flying" && "Dashed arrow: still in flight"}>
          <Arrow
            {...route}
            hue={value === undefined ? "gray" : hueOf(value)}
            isDashed={fate === "flying"}
          />
        </Explained>
      ))}
      {mail.map(({ message, route }) => {
        const [x, y] = along(route.from, route.to, 0.3 + 0.45 * message.progress, route.bend);
        return (
          <At key={message.id} x={x} y={y}>
            <Token message={message} size={layout.isWide && layout.person > 0 ? 36 : 26} />
          </At>
        );
      })}
    </>
  );
}
