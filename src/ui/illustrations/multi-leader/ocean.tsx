/** Two coasts, each with a leader and a traveler, and the writes that cross the ocean. A third leader is on an island. */
import type { Ocean } from "../../../protocols/multi-leader/illustrations.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  hueOf,
  Person,
  SCENERY,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Busy } from "./parts/Busy.tsx";
import { Cable } from "./parts/Cable.tsx";
import { Card, LEADER_HUES } from "./parts/Card.tsx";
import { Coasts, Sailboat } from "./parts/Coasts.tsx";
import { Edit } from "./parts/Edit.tsx";
import { NARROW, WIDE } from "./parts/layout.ts";
import { useMood } from "./parts/mood.ts";
import { Remark } from "./parts/Remark.tsx";
import { withoutRetried } from "./parts/retries.ts";
import { Building, BUILDING, hasArrivals, Ticket } from "./parts/Shore.tsx";
import { Strip } from "./parts/Strip.tsx";
import { Verdict } from "./parts/Verdict.tsx";
import { Winder } from "./parts/Winder.tsx";

/** Where a postcard from the west coast to the island starts and ends, in the wide picture. It stays beside its cable. */
const ISLAND_ROUTE: readonly [Point, Point] = [
  [208, 250],
  [238, 288],
];

/** A link with a longer delay than this, in simulated µs, gets a snail in the final challenge. */
const SLOW = 1e6;

/** Says that a leader knew about the write that it replaced, if one did. */
function knowledgeOf({ sites, rule }: Ocean): string | null {
  const site = sites.find(({ id, got }) => got.length === 2 && got[1]!.by === id);
  if (!site || rule === "timestamps" || rule === "merge") return null;
  return `${site.id} already had ${site.got[0]!.value}\nwhen it accepted ${site.got[1]!.value}`;
}

const hasNuts = ({ value }: { readonly value: string }) => value.includes("nuts");

function Trip({ facts, width, height, time, messages, deciding }: PictureProps<Ocean>) {
  const { nodeOf, isCut, actionOn, you, isForChild, isChallenge, isPlanning } = useEnvironment();
  const moodOf = useMood();
  const { sites, rule, flights } = facts;
  const isWide = width > 500;
  const { coast, site, scale, person, tall, ticket, props, seaY, size, tracks } = isWide
    ? WIDE
    : NARROW;
  const mirror = (side: number, [x, y]: Point): Point => [side ? width - x : x, y];
  const hasIsland = sites.length > 2;
  const wall = site[0] + scale * BUILDING.side;
  const base = site[1] + scale * BUILDING.bottom;
  const cableY = site[1] - 10 * scale;
  const islandY = seaY + (isWide ? 4 : -8);
  const cardOf = (label: string, from: string) =>
    sites.find(({ id }) => id === from)?.got.findLast(({ value }) => value === label);
  // A write that echoes back to its own leader tells that leader nothing. A client's write gets its city's color.
  const news = withoutRetried(messages)
    .filter(({ label, from, to }) => label !== "no news" && cardOf(label, from)?.by !== to)
    .map((one) => ({ ...one, value: one.value ?? /^write (\w+)$/.exec(one.label)?.[1] }));
  const flying = news.filter(({ fate, from }) => fate === "flying" && from !== deciding);
  const unlanded = news.filter(({ fate }) => fate !== "arrived");
  const canSabotage =
    isPlanning === true && actionOn({ type: "link", from: "c2", to: "n1" }) !== null;
  const canCutIsland = actionOn({ type: "link", from: "n1", to: "n3" }) !== null;
  // A write on its way to the island is a postcard instead of a label, if it has room and covers no scissors.
  const hasIslandCards = isWide && !canCutIsland;
  const islandMail = hasIslandCards ? news.filter(({ fate }) => fate !== "flying") : news;
  const islandCards = hasIslandCards
    ? flying.filter(({ from, to, label }) => to === "n3" && cardOf(label, from))
    : [];
  const first = sites[2]?.got.length === 1 ? sites[2].got[0]!.value : null;
  const late = first && !deciding && islandCards.find(({ label }) => label !== first);
  // On a phone, the island's comparison touches Alice's cable, so it waits until cables can't be clicked.
  const hasIslandVerdict = (sites[2]?.got.length ?? 0) > 1 && (isWide || !canCutIsland);
  const isCrossing = flying.some(({ from, to }) => from[0] === to[0]);
  const knowledge =
    isWide && you === null && !isCrossing && !isForChild && !hasIsland ? knowledgeOf(facts) : null;

  const plans = sites.flatMap(({ row }) => (row.length === 1 ? row[0]!.value : []));
  const disagrees =
    (rule === "overwrite" || rule === "home") && new Set(plans).size > 1 && !isCrossing;
  // The comparison is East's, unless West has just resolved a conflict, or has one that the learner caused.
  const resolver =
    rule === "vectors" && you === null && !isForChild
      ? sites.find(({ id, got, row }) => got.length > 2 && row.length === 1 && row[0]!.by === id)
      : undefined;
  const torn = sites.find(({ row }) => row.length > 1);
  const featured =
    rule === "merge" ? (torn ?? sites[0]) : ((you === null ? resolver : torn) ?? sites[1]);
  const canCut = actionOn({ type: "link", from: "c1", to: "n2" }) !== null;
  const hasConflict = rule === "home" && sites.some(({ row }) => row.length > 1);
  const areNutsGone =
    !nodeOf("c2")?.outcomes?.latest.text.includes("nuts") &&
    rule === "merge" &&
    sites.every(({ row, got }) => got.some(hasNuts) && !row.some(hasNuts));
  // With a single leader, a client has nowhere else to send a write that doesn't get through.
  const isStranded = (id: string): boolean =>
    facts.isSingle === true && news.some(({ from, fate }) => from === id && fate === "lost");
  const hasLost = (id: string): boolean =>
    isStranded(id) || (deciding === null && rule !== "merge" && flights[id]?.fate === "lost");
  // The boat leaves before a comparison or a cable needs its place. On a phone, it leaves once someone has a ticket.
  const isCalm =
    (isWide || Object.keys(flights).length === 0) &&
    !isChallenge &&
    !hasIsland &&
    !disagrees &&
    !isCut("c1", "n2") &&
    (isWide || !facts.isSingle) &&
    !canCut &&
    (deciding !== null || sites.every(({ got }) => got.length < 2));

  return (
    <>
      <Coasts width={width} height={height} coast={coast} losses={["c1", "c2"].map(hasLost)} />
      {isCalm && <Sailboat x={width / 2} y={height - 34 * props} scale={props} />}
      {isForChild && isCut("n1", "n2") && isCut("c2", "n1") && (
        <Emblem
          name="cloud-with-lightning-and-rain"
          x={width / 2}
          y={cableY / 2 - 4}
          size={cableY - 24}
        />
      )}
      {areNutsGone && (
        <At x={width / 2} y={height - 54 * scale} scale={scale}>
          <Emblem name="peanuts" x={-22} y={-16} size={46} />
          <Sailboat x={0} y={0} scale={1.6} hasJib={false} />
          <Bubble x={-22} y={-78} shift={22} text="Aw, nuts." size={15} />
        </At>
      )}
      {hasIsland && (
        <ellipse
          cx={width / 2}
          cy={islandY + 38 * props}
          rx={82 * props}
          ry={32 * props}
          style={{ fill: SCENERY.sand }}
        />
      )}
      {sites.map((one, i) => {
        const [x, y] = i < 2 ? mirror(i, site) : [width / 2, islandY];
        return (
          <At key={one.id} x={x} y={y} scale={i < 2 ? scale : props}>
            <Building
              site={one}
              rule={rule}
              hue={LEADER_HUES[i]!}
              time={time}
              isSingle={facts.isSingle}
              isHidden={deciding !== null && deciding !== one.id}
            />
          </At>
        );
      })}
      <Cable
        a="n1"
        b="n2"
        from={[wall, cableY]}
        to={[width - wall, cableY]}
        // A cut stops both leaders' writes, so a label for only one of them would mislead.
        messages={isCut("n1", "n2") ? [] : news.filter(({ fate }) => hasIsland || fate === "lost")}
      />
      {canSabotage && isWide && (
        <>
          <Chip
            x={width / 2}
            y={cableY - 40}
            text={`n1–n2: ${facts.delay > SLOW ? "slow" : "normal"}`}
            size={18}
          />
          <Chip
            x={width / 2}
            y={seaY - 20}
            text={`c2–n1: ${isCut("c2", "n1") ? "cut" : "working"}`}
            size={18}
          />
        </>
      )}
      {isChallenge && facts.delay > SLOW && (
        <Emblem name="snail" x={width / 2} y={cableY} size={30} />
      )}
      {[0, 1].map((side) => {
        const [leader, client, far] = [`n${side + 1}`, `c${side + 1}`, `n${2 - side}`];
        const [x, y] = mirror(side, person);
        const flight = rule === "merge" ? undefined : flights[client];
        const isKnown = deciding === null || deciding === leader;
        const own = sites[side];
        const gap = isKnown && own && hasArrivals(own, rule) ? 30 * scale : 0;
        const usesFar =
          ((rule === "home" || canSabotage) && far === "n1") ||
          ((rule === "overwrite" || rule === "home") &&
            actionOn({ type: "link", from: client, to: far }) !== null) ||
          isCut(client, far) ||
          news.some(({ from, to }) => from === client && to === far);
        const isInFlight = flying.some(({ from, to }) =>
          [from, to].every((id) => id === client || id === far),
        );
        const toIsland = {
          from: mirror(side, [wall, base - 20]),
          to: mirror(side, [
            width / 2 - (isWide ? 56 : 36) * props,
            islandY - (isWide ? 65 : 72) * props,
          ]),
        };
        const mail = islandCards.findLast(({ from }) => from === leader);
        const [ticketX, ticketY] = mirror(side, ticket);
        const bubble = isWide
          ? ({
              x: mirror(side, [person[0] - 27, 0])[0],
              y: y - 42,
              shift: -6,
              side: side ? "right" : "left",
            } as const)
          : ({
              x: mirror(side, [79, 0])[0],
              y: y - 30,
              side: "above",
              shift: side ? 15 : -15,
            } as const);
        const heard = nodeOf(client)?.outcomes?.latest.text ?? "";
        const hasNutsBack = heard.includes("nuts") && nodeOf(client)?.annotation === "wrong";
        return (
          <g key={client}>
            <Cable
              a={client}
              b={leader}
              from={[x, y - tall / 2]}
              to={[x, base + gap]}
              messages={unlanded}
              hasLabel={false}
            />
            {hasIsland && <Cable a={leader} b="n3" {...toIsland} messages={islandMail} />}
            {mail && <Arrow {...toIsland} hue={hueOf(mail.label)} width={4} isDashed />}
            {usesFar && (
              <Cable
                a={client}
                b={far}
                from={mirror(side, [person[0] + tall / 2, y])}
                to={mirror(1 - side, [wall, base - 14])}
                bend={isWide ? -42 : side ? -38 : 38}
                messages={news}
                // On a phone, a label would cover the client's bubble in flight, or the leader's last two writes once it's lost.
                hasLabel={isWide || (!isInFlight && (gap === 0 || !isCut(client, far)))}
              />
            )}
            <Person
              id={client}
              x={x}
              y={y}
              size={tall}
              mood={
                isStranded(client)
                  ? "worried"
                  : hasNutsBack
                    ? side
                      ? "neutral"
                      : "sad"
                    : moodOf(client, flight)
              }
            />
            <Chip x={x} y={y + tall / 2 + 8} text={client} size={size} />
            {isKnown && (isWide || (!isPlanning && !hasIsland)) && (
              <Remark
                id={client}
                isBrief={!isWide && sites.some(({ got }) => got.length > 1)}
                {...{ rule, flight, disagrees, size }}
                {...bubble}
              />
            )}
            {rule === "merge" && own && (
              <At x={ticketX} y={ticketY} scale={props}>
                <Edit site={own} />
              </At>
            )}
            {flight && isKnown && (
              <At x={ticketX} y={ticketY} scale={props}>
                <Ticket flight={flight} />
              </At>
            )}
            {(rule === "timestamps" || isPlanning) && (
              <At x={mirror(side, site)[0]} y={base + gap + 38}>
                <Winder id={leader} isWide={isWide} />
              </At>
            )}
          </g>
        );
      })}
      {!hasIsland &&
        !isCrossing &&
        !deciding &&
        !knowledge &&
        rule !== "home" &&
        rule !== "merge" &&
        !isChallenge &&
        !isCut("n1", "n2") &&
        [0, 1].map((side) => {
          // A write that has crossed leaves an arrow behind.
          const landed = news.findLast(
            ({ from, to, fate, label }) =>
              fate === "arrived" &&
              from === `n${side + 1}` &&
              to === `n${2 - side}` &&
              cardOf(label, from)?.by === from,
          );
          const y = cableY + (side ? 18 : -18) * scale;
          return (
            landed && (
              <g key={side}>
                <Arrow
                  from={mirror(side, [wall, y])}
                  to={mirror(1 - side, [wall, y])}
                  gap={4}
                  width={3 * scale}
                  hue={hueOf(landed.label)}
                />
                <Chip
                  x={width / 2}
                  y={y}
                  text={landed.label.replaceAll("+", ", ")}
                  hue={hueOf(landed.label)}
                  size={isWide ? 18 : 13}
                />
              </g>
            )
          );
        })}
      {(disagrees || hasConflict) && (
        <Chip
          x={width / 2}
          y={height - (isWide ? 44 : 30)}
          text={hasConflict ? "Conflict!" : `They disagree:\n${plans.join(" or ")}?`}
          hue="bad"
          look="solid"
          size={isWide ? 18 : 13}
        />
      )}
      {knowledge && !disagrees && (
        <Chip x={width / 2} y={52} text={knowledge} hue="gray" size={18} />
      )}
      {!hasIsland && !deciding && featured && (
        <At x={width / 2} y={seaY} scale={scale}>
          <Verdict site={featured} rule={rule} isRoomy={isWide} />
        </At>
      )}
      {late && (
        <Chip
          x={width / 2}
          y={cableY + 62}
          text={`${first} reached n3 first.\n${late.label} is still on its way.`}
          hue="warning"
          size={17}
        />
      )}
      {islandCards.map(({ id, from, label, progress }) => {
        const card = cardOf(label, from);
        const [x, y] = mirror(from === "n1" ? 0 : 1, along(...ISLAND_ROUTE, progress));
        return (
          card && (
            <At key={id} x={x} y={y} scale={1.1}>
              <Card card={card} rule={rule} />
            </At>
          )
        );
      })}
      {hasIslandVerdict && (
        <At x={isWide ? width / 2 : 56} y={cableY + (isWide ? 72 : 124)} scale={isWide ? 1.2 : 1}>
          <Verdict site={sites[2]!} rule={rule} />
        </At>
      )}
      {!hasIsland &&
        flying.map(({ id, from, to, label, progress }) => {
          const card = to.startsWith("n") ? cardOf(label, from) : undefined;
          // A narrow sea has room for only the newest postcard in each direction.
          const newest = flying.findLast((one) => one.from === from && one.to === to);
          if (!card || (!isWide && newest?.id !== id)) return null;
          const side = from === "n1" ? 0 : 1;
          const start = wall + 36 * props;
          const [x] = mirror(side, [start + (width - 2 * start) * progress, 0]);
          return (
            <At key={id} x={x} y={cableY + tracks[side]} scale={props}>
              <path
                d="M30 -9 l9 9 l-9 9 Z"
                transform={side ? "scale(-1 1)" : undefined}
                style={{ fill: color("ink") }}
              />
              <Card card={card} rule={rule} />
            </At>
          );
        })}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts: { sites }, deciding }) =>
    sites
      .filter(({ id }) => deciding === null || deciding === id)
      .map(
        ({ id, row }) =>
          `${id} has ${row.map(({ value }) => value).join(" and ") || "no plan yet"}.`,
      )
      .join(" "),
  Picture: (props) =>
    props.height < 200 ? (
      <Strip {...props} />
    ) : props.facts.targets ? (
      <Busy {...props} />
    ) : (
      <Trip {...props} />
    ),
} satisfies Drawing<Ocean>;
