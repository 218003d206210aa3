/** Draws an airport with three departure boards. Its window shows where the show is, and where each traveler lands. */
import type { Airport, Desk } from "../../../lessons/raft-reads/illustrations.ts";
import {
  At,
  Chip,
  Clickable,
  EDGE,
  Emblem,
  Link,
  Partition,
  SCENERY,
  Scenery,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Bandmate, describeTour, Skyline } from "../raft-replication/parts/Skyline.tsx";
import { isReply, wordFor } from "../raft-replication/parts/traffic.ts";
import { Board, Checklist, LoggedRead } from "./parts/Board.tsx";
import { Cheer } from "./parts/Cheer.tsx";
import { BOBS_CHOICES, Gates, useGates } from "./parts/Gates.tsx";
import { Hourglass } from "./parts/Hourglass.tsx";
import { PlanBars } from "./parts/PlanBars.tsx";
import { isRoutine } from "./parts/routine.ts";
import { Spared } from "./parts/Spared.tsx";
import { isDeposed, isOldNews, isStale, isWithheld, silenceAt } from "./parts/stale.ts";

interface Plan {
  readonly window: number;
  readonly board: Point;
  readonly person: number;
  /** The places of the boards, of the props beside them, and of the clients. */
  readonly desks: readonly Point[];
  readonly props: readonly Point[];
  readonly clients: readonly Point[];
  /** The wall that cuts off each board. */
  readonly walls: readonly string[];
  /** The ends of the links between the boards, and from each client to each board. */
  readonly links: Readonly<Record<string, readonly [Point, Point]>>;
  /** The ends that a link has while something is in its way. */
  readonly shortLinks: Plan["links"];
}

const WIDE: Plan = {
  window: 100,
  board: [164, 122],
  person: 84,
  desks: [
    [215, 186],
    [505, 186],
    [360, 376],
  ],
  props: [
    [67, 190],
    [653, 190],
    [515, 368],
  ],
  clients: [
    [56, 392],
    [664, 392],
  ],
  walls: [
    "M360 108 V262 L222 322 V444",
    "M360 108 V262 L590 312 L714 290",
    "M232 444 V322 L290 284 H714",
  ],
  links: {
    "n1 n2": [
      [299, 176],
      [421, 176],
    ],
    "n1 n3": [
      [286, 250],
      [340, 313],
    ],
    "n2 n3": [
      [434, 250],
      [380, 313],
    ],
    "c1 n1": [
      [112, 336],
      [170, 258],
    ],
    "c1 n2": [
      [100, 356],
      [422, 205],
    ],
    "c1 n3": [
      [98, 404],
      [276, 404],
    ],
    "c2 n1": [
      [620, 356],
      [298, 205],
    ],
    "c2 n2": [
      [608, 336],
      [550, 258],
    ],
    "c2 n3": [
      [622, 404],
      [444, 404],
    ],
  },
  shortLinks: {
    "c2 n3": [
      [626, 404],
      [575, 404],
    ],
  },
};

const NARROW: Plan = {
  window: 64,
  board: [112, 84],
  person: 50,
  desks: [
    [62, 128],
    [308, 128],
    [185, 278],
  ],
  props: [
    [54, 200],
    [316, 200],
    [198, 198],
  ],
  clients: [
    [26, 296],
    [344, 296],
  ],
  walls: [
    "M185 70 V160 L116 211 V326",
    "M185 70 V160 L268 222 H366",
    "M118 326 V222 L150 190 H220 L252 222 H366",
  ],
  links: {
    "n1 n2": [
      [120, 112],
      [250, 112],
    ],
    "n1 n3": [
      [112, 172],
      [142, 234],
    ],
    "n2 n3": [
      [258, 172],
      [228, 234],
    ],
    "c1 n1": [
      [52, 290],
      [106, 174],
    ],
    "c1 n2": [
      [80, 272],
      [250, 140],
    ],
    "c1 n3": [
      [52, 308],
      [127, 308],
    ],
    "c2 n1": [
      [290, 272],
      [120, 140],
    ],
    "c2 n2": [
      [318, 290],
      [264, 174],
    ],
    "c2 n3": [
      [318, 308],
      [243, 308],
    ],
  },
  shortLinks: {
    "c1 n1": [
      [98, 233],
      [106, 174],
    ],
    "c2 n2": [
      [270, 233],
      [260, 174],
    ],
  },
};

/**
 * Draws the links. A client's link appears only while it matters: with its latest message, as a move, or as a cut that
 * no wall shows.
 */
function Links({
  plan,
  facts,
  messages,
  deciding,
  time,
  hasWall,
}: { plan: Plan; hasWall: boolean } & Pick<
  PictureProps<Airport>,
  "facts" | "messages" | "deciding" | "time"
>) {
  const { actionOn, isCut, isForChild, isLab } = useEnvironment();
  const isClient = (id: string) => facts.clients.some((client) => client.id === id);
  const isOn = (one: Traveler, id: string) => one.from === id || one.to === id;
  const isBrief = plan === NARROW || isForChild;
  const deskOf = (id: string) => facts.desks.find((desk) => desk.id === id);
  const isAboutIndex = ({ label }: Traveler) => label.startsWith("read index");
  // A follower is asking until the leader sends the read index.
  const isAsking = (id: string) =>
    deskOf(id)?.check?.readIndex === null &&
    !messages.some((one) => one.fate === "flying" && isAboutIndex(one));
  // A lost heartbeat stays in the picture while a read is waiting for its reply, and so does a reply that is held up.
  const matters = ({ fate, from, to, label }: Traveler): boolean =>
    fate === "flying"
      ? isLab ||
        (deskOf(to)?.role !== "down" &&
          (!isCut(from, to) || label === "ok" || Boolean(deskOf(from)?.check)))
      : fate === "lost" &&
        !isLab &&
        Boolean(deskOf(from)?.check) &&
        (isCut(from, to)
          ? !isBrief && facts.clients.some(({ state }) => state === "waiting")
          : isAsking(to));
  // Until the client has its answer, the reply that raised a hand stays in the picture.
  const isConfirmation = ({ fate, from, to, label }: Traveler): boolean =>
    fate === "arrived" &&
    label === "ok" &&
    !isLab &&
    deciding === null &&
    !facts.usesLeases &&
    Boolean(deskOf(to)?.check?.backers.includes(from)) &&
    facts.clients.some(({ id, state }) => state === "waiting" && !isCut(id, to));
  // A reply is slow if the promise that came with it is over a second old.
  const isSlow = ({ from, label }: Traveler): boolean => {
    const timer = deskOf(from)?.timer;
    return label === "ok" && !!timer && time > timer.ends - timer.length + 1e6;
  };
  // On a phone, the props leave no room for a label on the links to the bottom board.
  const isCrowded =
    plan === NARROW &&
    deciding === null &&
    (facts.usesLeases || facts.desks.some(({ check }) => check));
  // While the learner can heal links, Alice keeps all of hers, so that a healed one doesn't vanish.
  const isHealing =
    !isLab &&
    ["n2", "n3"].some((to) => isCut("c1", to) && actionOn({ type: "link", from: "c1", to }));
  // Until someone asks, routine heartbeats would distract from the links that the learner can heal.
  const isQuiet = isHealing && facts.clients.every(({ state }) => state !== "waiting");
  // The clients' links come first, so that those between the servers are on top.
  return Object.entries(plan.links)
    .toSorted(([x], [y]) => x.localeCompare(y))
    .map(([pair, ends]) => {
      const [a, b] = pair.split(" ") as [string, string];
      if (deciding !== null && a !== deciding && b !== deciding) return null;
      const shown = isClient(a)
        ? messages
            .filter((one) => isOn(one, a))
            .slice(-1)
            .filter((one) => isOn(one, b) && one.fate !== "lost")
            .filter((one) => one.fate === "flying" || deskOf(b)?.role !== "down")
        : messages
            .filter((one) => isOn(one, a) && isOn(one, b) && !isQuiet)
            .filter((one) => matters(one) || isConfirmation(one))
            .filter((one) => isLab || !isRoutine(one, facts))
            .toSorted((x, y) => Number(isReply(x)) - Number(isReply(y)) || y.id - x.id)
            .slice(-1)
            .map((one) => ({
              ...one,
              label: isAboutIndex(one)
                ? isBrief
                  ? one.label.replace("read ", "")
                  : one.label
                : isBrief || one.label.includes("vote")
                  ? wordFor(one)
                  : isSlow(one)
                    ? "slow reply"
                    : one.label.replace(/(from|no,) term/, "term").replace("copy ", ""),
            }));
      const isMove = actionOn({ type: "link", from: a, to: b }) !== null;
      const isBareCut = isCut(a, b) && !hasWall;
      const isKept = isLab ? isMove && isBareCut : a === "c1" && (isHealing || isBareCut);
      if (isClient(a) && shown.length === 0 && !isKept) return null;
      if (deciding !== null && (shown.length === 0 || isCut(a, b))) return null;
      // A client's arrow stops short of a clipboard or a bubble that would cover it.
      const hasClipboard = deciding === null && !facts.usesLeases && Boolean(deskOf(b)?.check);
      // On a phone, Alice's cut link to A curves around her bubble, which would hide the scissors.
      const isDetour = plan === NARROW && pair === "c1 n1" && isBareCut;
      const isShort = shown.length > 0 && !isDetour && (plan === NARROW || hasClipboard);
      const [from, to] = (isShort ? plan.shortLinks[pair] : undefined) ?? ends;
      return (
        <Link
          key={pair}
          a={a}
          b={b}
          from={from}
          to={to}
          bend={isDetour ? -38 : 0}
          messages={isMove && isCut(a, b) ? [] : shown}
          hasLabel={
            !isClient(a) &&
            !isMove &&
            (!isCut(a, b) ||
              (b === "n2" && shown[0]?.fate === "lost" && shown[0].label === "heartbeat")) &&
            !(isCrowded && b === "n3")
          }
        />
      );
    });
}

function Picture({ facts, width, height, time, messages, deciding }: PictureProps<Airport>) {
  const { actionOn, isCut, isForChild, isLab, isPlanning, nameOf, dialFor } = useEnvironment();
  const gates = useGates();
  const isWide = width > 500;
  const plan = isWide ? WIDE : NARROW;
  const ids = facts.desks.map(({ id }) => id);
  const isAlone = (id: string) =>
    facts.clients.some((client) => isCut(client.id, id)) &&
    ids.every((other) => other === id || isCut(id, other));
  // A wall would hide the links that an exercise asks the learner to heal.
  const hasWalls = deciding === null && actionOn({ type: "link", from: "n1", to: "n3" }) === null;
  // A wall has to fit the clients too. The first one encloses Alice, and the others enclose Bob.
  const fitsClients = (id: string, i: number) =>
    facts.clients.every((client, j) =>
      ids.every((to) => isCut(client.id, to) === ((to === id) !== (j === Math.sign(i)))),
    );
  const walled = ids.findIndex((id, i) => (isLab || hasWalls) && isAlone(id) && fitsClients(id, i));
  // The final challenge's plan takes the skyline's place once it has a lease or an adjustable timeout.
  const promise = facts.desks.find(({ role }) => role === "follower")?.timer?.length;
  const timeout = isPlanning ? (dialFor("set election-timeout")?.value ?? promise) : undefined;
  const floor = 0.48 * height;
  const showsOutcomes = !isLab && deciding === null && timeout === undefined;
  const hasMisled = (desk: Desk) =>
    showsOutcomes &&
    isStale(desk, facts) &&
    facts.clients.some(
      ({ id, state }) =>
        state === "misled" && messages.findLast(({ to }) => to === id)?.from === desk.id,
    );
  const propOf = (desk: Desk) => {
    if (deciding !== null || desk.role === "down") return null;
    if (facts.usesLeases) return <Hourglass desk={desk} time={time} isWide={isWide} />;
    if (desk.check) return <Checklist desk={desk} check={desk.check} ids={ids} isWide={isWide} />;
    return isWide && !isLab && !isForChild && <LoggedRead desk={desk} desks={facts.desks} />;
  };
  // Without a check, a follower's answer is right only because its board happens to be up to date.
  const isLucky =
    facts.readsLocally &&
    showsOutcomes &&
    facts.clients.some(({ flewTo }) => flewTo !== null && flewTo === facts.show);
  // During a check, the focus is on the server that holds the read, not on a finished booking or an idle follower.
  const isChecking = !isLab && facts.desks.some(({ check }) => check);
  const isAside = (client: Airport["clients"][number]) =>
    isOldNews(client, facts) || (isChecking && client.state === "served" && !client.flewTo);
  const isBystander = ({ role, check }: Desk) => isChecking && role === "follower" && !check;
  const silence = showsOutcomes ? silenceAt(time, facts) : null;
  return (
    <>
      <Scenery width={width} height={height} rx={10} fill={SCENERY.wall} />
      <Scenery
        y={floor}
        width={width}
        height={height - floor}
        rx={6}
        fill={isForChild ? SCENERY.grass : SCENERY.stone}
      />
      <Skyline
        tour={facts}
        width={width}
        height={plan.window}
        from={isWide ? 150 : 110}
        isHidden={deciding !== null || timeout !== undefined}
      />
      {!isForChild && (
        // Draws the windowsill.
        <rect
          x={1}
          y={plan.window - 2}
          width={width - 2}
          height={7}
          strokeWidth={2}
          style={{ stroke: EDGE, fill: SCENERY.wood }}
        />
      )}
      {gates.length === 0 && timeout === undefined && (
        <Emblem
          name={isForChild ? "minibus" : "airplane-departure"}
          x={0.14 * width}
          y={0.62 * plan.window}
          size={0.6 * plan.window}
        />
      )}
      {showsOutcomes && facts.desks.some((desk) => isWithheld(desk, facts)) && (
        <Spared x={isWide ? 330 : 166} y={plan.window / 2} size={isWide ? 19 : 13} />
      )}
      {silence !== null && (
        <Chip
          x={isWide ? 300 : 166}
          y={plan.window / 2}
          text={`No heartbeat\nfor ${(silence / 1e6).toFixed(1)} s`}
          hue="warning"
          look="solid"
          size={isWide ? 19 : 13}
        />
      )}
      {isWide && showsOutcomes && (
        <At x={602} y={66}>
          <Cheer facts={facts} />
        </At>
      )}
      <Gates labels={gates} width={width} height={plan.window} />
      {walled >= 0 && <Partition path={plan.walls[walled]!} look="bricks" thickness={12} />}
      {facts.desks.map((desk, i) => (
        <At key={desk.id} x={plan.desks[i]![0]} y={plan.desks[i]![1]}>
          <Clickable
            subject={{ type: "choice", label: `Send him to ${nameOf(desk.id)}` }}
            x={-plan.board[0] / 2 - 5}
            y={-plan.board[1] / 2 - 5}
            width={plan.board[0] + 10}
            height={plan.board[1] + 10}
          >
            <Board
              desk={desk}
              width={plan.board[0]}
              height={plan.board[1]}
              isUnknown={deciding !== null && deciding !== desk.id}
              isDeposed={deciding === null && isDeposed(desk, facts)}
              isCaughtUp={isLucky && desk.role === "follower" && desk.city === facts.show}
              hasMisled={hasMisled(desk)}
              isPlain={facts.usesLeases && !isLab}
              isStale={
                deciding === null &&
                (isLab ? isAlone(desk.id) : !isBystander(desk)) &&
                isStale(desk, facts)
              }
            />
          </Clickable>
        </At>
      ))}
      <Links {...{ plan, facts, messages, deciding, time }} hasWall={walled >= 0} />
      {facts.desks.map((desk, i) => (
        <At key={desk.id} x={plan.props[i]![0]} y={plan.props[i]![1]}>
          {propOf(desk)}
        </At>
      ))}
      {facts.clients.map((client, i) => (
        <Token
          key={client.id}
          choices={client.id === "c2" && gates.length > 0 ? BOBS_CHOICES : []}
          x={plan.clients[i]![0] - 0.42 * plan.person}
          y={plan.clients[i]![1] - 0.55 * plan.person}
          width={(isWide ? 0.84 : 0.7) * plan.person}
          height={1.14 * plan.person}
        >
          <Bandmate
            client={
              (deciding === null && !isAside(client)) || client.state === "waiting"
                ? client
                : { ...client, says: null, state: "idle" }
            }
            x={plan.clients[i]![0]}
            y={plan.clients[i]![1]}
            size={plan.person}
            side="above"
            shift={(i === 0 ? 1 : -1) * (isWide ? 4 : 26)}
          />
        </Token>
      ))}
      {timeout !== undefined && (
        <PlanBars
          lease={facts.desks.find(({ role }) => role === "leader")?.timer?.length ?? 0}
          timeout={timeout}
          width={width}
          height={plan.window - 2}
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts, deciding }) =>
    facts.desks
      .filter(({ id }) => deciding === null || id === deciding)
      .map(
        ({ id, role, term, city, log }) =>
          `${id} (${role}, term ${term}) shows ${city ?? "nothing"}, and its log ends in ${log.at(-1)?.text ?? "nothing"}.`,
      )
      .concat(deciding === null ? describeTour(facts) : [])
      .join(" "),
  Picture,
} satisfies Drawing<Airport>;
