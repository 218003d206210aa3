/** The messages that fly over the servers, with a key to them, and the faults that stop them. */
import {
  along,
  Arrow,
  At,
  Chip,
  color,
  EDGE,
  Envelope,
  Explained,
  Link,
  Mark,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
  type Traveler,
} from "../../kit/index.ts";
import { hueOfCampaign } from "./campaign.ts";
import type { Layout } from "./layout.ts";
import { landingOf, routeOf } from "./route.ts";
import { Wall, wallAlong } from "./Wall.tsx";

interface Kind {
  readonly name: string;
  readonly label: RegExp;
  readonly hue: Hue;
}

const KINDS: readonly Kind[] = [
  { name: "vote for me?", label: /^(vote for me|would you)/, hue: "ink" },
  { name: "vote", label: /^(vote for|would vote)/, hue: "good" },
  { name: "no", label: /^(no\b|would not)/, hue: "gray" },
  { name: "heartbeat", label: /^(heartbeat|still here|I’m the)/, hue: "orange" },
  { name: "new plan", label: /^(copy|book|pick)/i, hue: "blue" },
  { name: "ok", label: /^(stored|done)$/, hue: "good" },
];

/** What is written on each kind of slip. */
const SIGNS: Readonly<Record<string, string>> = {
  "vote for me?": "M-4 -3 C-4 -9 7 -8 3 -2 L0 1.5 M0 6 V6.2",
  vote: "M-5 0 L-1.5 4.5 L5 -5",
  no: "M-4 -4 L4 4 M4 -4 L-4 4",
};

const kindOf = ({ label }: Traveler): Kind | undefined =>
  KINDS.find((kind) => kind.label.test(label));

/** Returns the color of the campaign that a request or a vote belongs to. */
function campaignOf(message: Traveler): Hue | undefined {
  const name = kindOf(message)?.name;
  if (name === "vote") return hueOfCampaign(message.to);
  return name === "vote for me?" ? hueOfCampaign(message.from) : undefined;
}

interface TokenProps {
  readonly kind: Kind | undefined;
  readonly size: number;
  readonly campaign?: Hue | undefined;
}

function Token({ kind, size, campaign }: TokenProps) {
  if (!kind) return <circle r={size / 7} style={{ fill: color("gray") }} />;
  if (kind.name === "new plan" || kind.name === "ok")
    return <Envelope size={size} hue={kind.hue} />;
  const ink = color(kind.hue);
  return (
    <At scale={size / 24}>
      {kind.name === "heartbeat" ? (
        <path d="M0 9 C-16 -2 -6 -14 0 -5 C6 -14 16 -2 0 9 Z" style={{ fill: ink }} />
      ) : (
        <g
          strokeWidth={1.4}
          style={{
            fill: campaign ? tint(campaign, 0.3) : SURFACE,
            stroke: kind.name === "vote" ? EDGE : ink,
          }}
        >
          <rect x={-9} y={-11} width={18} height={22} rx={2.5} />
          <path d={SIGNS[kind.name]} strokeWidth={2.8} style={{ fill: "none", stroke: ink }} />
        </g>
      )}
    </At>
  );
}

/** Leaves out the routine messages that would hide the ones that decide an election. */
function decisive(
  messages: readonly Traveler[],
  { seated }: Layout,
  isBooking: boolean,
): readonly Traveler[] {
  const serverOf = (id: string) => seated.find((server) => server.id === id);
  const isAboutVotes = (one: Traveler): boolean => (kindOf(one)?.name ?? "") in SIGNS;
  const areRivals = ({ from, to }: Traveler): boolean =>
    [from, to].every((id) => serverOf(id)?.vote === id) &&
    serverOf(from)?.term === serverOf(to)?.term;
  // A refusal stops mattering once its receiver has won or has voted for another server.
  const isMoot = (one: Traveler): boolean =>
    kindOf(one)?.name === "no" &&
    (serverOf(one.to)?.role === "leader" ||
      (one.fate === "arrived" && serverOf(one.to)?.vote !== one.to));
  // A message to a crashed server matters only if it's Alice's, if it's a vote request on its way, or if that server
  // crashed just after it voted.
  const isWasted = (message: Traveler): boolean =>
    serverOf(message.to)?.role === "down" &&
    message.from !== "c1" &&
    !(message.fate === "flying" && kindOf(message)?.name === "vote for me?") &&
    !messages.some((one) => one.from === message.to && kindOf(one)?.name === "vote");
  const kept = messages.filter(
    (one) =>
      one.fate === "lost" ||
      (kindOf(one) && !isMoot(one) && !isWasted(one) && !(isAboutVotes(one) && areRivals(one))),
  );
  const flying = kept.filter(({ fate }) => fate === "flying");
  const without = (...names: string[]) =>
    kept.filter((one) => !names.includes(kindOf(one)?.name ?? ""));
  if (flying.some((one) => kindOf(one)?.name === "vote for me?")) return without("heartbeat", "no");
  // The heartbeats of two leaders in one term would bury both crowns, and a sole leader's would bury a booking's
  // copies, which refill the timers too.
  const isCopying = isBooking && flying.some(({ label }) => label.startsWith("copy"));
  const [first, second] = seated.filter(({ role }) => role === "leader");
  if (flying.some(isAboutVotes) || (second ? first?.term === second.term : isCopying))
    return without("heartbeat");
  // A round of heartbeats stays whole until its last one arrives.
  const isRound =
    flying.length > 0 &&
    flying.every((one) => kindOf(one)?.name === "heartbeat" && one.from === flying[0]!.from);
  return kept.filter(
    (one) =>
      one.fate !== "arrived" ||
      (kindOf(one)?.name === "heartbeat"
        ? isRound && one.from === flying[0]!.from
        : flying.length === 0),
  );
}

interface MailProps {
  readonly layout: Layout;
  readonly messages: readonly Traveler[];
  readonly terms: Readonly<Record<number, number>>;
  readonly rivals: readonly string[] | undefined;
  readonly deciding: string | null;
  readonly isLab: boolean;
  /** Whether the key stays between two rounds of heartbeats. */
  readonly isKeyKept: boolean;
}

export function Mail({ layout, messages, terms, rivals, deciding, isLab, isKeyKept }: MailProps) {
  const { isCut, isCutEitherWay, actionOn, nodeOf, you, isForChild } = useEnvironment();
  const { seated, isWide, width, seatOf, enclosure } = layout;
  const ids = seated.map(({ id }) => id);
  const isSevered = (a: string, b: string): boolean => isCut(a, b) && isCut(b, a);
  const isEnclosed = (id: string): boolean => enclosure?.ids.includes(id) ?? false;
  const links = ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));
  const cut = links.filter(([a, b]) => isSevered(a, b));
  // The lab has every link between servers and any cut link of Alice's, except for those that cross the wall.
  const alices = ids
    .filter((id) => !isEnclosed(id))
    .flatMap((id) => (isCutEitherWay("c1", id) ? [["c1", id] as const] : []));
  // A lesson has intact links only in an exercise. All ten would make a tangle,
  // so an election has the links from candidates to voters, and any other exercise has the short ones.
  const isOffered = (from: string, to: string): boolean =>
    (rivals ? rivals.includes(from) !== rivals.includes(to) : seatOf(to) - seatOf(from) <= 2) &&
    actionOn({ type: "link", from, to }) !== null;
  const pairs = isLab
    ? [...links.filter(([a, b]) => isEnclosed(a) === isEnclosed(b)), ...alices]
    : alices.length === ids.length
      ? alices
      : enclosure
        ? []
        : links.filter(([a, b]) => isSevered(a, b) || isOffered(a, b));
  // A delivered message rests on its receiver, where a leader has its crown.
  const hasRoom = ({ to }: Traveler): boolean =>
    seated.some(({ id, role }) => id === to && role !== "leader");
  const isScene = !isLab && you === null;
  // A roof leaves room for a cross but not for a token, so the last loss stays until the next one replaces it.
  const visible = messages.filter(
    ({ from, to, fate }) =>
      !(isScene && enclosure?.hasRoof && fate === "flying" && isSevered(from, to)),
  );
  const isLatest = (one: Traveler, i: number): boolean =>
    !visible.slice(i + 1).some(({ from, to }) => from === one.from && to === one.to);
  // A role-play is about the learner's messages, but a rival's refusal would give a decision away.
  // Losses, refusals, and a scene's heartbeats leave a mark.
  const current = visible.filter(
    (one, i) =>
      (deciding === null
        ? you === null || one.from === you || one.to === you
        : one.to === deciding && kindOf(one)?.name !== "no") &&
      (one.fate === "flying" ||
        (deciding === null &&
          isLatest(one, i) &&
          (one.fate === "lost"
            ? isCut(one.from, one.to)
            : hasRoom(one) &&
              (kindOf(one)?.name === "no" ||
                (isScene && cut.length === 0 && kindOf(one)?.name === "heartbeat"))))),
  );
  const isCampaigning = current.some((one) => kindOf(one)?.name === "vote for me?");
  // A message on a cut link would hide its scissors. At a wall, each sender's longest arch stands for the rest.
  const lengthOf = ({ from, to }: Traveler): number => Math.abs(seatOf(to) - seatOf(from));
  const isDoomed = (one: Traveler): boolean =>
    isSevered(one.from, one.to) &&
    (!enclosure ||
      current.some(
        (other) =>
          other.from === one.from &&
          seatOf(other.to) >= 0 &&
          isSevered(other.from, other.to) &&
          lengthOf(other) > lengthOf(one),
      ));
  // The first message that brings a leader a higher term shows that term, and has a scene's sky to itself.
  // A pre-vote only proposes a term.
  const news = current.find(
    ({ id, from, to, fate, label }) =>
      fate === "flying" &&
      !label.startsWith("would") &&
      !isCut(from, to) &&
      seated.some(
        (server) => server.id === to && server.role === "leader" && (terms[id] ?? 0) > server.term,
      ),
  );
  const shown = !isScene
    ? current
    : news && !isCampaigning
      ? [news]
      : decisive(current, layout, Boolean(nodeOf("c1")?.waitingSince?.[0])).filter(
          (one) => !isDoomed(one),
        );
  // Every arrow is drawn before any token, so that no arrow crosses over one.
  const flights = shown.map((message) => {
    const { id, from, to, fate } = message;
    const kind = kindOf(message);
    const arch = routeOf(from, to, layout);
    // On a link that works in one direction, that direction flies above the lost replies.
    const isRaised =
      isCut(to, from) && !isCut(from, to) && Math.abs(seatOf(to) - seatOf(from)) <= 2;
    const hasLanded = fate === "arrived";
    const route = {
      from: arch.from,
      to: hasLanded ? landingOf(message, shown, layout) : arch.to,
      bend: arch.bend + (isRaised ? 1.2 * layout.arc * Math.sign(arch.bend) : 0),
    };
    const isLost = fate === "lost";
    const toWall = isCut(from, to) && !hasLanded ? wallAlong(route, layout) : undefined;
    const isBlocked = toWall !== undefined;
    // A token stays clear of its arrowhead, and of the tokens on the lowest arches.
    const [start, reach] = lengthOf(message) === 1 ? [0.2, 0.5] : [0.15, isWide ? 0.7 : 0.63];
    const share = isLost
      ? 0.5 + 0.25 * Number(isSevered(from, to))
      : hasLanded
        ? 1
        : start + reach * message.progress;
    const progress = isBlocked
      ? toWall * (isLost ? 1 : Math.min(0.8, 2 * message.progress))
      : share;
    const [x, y] = along(route.from, route.to, progress, route.bend);
    const campaign = campaignOf(message);
    // An arrow on a cut link ends at its token, because it will never reach the receiver.
    const extent = isCut(from, to) && !hasLanded ? progress : 1;
    return { id, route, kind, campaign, hasLanded, isLost, isBlocked, progress, extent, x, y };
  });
  const size = isWide ? 32 : 22;
  // Messages that would pile up at the wall share one token.
  const tokens = flights
    .filter(({ isLost }) => !isLost)
    .filter(
      ({ isBlocked, kind, x, y }, i, all) =>
        !isBlocked ||
        !all
          .slice(0, i)
          .some((other) => other.kind === kind && Math.hypot(other.x - x, other.y - y) < size),
    );
  // Losses that would pile up at the wall share the last one's cross, which is drawn over their arrows.
  const crosses = flights
    .filter(({ isLost }) => isLost)
    .filter(({ x, y }, i, all) =>
      all.slice(i + 1).every((other) => Math.hypot(other.x - x, other.y - y) > 18),
    );
  const tagged = !isLab && !isForChild && flights.find(({ id }) => id === news?.id);
  // A message of no kind is a reply, which is drawn as a dot.
  const kinds = [...KINDS, undefined].filter((kind) =>
    (isLab ? messages : shown).some((one) => one.fate !== "lost" && kindOf(one) === kind),
  );
  // The key stays between two rounds of heartbeats, because it would blink otherwise.
  if (isScene && isKeyKept && kinds.length === 0 && seated.some(({ role }) => role === "leader"))
    kinds.push(
      ...KINDS.filter(
        (kind) => kind.name === "heartbeat" && messages.some((one) => kindOf(one) === kind),
      ),
    );
  return (
    <>
      <Wall layout={layout} />
      {pairs.map(([a, b]) => (
        <Link key={a + b} a={a} b={b} {...routeOf(a, b, layout)} />
      ))}
      <g pointerEvents="none">
        {flights.map(
          ({ id, route, kind, campaign, hasLanded, isLost, isBlocked, progress, extent, x, y }) =>
            isLost ? (
              <g key={id}>
                <Arrow {...route} progress={progress} width={1.5} isDashed />
                {crosses.some((cross) => cross.id === id) && (
                  <Explained
                    as={!isBlocked && "Lost message: the network dropped it"}
                    forChild="Lost call: it never gets through"
                  >
                    <Mark kind="cross" x={x} y={y} size={isWide ? 20 : 16} />
                  </Explained>
                )}
              </g>
            ) : (
              (kind || you !== null) && (
                <g key={id} opacity={hasLanded ? 0.35 : 1}>
                  <Arrow
                    {...route}
                    hue={campaign ?? kind?.hue ?? "gray"}
                    width={2}
                    gap={hasLanded ? 0 : 6}
                    progress={extent}
                  />
                </g>
              )
            ),
        )}
        {tokens.map(({ id, kind, campaign, x, y }) => (
          <At key={id} x={x} y={y}>
            <Token kind={kind} size={size} campaign={campaign} />
          </At>
        ))}
        {isWide &&
          !isLab &&
          !isForChild &&
          cut.length === 0 &&
          pairs.map(([a, b]) => {
            const { from, to, bend } = routeOf(a, b, layout);
            const [x, y] = along(from, to, 0.5, bend);
            return (
              a !== "c1" &&
              seatOf(b) - seatOf(a) > 1 && (
                <Chip key={a + b} x={x} y={y - 29} text={`${a}–${b}`} size={13} />
              )
            );
          })}
        {tagged && (
          // On a phone, the tag stays to the right of Alice.
          <At
            x={isWide ? tagged.x : Math.max(88, tagged.x)}
            y={isWide ? wideTagY(tagged, width) : narrowTagY(tagged.y)}
          >
            <Chip
              text={`term ${terms[tagged.id]}`}
              hue="ink"
              look="solid"
              size={isWide ? 15 : 13}
            />
          </At>
        )}
      </g>
      {kinds.slice(0, isWide ? 3 : 2).map((kind, i) => (
        <At key={i} x={width - (isWide ? 128 : 104)} y={(isWide ? 25 : 21) * (i + 0.8)}>
          <Token kind={kind} size={isWide ? 22 : 18} />
          <Text
            x={16}
            anchor="start"
            text={kind?.name === "new plan" && !isForChild ? "booking" : (kind?.name ?? "reply")}
            size={isWide ? 15 : 13}
          />
        </At>
      ))}
    </>
  );
}

/** On a phone, a term tag hangs below a message that is high enough to push it into Alice's bubble. */
const narrowTagY = (y: number): number => (y < 72 ? y + 23 : y - 23);

/** Returns the height of a message's term tag. It hangs below the longest arc, which passes just under the leader count. */
function wideTagY(
  { y, route }: { readonly y: number; readonly route: ReturnType<typeof routeOf> },
  width: number,
): number {
  const isLongest = Math.abs(route.to[0] - route.from[0]) > 0.7 * width;
  return isLongest ? Math.min(y + 28, route.from[1]) : y - 28;
}
