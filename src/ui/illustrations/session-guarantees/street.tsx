/** A street of servers. The latest client stands at the one that it's using, and holds its token under that server's vector. */
import type {
  BusyStreet,
  Counter,
  Street,
} from "../../../protocols/session-guarantees/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  Emblem,
  Explained,
  Link,
  Mark,
  Person,
  SCENERY,
  Scenery,
  Text,
  Token,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
} from "../kit/index.ts";
import { Booth, BOOTH } from "./parts/Booth.tsx";
import { Busy } from "./parts/Busy.tsx";
import { Choices, CHOICES } from "./parts/Choices.tsx";
import {
  Contest,
  Gap,
  Naming,
  Numbering,
  OnlyCopy,
  Sticky,
  TokenCheck,
} from "./parts/Comparisons.tsx";
import { Objector, Unanswered } from "./parts/Extras.tsx";
import { reactionOf } from "./parts/reaction.ts";
import { labelOf, Trail } from "./parts/Trail.tsx";
import { Exchange } from "./parts/Exchange.tsx";
import { daysOf, Hall } from "./parts/Hall.tsx";
import { Guests } from "./parts/Partygoer.tsx";
import { AttemptTimer } from "./parts/AttemptTimer.tsx";
import { GROUND, ICONS, Stick, Ticket, useWriteName, Vector } from "./parts/Props.tsx";
import { Slip } from "./parts/Slip.tsx";
import { Switches } from "./parts/Switches.tsx";

/** `bystanderXs` has the bystander’s place for each server that the visitor can be at. */
const WIDE = {
  boothY: 168,
  scale: 1.5,
  arc: 52,
  personY: 373,
  person: 72,
  size: 17,
  bystanderXs: [420, 660, 300],
};
const NARROW = {
  boothY: 112,
  scale: 1,
  arc: 33,
  personY: 257,
  person: 56,
  size: 13,
  bystanderXs: [326, 44, 44],
};
const CURB = 40;
/** The clerks have looks that no client has, and hair that leaves room for a drop of sweat. */
const CLERKS = [6, 5, 3];

function OneVisit({ facts, width, height, time, messages, deciding }: PictureProps<Street>) {
  const { nodeOf, isForChild, isPlanning, you } = useEnvironment();
  const layout = width > 500 ? WIDE : NARROW;
  const { boothY, scale, arc, person, size } = layout;
  const { counters, writes, bystander } = facts;
  const isWide = width > 500;
  const nameWrite = useWriteName();
  const ids = counters.map(({ id }) => id);
  const xOf = (id: string) => (width * (ids.indexOf(id) + 0.5)) / ids.length;
  const [roof, ground] = [boothY + scale * BOOTH.top, boothY + scale * BOOTH.bottom];
  const host = counters.find(({ id }) => id === facts.visit?.server);
  const visit = host && facts.visit;

  // A server compares the entries that the request needs, once it has arrived.
  const isChecking = visit && visit.status !== "sent" && nodeOf(visit.server)?.status !== "crashed";
  const checked = isChecking && !deciding && !facts.harm ? Object.entries(visit.needs) : [];
  // If the visitor was harmed, these are the entries of their tokens that the server skipped.
  const skipped = (facts.harm && host ? facts.tokens : []).flatMap(({ vector }) =>
    Object.entries(vector).filter(([id, number]) => (host!.seen[id] ?? 0) < number),
  );
  const hues = Object.fromEntries([
    ...checked.map(([id, needed]): [string, Hue] => [
      id,
      (host!.seen[id] ?? 0) >= needed ? "good" : "warning",
    ]),
    ...skipped.map(([id]): [string, Hue] => [id, "bad"]),
  ]);
  /** Marks what a server that the visitor has given up on still lacks. */
  const gapsOf = ({ isBehind, seen }: Counter): Record<string, Hue> =>
    Object.fromEntries(
      Object.entries(isBehind && visit ? visit.needs : {})
        .filter(([id, needed]) => (seen[id] ?? 0) < needed)
        .map(([id]) => [id, "warning"]),
    );
  // A child has one ticket, which is the first one that has anything on it.
  const tokens = facts.tokens
    .filter(({ vector }) => Object.keys(vector).length > 0)
    .slice(0, isForChild ? 1 : 2);
  // A decision hides the trail, so the visitor steps back onto the curb to make room for two tokens and a drag handle.
  const isSpread = deciding !== null && tokens.length === 2;
  const personY = layout.personY + (isSpread ? 0.4 * person : 0);
  const tokenYs = tokens.length === 1 ? [26] : isSpread ? [21, 49] : [15, 40];
  const isSaved = visit?.f === "write" && visit.status === "served";
  const { today, booked } = daysOf(facts);
  const reaction = visit && reactionOf(facts, visit, today !== booked);
  const isOnRight = visit && xOf(visit.server) > width / 2;
  const inward = isOnRight ? -1 : 1;
  /** Returns the colors of a token's entries that the request depends on. */
  const huesOn = (vector: Counter["seen"]): Record<string, Hue> =>
    Object.fromEntries(
      Object.entries(hues).filter(
        ([id, hue]) =>
          !isSaved &&
          (hue === "bad"
            ? (vector[id] ?? 0) > (host!.seen[id] ?? 0)
            : vector[id] === visit?.needs[id]),
      ),
    );
  /** Adds its write's name to a part of a message's label, such as “day Sun.” */
  const named = (part: string): string => {
    const stamp = writes.findLast(({ key, value }) => part === `${key} ${value}`)?.stamp;
    return stamp
      ? `${part.replace(/^day |(?<=^cake) .*/, "")} ${nameWrite(stamp.by, stamp.counter)}`
      : part;
  };
  // Only the servers that have something to tell answer, so an old question would mislead.
  const calls = messages
    .filter(({ from, to }) => ids.includes(from) && ids.includes(to))
    .filter(
      ({ fate, value }) =>
        (fate === "flying" && visit?.status !== "failed") || (value !== undefined && !deciding),
    )
    .filter(({ fate, from }) => fate === "flying" || nodeOf(from)?.status !== "crashed")
    .map((one) => ({ ...one, label: one.label.split(", ").map(named).join(", ") }));
  const latest = visit?.status === "served" ? facts.trail.at(-1) : undefined;
  const winner = latest && host?.copies[latest.key];
  // The visitor's write lost if the server has received it, but shows another value.
  const written = facts.trail.findLast(({ f, key }) => f === "write" && key === latest?.key);
  const lost =
    facts.harm &&
    written?.stamp &&
    written.value !== winner?.value &&
    (host?.seen[written.stamp.by] ?? 0) >= written.stamp.counter &&
    written.stamp;
  // The first server just counts up from its own first write, which needs no explanation.
  // A cake's number doesn't matter, because no other order competes with it.
  // Without tokens, no other card needs the place, so one stays while the writer does.
  const isAtOwnWrite = isSaved || (tokens.length === 0 && written?.server === visit?.server);
  const isNumberNews =
    isAtOwnWrite && visit?.key === "day" && visit.server !== ids[0] && !isForChild && you === null;
  const numbered = isNumberNews && !lost ? written?.stamp : null;
  // Once a request is served, the check stays only if it made the server fetch something.
  const hasFetched = calls.some(({ to }) => to === host?.id);
  const hasCheck =
    checked.length > 0 &&
    !(isSaved && !isForChild && visit.key === "day") &&
    (!latest || hasFetched);
  const hasParty =
    checked.length > 0 && !hasCheck && latest?.f === "read" && written?.value === booked;
  const previous = facts.trail.at(latest ? -2 : -1);
  const exchange = { top: ground, bottom: personY - person / 2, size };
  const slip = messages.findLast(
    ({ fate, from, to }) =>
      fate === "flying" && [from, to].every((id) => id === visit?.client || id === visit?.server),
  );
  const detour = {
    from: [-0.7 * person * inward, personY],
    to: [(isWide ? -100 : -40) * inward, ground + 8],
    bend: isWide ? 26 * inward : 0,
  } as const;
  // The visitor's previous stop stays in the picture, unless a card or the speech bubble needs its place.
  const distance =
    visit && previous?.server
      ? (ids.indexOf(previous.server) - ids.indexOf(visit.server)) * inward
      : 0;
  const hasPrevious = facts.tokens.length === 0 && !lost && (distance < 0 || distance > 1);
  const cardX = visit && xOf(visit.server) < width / 2 ? width - 120 : 120;
  const besidePreviousX = distance < 0 ? width - 90 : width / 2 + 30 * inward;
  // The child’s story keeps the other client in the picture, unless the party already shows them.
  const hasBystander = isForChild && !(isWide && hasParty) && tokens.length > 0;
  // If the visitor's token allows a stale read, the writer objects from the far end of the street.
  const objector =
    !isForChild &&
    visit &&
    latest?.f === "read" &&
    today !== booked &&
    !facts.harm &&
    !hasCheck &&
    tokens.length > 0 &&
    bystander?.f === "write" &&
    bystander.value === booked &&
    bystander.server === ids[0] &&
    visit.server === ids[2]
      ? bystander
      : null;
  const isAtFirst = visit?.server === ids[0];
  const isHostDown = host !== undefined && nodeOf(host.id)?.status === "crashed";
  const isFirstChange =
    isSaved &&
    isAtFirst &&
    !isHostDown &&
    facts.tokens.length === 0 &&
    writes.length === 2 &&
    !isForChild;
  // The visitor's write is stranded if its server crashed before any other server got it.
  const isStranded =
    isSaved &&
    isAtFirst &&
    isHostDown &&
    counters.every((one) => one === host || one.copies["day"]?.value !== latest?.value);
  // The servers that are still behind are the ones that the visitor tried before this one.
  const unanswered =
    isAtFirst && visit?.status === "failed" && tokens.length < 2 && !(hasBystander && bystander)
      ? counters.filter((one) => one !== host && one.isBehind)
      : [];

  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <rect
        y={ground - 12}
        width={width}
        height={height - ground - CURB + 12}
        style={{ fill: GROUND }}
      />
      <path
        d={`M0 ${height - CURB} H${width} V${height - 12} q0 12 -12 12 H12 q-12 0 -12 -12 Z`}
        style={{ fill: isPlanning ? GROUND : SCENERY.stone }}
      />
      {isWide &&
        you === null &&
        Array.from({ length: ids.length - 1 }, (_, i) => (
          <Emblem
            key={i}
            name="deciduous-tree"
            x={(width * (i + 1)) / ids.length}
            y={ground - 40}
            size={66}
          />
        ))}
      {counters.map((counter, i) => {
        const isHidden = deciding !== null && deciding !== counter.id;
        return (
          <At
            key={counter.id}
            x={xOf(counter.id)}
            y={boothY}
            scale={scale}
            opacity={isHidden ? 0.45 : 1}
          >
            <Booth counter={counter} isHidden={isHidden} clerk={CLERKS[i]!}>
              {facts.tokens.length > 0 && !isHidden && (
                <Explained as="Version vector: the newest write that this server has from each server">
                  <Vector
                    ids={ids}
                    vector={counter.seen}
                    hues={counter === host && !isSaved ? hues : gapsOf(counter)}
                  />
                </Explained>
              )}
            </Booth>
          </At>
        );
      })}
      {ids.flatMap((a, i) =>
        // The long wire goes first, so that it passes behind the other wires’ labels.
        ids
          .slice(i + 1)
          .toReversed()
          .map((b) => {
            const isLong = ids.indexOf(b) > i + 1;
            const offset = (isLong ? -42 : 20) * scale;
            return (
              <Link
                key={a + b}
                a={a}
                b={b}
                from={[xOf(a) + offset, roof]}
                to={[xOf(b) - offset, roof]}
                bend={(isLong ? arc : arc / 3) + 3}
                messages={calls}
                hasLabel={!isLong || calls.every(({ value }) => value !== undefined)}
              />
            );
          }),
      )}
      {isPlanning &&
        isWide &&
        ["c1", "c2"].map((id, i) => (
          <At key={id} x={29 + 51 * i} y={ground + 94}>
            <Person id={id} size={58} mood="happy" />
            <Chip y={40} text={id} size={13} />
          </At>
        ))}
      {isPlanning && (
        <At x={isWide ? 104 : 0} y={ground + 22}>
          <Switches
            guarantees={facts.guarantees}
            width={isWide ? width - 110 : width}
            height={height - ground - 22}
          />
        </At>
      )}
      {visit && reaction && !isPlanning && (
        <>
          <Choices
            booth={[xOf(visit.server), boothY]}
            bench={isWide ? [232, 362] : [58, 201]}
            exit={isWide ? [80, 362] : [58, 260]}
            scale={scale}
          />
          {hasPrevious && previous?.server && (
            <At x={xOf(previous.server)}>
              <Exchange
                step={previous}
                isPast
                {...exchange}
                side={xOf(previous.server) > width / 2 ? -1 : 1}
              />
              <Explained
                as="Earlier: where the previous request went"
                forChild="Faded kid: where they just were"
              >
                <g opacity={0.4}>
                  <Person id={visit.client} y={personY} size={person} mood="happy" />
                </g>
              </Explained>
            </At>
          )}
          {isWide && (
            <At x={cardX} y={344}>
              {hasCheck && <TokenCheck host={host} visit={visit} facts={facts} />}
              {isFirstChange && latest?.stamp && <Naming {...latest.stamp} />}
              {hasParty && (
                <At y={46} scale={0.7}>
                  <Hall isOpen />
                  <Guests visitor={visit.client} />
                </At>
              )}
              {lost && written && winner && (
                <Contest
                  winner={winner}
                  loser={{ value: written.value, number: lost.counter, by: lost.by }}
                />
              )}
            </At>
          )}
          {isWide && numbered && numbered.counter > 1 && (
            <At key={visit.server} x={hasPrevious ? besidePreviousX : cardX} y={344}>
              {visit.f === "read" ? <Sticky server={visit.server} /> : <Numbering {...numbered} />}
            </At>
          )}
          {hasBystander && bystander && (
            <At
              key={bystander.client}
              x={layout.bystanderXs[ids.indexOf(visit.server)]!}
              y={personY - 8}
            >
              <Person id={bystander.client} size={0.85 * person} mood="neutral" />
              <Chip y={0.5 * person} text={bystander.client} size={13} />
            </At>
          )}
          {unanswered.map(({ id }) => (
            <At key={id} x={xOf(id) + (isWide || id !== ids[1] ? 0 : 28)} y={personY}>
              <Unanswered client={visit.client} person={person} size={size} />
            </At>
          ))}
          {facts.harm === "mismatch" &&
            !hasPrevious &&
            isOnRight &&
            (isWide || tokens.length === 0) && (
              <At x={isWide ? 126 : 80} y={isWide ? 334 : 230} scale={isWide ? 1.4 : 1}>
                <Gap host={host} writes={writes} />
              </At>
            )}
          {isStranded && winner && (
            <At x={isWide ? cardX : 296} y={isWide ? 340 : 248} scale={isWide ? 1.4 : 1}>
              <OnlyCopy copy={winner} />
            </At>
          )}
          {objector && (
            <At x={xOf(ids[0]!)}>
              <Objector step={objector} facts={facts} ground={ground} {...layout} />
            </At>
          )}
          <At key={visit.client} x={xOf(visit.server)}>
            {latest && tokens.length === 0 && (
              <Exchange step={latest} {...exchange} side={inward} />
            )}
            {slip && !latest && !deciding && (
              <Slip
                key={slip.id}
                message={slip}
                isRequest={slip.from === visit.client}
                detour={tokens.length > 0 ? detour : null}
                {...exchange}
              />
            )}
            {!slip && (
              <AttemptTimer
                client={visit.client}
                time={time}
                x={-0.8 * person * inward}
                y={personY}
                size={0.45 * person}
              />
            )}
            {/* The visitor holds the tokens up on a stick. */}
            {tokens.length > 0 && (
              <Stick
                x={-0.36 * person * inward}
                top={ground + 24 * scale}
                bottom={personY + 0.42 * person}
              />
            )}
            {tokens.map(({ past, vector }, i) => {
              const own = Object.values(huesOn(vector));
              return (
                <At key={past} y={ground + tokenYs[i]! * scale} scale={scale}>
                  <Explained
                    as={
                      past === "read"
                        ? "Read vector: a token for what this client has seen"
                        : "Write vector: a token for this client’s own writes"
                    }
                    forChild="Ticket: the newest note that you know about"
                  >
                    <Ticket isRead={past === "read" && !isForChild} />
                    <Vector ids={ids} vector={vector} hues={huesOn(vector)} />
                  </Explained>
                  <Emblem name={ICONS[past]} x={71 * inward} size={19} />
                  <Text
                    x={84 * inward}
                    text={isForChild ? "ticket" : isWide || !deciding ? `${past} vector` : past}
                    anchor={isOnRight ? "end" : "start"}
                    size={13}
                  />
                  {own.length > 0 && !isWide && (
                    <Mark
                      x={-54 * inward}
                      y={-13}
                      size={14}
                      kind={
                        own.includes("bad")
                          ? "cross"
                          : own.includes("warning")
                            ? "waiting"
                            : "check"
                      }
                    />
                  )}
                </At>
              );
            })}
            <Bubble
              x={0.42 * person * inward}
              y={personY}
              side={isOnRight ? "left" : "right"}
              text={reaction.text}
              hue={reaction.hue}
              size={size}
              max={9.5 * size}
            />
            <Token
              choices={CHOICES}
              x={-0.4 * person}
              y={personY - 0.54 * person}
              width={0.8 * person}
              height={1.08 * person}
            >
              <Person
                id={visit.client}
                y={personY}
                size={person}
                mood={
                  host.isBehind || (visit.status === "sent" && !slip) ? "worried" : reaction.mood
                }
              />
            </Token>
          </At>
          <At y={height - CURB / 2}>
            {deciding ? (
              <Text
                x={xOf(visit.server) - (isSpread ? 0.8 * person * inward : 0)}
                text={visit.client}
                size={size}
              />
            ) : (
              <Trail facts={facts} client={visit.client} size={size} width={width} />
            )}
          </At>
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding, plan }) =>
    [
      ...(plan ? ["Switches turn the guarantees on and off."] : []),
      ...facts.counters
        .filter(({ id }) => deciding === null || deciding === id)
        .map(({ id, copies }) => `${id} has ${copies["day"]?.value ?? "no day"}.`),
      ...("visit" in facts && facts.visit
        ? [
            `${facts.visit.client} is at ${facts.visit.server}.`,
            deciding ? "" : facts.trail.slice(-3).map(labelOf).join(", "),
          ]
        : []),
    ].join(" "),
  Picture: ({ facts, ...props }) =>
    "customers" in facts ? (
      <Busy facts={facts} {...props} />
    ) : (
      <OneVisit facts={facts} {...props} />
    ),
} satisfies Drawing<Street | BusyStreet>;
