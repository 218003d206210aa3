/** The park where the party is planned: a notice board for each replica, its guest, and the updates between them. */
import type { ReactNode } from "react";
import type { Party } from "../../../lessons/consistency-models/illustrations.ts";
import {
  At,
  Bubble,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Handle,
  hueOf,
  Person,
  Speech,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Basket, BASKETS, Held } from "./parts/Basket.tsx";
import { Drivers } from "./parts/Drivers.tsx";
import { Ledger } from "./parts/Ledger.tsx";
import { MODEL_HUES, Park, Wall } from "./parts/Props.tsx";
import {
  driversIn,
  isSecondLook,
  isVanSettled,
  reactionOf,
  turnoutOf,
  withWait,
} from "./parts/reaction.ts";
import { causesOf, guestOf } from "./parts/causes.ts";
import { Route } from "./parts/Route.tsx";
import { Sign, SIGN } from "./parts/Sign.tsx";
import { Balloons, Fork, Tables } from "./parts/Turnout.tsx";
import { Waits } from "./parts/Waits.tsx";

/**
 * The layouts, by height. `inset` is how far the outer boards are from the edges, `arc` is the height of the longest
 * link, and `guest` is a person's height. The two short layouts have no arcs.
 */
const LAYOUTS = {
  450: { inset: 125, signY: 200, scale: 1.5, arc: 84, guestY: 384, guest: 88, size: 16 },
  330: { inset: 62, signY: 136, scale: 1, arc: 48, guestY: 237, guest: 54, size: 13 },
  190: { inset: 215, signY: 88, scale: 1.15, arc: 0, guestY: 122, guest: 72, size: 14 },
  170: { inset: 60, signY: 50, scale: 1, arc: 0, guestY: 136, guest: 48, size: 13 },
} as const;

/** Returns how far a link sags if messages take this many µs to cross it. A slower link is longer. */
const sagOf = (delay: number) => (delay - 20_000) / 3_200;

function Picture({ facts, width, height, messages, deciding }: PictureProps<Party>) {
  const { actionOn, nodeOf, isForChild, isChallenge, isCut, you } = useEnvironment();
  const {
    replicas,
    requests,
    delay,
    isLab,
    model = "",
    stamped = [],
    applied,
    toSequencer,
  } = facts;
  const { inset, signY, scale, arc, guestY, guest, size } = {
    ...LAYOUTS[height as keyof typeof LAYOUTS],
    // On a phone, the lab's speech bubbles need a third line.
    ...(isLab && height === 330 && { signY: 108, arc: 34, guestY: 223 }),
  };
  const [halfWidth, halfHeight] = [(scale * SIGN.width) / 2, (scale * SIGN.height) / 2];
  const sideOf = (id: string) => Number(id.slice(1)) - 2;
  const xOf = (id: string) => width / 2 + sideOf(id) * (width / 2 - inset);
  const isVan = ["bob", "carol"].includes(requests.at(-1)?.key ?? "");
  const held =
    height === 450 && !isLab
      ? /^holding (Cake|Pie)$/.exec(nodeOf("n3")?.view.caption ?? "")?.[1]
      : undefined;
  const isEverywhere = (value: string) =>
    replicas.every((id) => nodeOf(id)?.view.cells.some(({ text }) => text.endsWith(value)));
  // Stacked runs compare two models, and a weaker one pays for its quick answers with copies that differ.
  const isAgreed = new Set(replicas.map((id) => nodeOf(id)?.view.cells[0]?.text)).size === 1;
  // On a phone, a warning would crowd the van's claims or cover the button on the link to the guest.
  const hasWarningOn = (id: string) =>
    (id !== "n3" || !held) &&
    (isLab || width > 500 || (!isVan && !actionOn({ type: "link", from: id, to: guestOf(id) })));
  const isRoomBelow = width > 500 || (height === 330 && !isLab);
  const drivers = driversIn(requests);
  // Catching up after a stale read is a coincidence, so it doesn't get the party that a fix gets.
  const isLate = model === "Sequential" && !isChallenge && isSecondLook(requests);
  const turnout = turnoutOf(deciding || isLate || isCut("n1", "n3") ? [] : requests);
  const isPartyOn = turnout.size === 1 && [...turnout.keys()].every(isEverywhere);
  // The final challenge's storm ends at the party, once all three friends have the new day.
  const isFinale = isChallenge && isPartyOn && turnout.get("Sun")?.length === 3;
  const usualReactionOf = (id: string) =>
    (deciding ?? id) === id
      ? reactionOf(guestOf(id), requests, nodeOf(guestOf(id))?.annotation === "stale")
      : null;
  const outcomeAt = (id: string) => {
    if (isLab || deciding !== null || delay !== undefined) return undefined;
    const mood = usualReactionOf(id)?.mood;
    // In the role-play, a stale answer can be the right choice, so it doesn't turn the board red.
    if (mood === "sad" || (mood === "worried" && turnout.size > 1 && !you)) return "bad";
    return isPartyOn || (isVan && id !== "n1" && isVanSettled(requests)) ? "good" : undefined;
  };
  const news = messages.filter(
    ({ label, from, to, fate }) =>
      !label.startsWith("ack") &&
      (!deciding || to === deciding || from === deciding) &&
      // A deciding replica can't see the new day, which is still far away in every decision.
      (!deciding || (fate !== "arrived" && !label.endsWith("Sun"))),
  );

  /** Makes a square around a node clickable, in the lab and the final challenge. */
  const clickable = (id: string, x: number, y: number, half: number, children: ReactNode) =>
    isLab || isChallenge ? (
      <Clickable
        subject={{ type: "node", id }}
        x={x - half}
        y={y - half}
        width={2 * half}
        height={2 * half}
      >
        {children}
      </Clickable>
    ) : (
      children
    );

  const route = (a: string, b: string, from: Point, to: Point, bend: number) => (
    <Route
      key={a + b}
      {...{ a, b, from, to, bend, facts, news, deciding, width, arc, scale, size, isVan, held }}
    />
  );

  const guestX = (id: string) =>
    xOf(id) + { 450: -38, 330: 0, 190: 150 * sideOf(id), 170: 28 * sideOf(id) }[height as 450];
  const guests = replicas.filter((id) => !isFinale && (id !== "n1" || !(isVan || toSequencer)));
  return (
    <>
      <Park
        width={width}
        height={height}
        horizon={signY + halfHeight - 6}
        hue={MODEL_HUES[model]}
      />
      {model && !isForChild && (height === 450 || (isChallenge && height === 330)) && (
        <At scale={height === 450 ? 1 : 0.75}>
          <Clickable
            subject={{ type: "choice", label: "model" }}
            x={5}
            y={5}
            width={142}
            height={42}
          >
            <path d="M30 0 v14 M122 0 v14" strokeWidth={2} style={{ stroke: EDGE }} />
            <Chip
              x={76}
              y={26}
              width={128}
              text={model}
              hue={MODEL_HUES[model]}
              look="solid"
              size={18}
            />
          </Clickable>
        </At>
      )}
      {arc === 0 &&
        stamped.map(({ value, counter, by }, i) => {
          const isWinner = isEverywhere(value);
          const isLost =
            !isWinner && stamped.some((one) => one.counter === counter && isEverywhere(one.value));
          const fate = width < 500 ? "" : isWinner ? " wins" : isLost ? " lost" : "";
          return (
            <Explained key={value} as={!isWinner && "Dashed write: it hasn’t won at every replica"}>
              <Chip
                x={width / 2}
                y={signY + 26 + 26 * i}
                text={isForChild ? `${by}’s ${value}` : `${value}${fate}: time ${counter} at ${by}`}
                hue={isLost ? "gray" : hueOf(value)}
                look={isWinner ? "solid" : "open"}
                size={13}
              />
            </Explained>
          );
        })}
      {arc === 0 && isCut("n1", "n3") && (
        <Chip
          x={width / 2}
          y={height - (width > 500 ? 17 : 24)}
          text={[isForChild ? "Signs" : "Copies", isAgreed ? "match" : "differ"].join(
            width > 500 ? " " : "\n",
          )}
          hue={isAgreed ? "good" : "warning"}
          size={size}
        />
      )}
      {replicas.map((id) => (
        <At key={id} x={xOf(id)} y={signY} scale={scale}>
          {clickable(
            id,
            0,
            0,
            59,
            <Sign
              id={id}
              isHidden={deciding !== null && deciding !== id}
              hasWarning={hasWarningOn(id)}
              roomyScale={isRoomBelow ? scale : undefined}
              showsClaims={isVan || isLab === true}
              showsFood={requests.some(({ key }) => key === "y")}
              outcome={outcomeAt(id)}
            />,
          )}
        </At>
      ))}
      {deciding !== null && (
        <>
          {[...new Set(news.map(({ value }) => value))].map((value = "") => (
            <Clickable
              key={value}
              subject={{ type: "choice", label: `Apply ${value}` }}
              x={xOf(deciding) - halfWidth - 3}
              y={signY - halfHeight - 3}
              width={2 * halfWidth + 6}
              height={2 * halfHeight + 6}
            />
          ))}
          <Basket {...BASKETS[height as 450]} />
        </>
      )}
      {replicas.length === 2 && isCut("n1", "n3") && (
        <At x={width / 2} y={signY + halfHeight + 12} scale={scale}>
          <Wall rows={arc > 0 ? 13 : 5} />
        </At>
      )}
      {height === 450 && replicas.length === 3 && isCut("n1", "n3") && isCut("n2", "n3") && (
        <At x={(xOf("n2") + xOf("n3")) / 2} y={signY + halfHeight + 12}>
          <Wall rows={11} />
        </At>
      )}
      {isChallenge && isCut("n1", "n3") && (
        <Emblem
          name="cloud-with-lightning-and-rain"
          x={width - 40 * scale}
          y={38 * scale}
          size={52 * scale}
        />
      )}
      {toSequencer && (
        <At x={width > 500 ? 22 : 4} y={signY + halfHeight + 21 * scale + 3}>
          <Waits
            requests={requests}
            {...(width > 500
              ? { width: 220, height: 136, size: 16 }
              : { width: 126, height: 118, size: 13 })}
          />
        </At>
      )}
      {isFinale && (
        <At x={width / 2} y={height - 52 * scale} scale={scale}>
          <Tables turnout={turnout} />
          {[-1, 1].map((side) => (
            <g key={side} transform={`scale(${side} 1) translate(-126 0)`}>
              <Balloons />
            </g>
          ))}
        </At>
      )}
      {held && <Held food={held} causes={causesOf(facts, held, applied?.["n3"])} />}
      {applied &&
        model !== "Eventual" &&
        replicas.length === 2 &&
        arc > 0 &&
        !isCut("n1", "n3") && (
          <At x={width / 2} y={width > 500 ? signY - halfHeight + 4 : signY + 24}>
            <Ledger replicas={replicas} applied={applied} isWide={width > 500} />
          </At>
        )}
      {height === 450 && replicas.length === 2 && (
        <At x={width / 2 + 4} y={guestY + 2}>
          <Tables turnout={turnout} />
        </At>
      )}
      {isVan && (
        <At x={xOf("n1") - 8 * (scale - 1)} y={guestY + (width > 500 ? -5 : 34)} scale={scale}>
          <Drivers drivers={drivers} />
        </At>
      )}
      {guests.map((id) => {
        const client = guestOf(id);
        const [x, side] = [guestX(id), sideOf(id)];
        const usual = usualReactionOf(id);
        // The toy ends after C has caught up, so a stale reader has to say what she saw.
        const isOutdated = delay !== undefined && usual?.mood === "worried";
        const reaction = isOutdated
          ? { ...usual, text: `${id} had Sat\nwhen I asked` }
          : toSequencer
            ? withWait(usual, client, requests)
            : isLate && usual && client === requests.at(-1)!.client
              ? ({
                  text: `Oh, now\nit’s ${requests.at(-1)!.value}.`,
                  mood: "happy",
                  hue: undefined,
                  hasFork: false,
                } as const)
              : usual;
        // The neutral face has a slight smile, which doesn't suit a wait, an old plan, or copies that differ.
        const isAtEase = !reaction && (isAgreed || deciding !== null);
        const mood = reaction?.mood ?? "neutral";
        const bubble = {
          450: { x: x + 34, y: guestY - 14, side: "right" },
          330: { x, y: guestY + 42, side: "below" },
          190: { x, y: guestY - 40, side: "above" },
          170: { x: x - 20 * side, y: guestY, side: side < 0 ? "right" : "left" },
        } as const;
        // The link starts below the board's warning, so that it doesn't cross the words.
        const hasWarning = nodeOf(id)?.view.severity === "warning" && !held && hasWarningOn(id);
        const gap = hasWarning ? (isRoomBelow ? 4 + 23 / scale : 16) : height === 450 ? 14 : 0;
        const [from, to]: [Point, Point] =
          height === 190
            ? [
                [xOf(id) + side * halfWidth, guestY - 10],
                [x - side * 26, guestY - 10],
              ]
            : [
                [x, signY + halfHeight + gap * scale],
                [x, guestY - guest / 2],
              ];
        return (
          <g key={id}>
            {gap > 0 && !hasWarning && (
              <path
                d={`M${x} ${signY + halfHeight + 2} V${from[1]}`}
                strokeWidth={2}
                style={{ stroke: FAINT }}
              />
            )}
            {arc > 0 && (
              <At x={x - 0.6 * guest} y={guestY} scale={guest / 88}>
                {isPartyOn && <Balloons />}
                {reaction?.hasFork && <Fork />}
                {isVan && drivers.includes(client) && <Emblem name="key" y={14} size={40} />}
              </At>
            )}
            {clickable(
              client,
              x,
              guestY,
              guest / 2,
              <Person
                id={client}
                x={x}
                y={guestY}
                size={guest}
                mood={isLab ? undefined : mood === "neutral" && !isAtEase ? "waiting" : mood}
              />,
            )}
            <Chip
              x={x}
              y={Math.min(height - 11, guestY + guest / 2 + 4)}
              text={client}
              size={size}
            />
            {toSequencer && width > 500 && (
              <Chip
                x={xOf(id) + 66}
                y={guestY - 62}
                text={`${toSequencer[id]! / 1000} ms to n1`}
                size={14}
              />
            )}
            {isLab && (
              <Speech {...bubble[height as 450]} id={client} size={Math.min(size, 15)} max={98} />
            )}
            {reaction && (
              <Bubble
                {...bubble[height as 450]}
                text={reaction.text}
                hue={reaction.hue}
                size={Math.min(size, 15)}
                max={98}
              />
            )}
            {route(id, client, from, to, 0)}
          </g>
        );
      })}
      {replicas.flatMap((a, i) =>
        replicas
          .slice(i + 1)
          .toReversed()
          .map((b) => {
            if (arc === 0)
              return route(
                a,
                b,
                [xOf(a) + halfWidth, signY],
                [xOf(b) - halfWidth, signY],
                delay === undefined ? 0 : -sagOf(delay),
              );
            const isLong = sideOf(b) - sideOf(a) === 2;
            // The long link swings wide of the notes on the two short ones.
            const isRoomy = height === 450 && replicas.length > 2;
            const [offset, y] = [
              isLong ? (isRoomy ? -0.8 * halfWidth : 0) : halfWidth / 3,
              signY - halfHeight - (isLong ? 12 : 4),
            ];
            const bow = isVan ? 60 * scale : (isRoomy ? 0.95 : 0.85) * arc;
            return route(a, b, [xOf(a) + offset, y], [xOf(b) - offset, y], isLong ? bow : arc / 4);
          }),
      )}
      {delay !== undefined && (
        <>
          <Text
            x={width / 2}
            y={signY - 26}
            text={isForChild ? "flying time" : `about ${delay / 1000} ms`}
            size={size}
          />
          <Handle setting="set delay" at={(value) => [width / 2, signY + sagOf(value)]} />
        </>
      )}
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
  describe: ({ facts: { replicas, requests }, deciding }) =>
    [
      `${replicas.join(" and ")} each keep the plan on a notice board.`,
      ...replicas
        .filter((id) => (deciding ?? id) === id)
        .map(guestOf)
        .flatMap((id) => {
          const reaction = reactionOf(id, requests, false);
          return reaction ? [`${id} says, “${reaction.text.replace("\n", " ")}”`] : [];
        }),
    ].join(" "),
  Picture,
} satisfies Drawing<Party>;
