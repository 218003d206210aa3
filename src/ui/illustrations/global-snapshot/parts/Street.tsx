/** Two or three banks, the pipes between them, their photos, and the auditor's paperwork. */
import type { ReactNode } from "react";
import type { Town } from "../../../../protocols/global-snapshot/town.ts";
import {
  along,
  At,
  Chip,
  Explained,
  Link,
  Mark,
  SCENERY,
  Scenery,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../../kit/index.ts";
import { Accusation } from "./Accusation.tsx";
import { Bank, Photo } from "./Bank.tsx";
import { CloseUp } from "./CloseUp.tsx";
import { Instant } from "./Instant.tsx";
import { endsOf, layoutOf } from "./layouts.ts";
import { Diagram } from "./Ledger.tsx";
import { Contents, Pipe } from "./Pipe.tsx";
import { Place } from "./Place.tsx";
import { Sum } from "./Sum.tsx";

type Props = PictureProps<Town>;

/** Labels the pipe whose payments made the total wrong. */
function Miscount({
  facts: { diagram, audit },
  sender,
  receiver,
  at,
}: Props & { readonly sender: string; readonly receiver: string; readonly at: Point }) {
  const { isForChild } = useEnvironment();
  const error = (audit.total ?? audit.money) - audit.money;
  const count = diagram.messages.filter(
    ({ sending, to, crosses }) =>
      crosses === (error > 0 ? "backward" : "forward") &&
      to === receiver &&
      diagram.events[sending]!.node === sender,
  ).length;
  if (error === 0 || count === 0) return null;
  const missed = count > 1 && !isForChild ? `${count} payments missed` : "missed here";
  return (
    <Chip x={at[0]} y={at[1]} text={error > 0 ? "counted twice" : missed} hue="bad" size={14} />
  );
}

/** Counts the markers that have arrived. */
function Scoreboard({ facts: { tally }, width }: Props) {
  if (tally === null) return null;
  const { count, goal } = tally;
  return (
    <Chip
      x={width < 500 ? 296 : width / 2}
      y={width < 500 ? 228 : 186}
      text={`Markers in:\n${count} of ${goal}`}
      hue={count < goal ? "purple" : "good"}
      look={count < goal ? "soft" : "solid"}
      size={width < 500 ? 13 : 20}
    />
  );
}

/** Where the travel time goes for each pair of banks, by their indexes. */
const TRAVEL_TIMES = [
  { pair: [0, 1], wide: [148, 288], narrow: [68, 186] },
  { pair: [0, 2], wide: [360, 17], narrow: [185, 12] },
  { pair: [1, 2], wide: [572, 288], narrow: [302, 186] },
] as const;

/** Labels each pair of pipes with the time that a marker takes, while the markers race a crash. */
function TravelTimes({ facts: { banks, tally }, width }: Props) {
  if (tally === null || banks.length < 3) return null;
  return TRAVEL_TIMES.map(({ pair: [a, b], wide, narrow }) => {
    const [x, y] = width < 500 ? narrow : wide;
    const { delay } = banks[b]!.inlets.find(({ from }) => from === banks[a]!.id)!;
    return (
      <Chip key={x} x={x} y={y} text={`takes ${delay / 1e6} s`} size={width < 500 ? 13 : 15} />
    );
  });
}

/** The children are drawn on the scenery, behind the pipes and the banks. */
export function Street({ children, ...props }: Props & { readonly children?: ReactNode }) {
  const { facts, width, height, time, messages, deciding } = props;
  const { isCut, isForChild, nodeOf, you } = useEnvironment();
  const isPaired = height < 250;
  if (facts.view === "instant") return <Instant {...props} />;
  if (facts.view !== "town" && !isForChild) return <CloseUp key={facts.view} {...props} />;
  const isNarrow = width < 500;
  const isRoomy = !isNarrow && !facts.isLab && facts.banks.length > 2;
  const layout = layoutOf(props, isForChild);
  const { scale, radius, horizon, desk, sum } = layout;
  // In a role-play, the learner sees inside only their own bank until the audit is over.
  const viewer = deciding ?? (facts.audit.total === null ? you : null);
  const isHidden = (id: string) => viewer !== null && viewer !== id;
  const isDown = (id: string) => nodeOf(id)?.status === "crashed";
  const { total, money } = facts.audit;
  const mood = total === null ? "neutral" : total === money ? "happy" : "worried";
  // A child gets to guess where the missing marbles are before the next beat shows it.
  const isGuessing = isForChild && !isPaired && facts.view === "town" && (total ?? money) < money;
  const pipes = facts.banks.flatMap(({ id, inlets }, receiver) =>
    inlets.map((inlet) => ({
      name: `${inlet.from} ${id}`,
      receiver: id,
      ...endsOf(
        layout,
        facts.banks.findIndex((bank) => bank.id === inlet.from),
        receiver,
      ),
      radius,
      // A crashed bank records nothing, and in a role-play, the learner decides what to record.
      inlet:
        isHidden(id) ||
        (id === viewer && facts.audit.caught === 0 && inlet.state === "recording") ||
        (isDown(id) && inlet.state === "recording")
          ? { ...inlet, state: "idle" as const, waiting: [] }
          : inlet,
      isCut: isCut(inlet.from, id),
      isMissed: facts.tally !== null && isDown(id) && inlet.state !== "closed",
      messages: messages.filter(
        ({ from, to, fate, label }) =>
          fate === "flying" &&
          from === inlet.from &&
          to === id &&
          !label.startsWith("ack") &&
          (viewer === null || to === viewer || from === viewer),
      ),
    })),
  );
  const own = facts.banks.findIndex(({ id }) => id === deciding);
  const coming = pipes.flatMap((pipe) => (pipe.receiver === deciding ? pipe.messages : []));
  const next = facts.arrivals.find((id) => coming.some((one) => one.id === id));
  const photoScale = Math.max(0.72, scale);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery
        y={horizon}
        width={width}
        height={height - horizon}
        opacity={0.7}
        fill={SCENERY.grass}
      />
      {children}
      {pipes.map((pipe) => (
        <Pipe key={pipe.name} {...pipe} />
      ))}
      {Object.entries(layout.routes).map(([pair, [from, to]]) => {
        const [a, b] = pair.split(" ").map((i) => facts.banks[Number(i)]!.id);
        return <Link key={pair} a={a!} b={b!} from={from} to={to} isBare />;
      })}
      {facts.banks.map(({ id, balance, photo }, i) => (
        <g key={id}>
          <At x={layout.banks[i]![0]} y={layout.banks[i]![1]}>
            <Bank id={id} balance={isHidden(id) ? null : balance} scale={scale} mood={mood} />
          </At>
          <At x={layout.photos[i]![0]} y={layout.photos[i]![1]}>
            {/* Only a role-play needs the empty frame, as a place to drag coins to. */}
            {(photo || you !== null) && (
              <Photo photo={photo} scale={photoScale} isHidden={isHidden(id)} />
            )}
          </At>
        </g>
      ))}
      <Scoreboard {...props} />
      <TravelTimes {...props} />
      {pipes.map(
        ({ name, isMissed, to: [x, y] }) =>
          isMissed && (
            <Explained key={name} as="Missed marker: its receiver crashed before it arrived">
              <Mark kind="cross" x={x} y={y} size={1.5 * radius} />
            </Explained>
          ),
      )}
      {own >= 0 && (
        <>
          <Place
            name="vault"
            center={[layout.banks[own]![0], layout.banks[own]![1] + 11 - 9 * scale]}
            width={140 * scale}
            height={126 * scale + 22}
          />
          <Place
            name="photo"
            center={layout.photos[own]!}
            width={94 * photoScale}
            height={86 * photoScale}
          />
          <Place
            name="audit"
            center={sum}
            width={isNarrow ? 160 : 200}
            height={isNarrow ? 48 : 60}
          />
        </>
      )}
      {pipes.map((pipe) => (
        <Contents
          key={pipe.name}
          {...pipe}
          next={next}
          isLab={facts.isLab}
          isAsking={deciding !== null}
          isQuiet={facts.banks.length > 2}
          isInLine={facts.isFifo && !facts.isLab}
          isBrief={isNarrow && facts.banks.length > 2}
        />
      ))}
      {!facts.isLab &&
        !isGuessing &&
        pipes.map(({ name, inlet, receiver, from, to, messages: inside }) => {
          const [x, y] = along(from, to, 0.5);
          // The label steps out of a pipe that has something in it, away from the pipe beside it.
          const shift = inside.length === 0 ? 0 : Math.sign(from[0] - to[0]) * (radius + 16);
          return (
            <Miscount
              key={name}
              {...props}
              sender={inlet.from}
              receiver={receiver}
              at={[x, y + shift]}
            />
          );
        })}
      {!isNarrow && !isForChild && !facts.isLab && (
        <Accusation
          audit={deciding === null ? facts.audit : { ...facts.audit, total: null }}
          at={isRoomy ? [92, 388] : sum}
          reach={isRoomy ? 42 : 188}
          isStuck={
            facts.banks.some(({ id }) => isDown(id)) &&
            pipes.every((pipe) => isDown(pipe.receiver) || pipe.messages.length === 0)
          }
        />
      )}
      {viewer === null && (
        <At x={sum[0]} y={sum[1]}>
          <Sum facts={facts} size={isNarrow ? 17 : facts.banks.length > 2 || isPaired ? 20 : 26} />
        </At>
      )}
      {desk < height && (
        <At y={desk}>
          <Diagram
            facts={facts}
            width={width}
            height={height - desk}
            time={time}
            only={viewer}
            hasMarkers={facts.banks.length === 2}
          />
        </At>
      )}
    </>
  );
}

export const describeTown: Drawing<Town>["describe"] = ({ facts: { banks, audit }, deciding }) =>
  [
    ...banks
      .filter(({ id }) => deciding === null || deciding === id)
      .flatMap(({ id, balance, photo, inlets }) => [
        `${id} has ${balance} coins${photo ? `, and its photo says ${photo.balance}` : ""}.`,
        ...inlets
          .filter(({ state }) => deciding === null && state !== "idle")
          .map(({ from, state, coins }) => `From ${from}: ${state}, ${coins} coins.`),
      ]),
    ...(audit.total === null || deciding !== null
      ? []
      : [`The total is ${audit.total} of ${audit.money}.`]),
  ].join(" ");
