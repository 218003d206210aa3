/** The store: customers come in at the door, and the balancer sends each one down a checkout to a server. */
import type { PropsWithChildren } from "react";
import type { Counter, Store } from "../../../protocols/load-balancing/pictures.ts";
import {
  along,
  Arrow,
  At,
  Bubble,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Link,
  Mark,
  Person,
  SCENERY,
  Text,
  tint,
  Token,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
  type Traveler,
} from "../kit/index.ts";
import { Checkout, checkoutLayout, LONG_LINE, Usher } from "./parts/Checkout.tsx";
import { Complaint } from "./parts/Complaint.tsx";
import { Walker } from "./parts/Customer.tsx";
import { Gauge } from "./parts/Gauge.tsx";
import { Lever, useLever } from "./parts/Lever.tsx";
import { Message } from "./parts/Message.tsx";
import { comparedCount, servedBy, strandedAt } from "./parts/outcomes.ts";
import { Awning, Rope } from "./parts/Shopfront.tsx";
import { Sign } from "./parts/Sign.tsx";

export const ALGORITHMS: Readonly<Record<string, string>> = {
  "round-robin": "Round robin",
  random: "Random",
  "least-connections": "Least connections",
  "two-choices": "Two choices",
  weighted: "Weighted",
};
const ORDINALS = ["1st", "2nd", "3rd", "4th", "5th"];
/** The room that a customer's speech bubble takes in a line. */
const BUBBLE = 110;

const isCustomer = ({ label }: Traveler) => label.includes(" ");
const isOutside = ({ from, to }: Traveler) => from === "c1" || to === "c1";

interface StoreProps extends PropsWithChildren<PictureProps<Store>> {
  /** The label of each charge. */
  readonly price?: string;
}

/** Draws the store. A later scene's drawing can add children, which go behind the moving customers. */
function Picture({ facts, width, height, time, messages, deciding, price, children }: StoreProps) {
  const { you, nodeOf, isLab, isForChild, isChallenge, actionOn } = useEnvironment();
  const { counters, picked, compared, algorithm, charges, payer, load } = facts;
  const isWide = width > 500;
  const [checkoutsX, usher] = isWide ? [216, 92] : [122, 56];
  const lever = useLever();
  const top = lever ? 29 : 8;
  // The role-play asks before the balancer samples A and C.
  const isSampled = (i: number) =>
    algorithm === "two-choices" && (deciding ? [0, 2] : compared).includes(i);
  const isExpecting = (id: string) =>
    messages.some((one) => one.to === id && one.fate === "flying" && isCustomer(one));
  /** Returns the count on a server's sign. */
  const countOf = (counter: Counter, i: number): string | null => {
    const chosen = deciding ? undefined : counters[picked]?.id;
    if (algorithm === "two-choices")
      return isSampled(i) ? `${comparedCount(counter, chosen, messages)}` : "?";
    return algorithm === "least-connections" ? `${counter.count}` : null;
  };
  const row = (height - top - 8) / counters.length;
  const yOf = (i: number) => top + (i + 0.5) * row;
  const checkout = { width: width - checkoutsX - 8, height: row };
  const { size, front } = checkoutLayout(checkout.width, row);
  const rope = (front - 24) / 4;
  const post = 0.32 * checkoutsX;
  const hub: Point = [post + 0.55 * usher, 0.56 * height];
  // The final challenge puts a sticker in the corner of the balancer's area, which must clear his face.
  const headroom = isChallenge ? 24 : 4;
  const door = { y: 0.2 * height, half: 0.5 * usher };
  const signOf = (i: number): Point => [checkoutsX - (isWide ? 14 : 8), yOf(i)];
  /** Returns a message's place: between the door and the balancer, or on the way from there down a checkout. */
  const placeOf = ({ from, to, progress }: Traveler): Point => {
    const t = from === "lb" ? progress : 1 - progress;
    const i = counters.findIndex(({ id }) => id === from || id === to);
    if (i < 0)
      return along(
        [post + 0.5 * usher, hub[1] - 0.8 * usher],
        [post + 0.5 * usher, door.y + 0.5 * usher],
        t,
      );
    // A long line ends in its length, which a message would cover.
    if ((isLab || !countOf(counters[i]!, i)) && counters[i]!.length > 3)
      return along(hub, signOf(i), t);
    const tail = Math.max(
      checkoutsX + 30,
      checkoutsX + front - Math.min(4, counters[i]!.length) * 52,
    );
    return t < 0.3
      ? along(hub, signOf(i), t / 0.3)
      : along(signOf(i), [tail, yOf(i)], (t - 0.3) / 0.7);
  };
  const atDoor = messages.find((one) => one.fate === "flying" && isOutside(one));
  // Once a server is out, health checks would only distract from the responses.
  const hasResponse =
    !isLab &&
    messages.some(
      ({ label, fate, to }) => label.startsWith("For") && (fate === "flying" || to === "c1"),
    );
  const isCalm = !isLab && !load && !deciding;
  const overcharged = charges?.[1] && payer;
  const out = counters.filter(({ isOut }) => isOut);
  const showsCheck = ({ from, to }: Traveler) =>
    out.length === 0 ||
    (!hasResponse && !charges?.[0] && (isLab || out.some(({ id }) => id === from || id === to)));
  const shown = messages.filter(
    (one) =>
      // A customer who was charged twice stays at the checkout to complain.
      !(overcharged && one.label === `For ${overcharged}`) &&
      (isCustomer(one) || showsCheck(one)) &&
      // The balancer can't see what is in flight, except for the customer in front of it.
      !(deciding && one.from !== "c1") &&
      // Steady traffic would pile up at the door, which has room for one customer.
      !(load && isOutside(one) && one !== atDoor) &&
      (one.fate === "flying" ||
        (one.fate === "lost" &&
          deciding === null &&
          (!isCalm || isOutside(one)) &&
          isCustomer(one) &&
          nodeOf(one.to)?.status === "up")),
  );
  // In a quiet store, the latest customer to be served stays at the door.
  const served = messages.findLast(({ to, fate }) => to === "c1" && fate === "arrived");
  if (served && isCalm && !overcharged && !shown.some(isCustomer)) shown.push(served);
  const isDown = (id: string) => nodeOf(id)?.status === "crashed";
  const isQuiet =
    shown.filter(isCustomer).length <= (isLab ? 1 : 2) && isWide && !shown.filter(isOutside)[1];
  // The balancer notices a long line only if it reads every count.
  const hasProblem =
    counters.some(
      ({ length, fails, isOut, open }) =>
        (length > LONG_LINE && algorithm === "least-connections") ||
        fails === 1 ||
        (isOut && open.length > 0),
    ) || !!charges?.[1];
  // An old pick would look like the next one, or contradict the counts that have changed since.
  const keepsArrow = !load && atDoor?.to !== "lb";
  const isWalking = (name: string) => shown.some(({ label }) => label.endsWith(name));
  /** Returns how many customers stand in a line, including those whose requests were lost. */
  const lengthOf = ({ id, length, open }: Counter) =>
    deciding || isDown(id) ? open.length : length;
  const hasTurns = algorithm === "round-robin" && !load && !facts.hasChecks && !deciding;
  const free = counters.find(({ length }) => length === 0);
  const isStuck = ({ length }: Counter) =>
    free && isCalm && algorithm === "round-robin" && length > 1;
  const isEnvious = (counter: Counter) =>
    isStuck(counter) && isWide && counter.length <= 3 && !isExpecting(counter.id);
  // The final names its served customers only once every line is empty, so that a failure doesn't look like a win.
  const showsServed = isCalm && (!isChallenge || counters.every(({ length }) => length === 0));
  /** Returns the customer whom an idle server just served. A payment's checkout shows the charge instead. */
  const servedAt = ({ id, open, isOut }: Counter) =>
    showsServed && !charges && !isOut && !isDown(id) && open.length === 0
      ? servedBy(id, messages)
      : undefined;
  const complaintAt = (counter: Counter) => {
    if (overcharged && charges[1] === counter.id)
      return { name: overcharged, words: isWide ? "Charged twice?!" : "Twice?!" };
    const name = isCalm && !isDown(counter.id) && strandedAt(counter, messages);
    return name ? { name, words: "Hellooo?" } : null;
  };
  // An exercise that cuts links draws each one as a wire down the checkout, in place of the rope.
  const hasWires = !isLab && !!actionOn({ type: "link", from: "lb", to: "s1" });
  const isRoomy = isWide && !isLab && !load && !hasWires;
  /** Returns whether a checkout has a rope, which would crowd a phone's lines or run behind words. */
  const hasRope = (counter: Counter) =>
    isWide &&
    !hasWires &&
    !servedAt(counter) &&
    !complaintAt(counter) &&
    !(isRoomy && counter.fails > 0 && counter.fails < 3);
  const fillOf = (counter: Counter) => {
    if ((counter.length > LONG_LINE && !deciding) || isStuck(counter)) return tint("bad", 0.18);
    if (complaintAt(counter)) return tint("bad", 0.18);
    if (counter.isOut) return SCENERY.stone;
    if (servedAt(counter)) return tint("good", 0.2);
    return counter.length > 1 && !load && !deciding ? SCENERY.dawn : SCENERY.paper;
  };
  // He doesn't grin through a problem that he can't see, either.
  const hasHiddenProblem =
    !deciding &&
    counters.some(
      (counter) =>
        counter.length > LONG_LINE ||
        (counter.length > 1 && free && !load) ||
        (isDown(counter.id) && counter.open.length > 0),
    );
  /** Returns the length of a rope, which stops short of the customers and their speech bubble. */
  const reachOf = (counter: Counter) => {
    const isCalling = isWide && !load && !deciding && isDown(counter.id) && counter.open[0];
    const hasWords = isEnvious(counter) || isCalling;
    return front - 24 - 46 * lengthOf(counter) - (hasWords ? BUBBLE : 0);
  };
  /** Draws a checkout's complaint behind its line, if the line leaves room for it. */
  const complaintIn = (counter: Counter) => {
    const complaint = complaintAt(counter);
    const x = front - 52 * counter.length;
    if (!complaint || x < 30) return null;
    const hasRoom = isWide ? x > 180 : x > 100 && !hasWires;
    return (
      <At x={x}>
        <Complaint name={complaint.name} words={hasRoom ? complaint.words : null} size={size} />
      </At>
    );
  };
  const total = counters.reduce((sum, { length }) => sum + length, 0);
  // The load only distracts from a slow server or a crashed balancer.
  const hasGauge =
    load > 0 && !isChallenge && !isDown("lb") && counters.every(({ speed }) => speed === 1);
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <Clickable
        subject={{ type: "node", id: "c1" }}
        x={post - door.half - 6}
        y={4}
        width={usher + 12}
        height={door.y}
      >
        <path
          d={`M${post - door.half} ${door.y} V10 h${usher} V${door.y} Z`}
          strokeWidth={2.5}
          style={{ fill: SCENERY.dawn, stroke: EDGE }}
        />
        <At x={post} y={7}>
          <Awning width={usher + 12} />
        </At>
        {[-1, 1, 0].map((i) => (
          <Person
            key={i}
            look={[6, 3, 2][i + 1]!}
            shirt={i ? "blue" : "gray"}
            x={post + 0.26 * i * usher}
            y={door.y - (i ? 0.34 : 0.26) * usher}
            size={0.5 * usher}
            mood={isDown("lb") ? "sad" : "neutral"}
          />
        ))}
        {isDown("c1") && <Mark kind="cross" x={post} y={30} size={26} />}
      </Clickable>
      <Link a="c1" b="lb" from={[post, door.y]} to={[post, hub[1] - usher / 2]} />
      {counters.map((counter, i) => (
        <g key={counter.id}>
          <rect
            x={checkoutsX - 22}
            y={yOf(i) - row / 2 + 3}
            width={checkout.width + 22}
            height={row - 6}
            rx={8}
            style={{
              fill: fillOf(counter),
              stroke: isSampled(i) ? color("blue") : FAINT,
              strokeWidth: isSampled(i) ? 4 : 1,
            }}
          />
          {hasRope(counter) && !isSampled(i) && (
            <At x={checkoutsX + 24} y={yOf(i) - 0.22 * size}>
              <Rope span={rope} size={size} reach={reachOf(counter)} />
            </At>
          )}
          {i === picked &&
          !deciding &&
          (keepsArrow || isExpecting(counter.id)) &&
          !counter.isOut ? (
            <Arrow from={hub} to={signOf(i)} gap={0.3 * size} hue="blue" width={4.5} />
          ) : (
            <path
              d={`M${hub.join(" ")} L${signOf(i).join(" ")}`}
              strokeWidth={2}
              strokeDasharray="1 7"
              style={{ stroke: color("gray") }}
            />
          )}
          {/* The lab's long lines would hide a link's dot, so its links end at the signs. */}
          <Link
            a="lb"
            b={counter.id}
            from={signOf(i)}
            to={isLab ? hub : [checkoutsX + front, yOf(i)]}
            isBare={!hasWires}
          />
          <At x={checkoutsX} y={yOf(i)}>
            <Checkout
              counter={{ ...counter, open: counter.open.filter((name) => !isWalking(name)) }}
              isPayment={!!charges}
              {...checkout}
              time={time}
              isBusy={load > 0 && (isLab || !isDown("lb"))}
              isHidden={deciding !== null}
              charge={price && charges?.includes(counter.id) ? price : null}
              isOvercharge={charges?.[1] === counter.id}
              hasSign={!isLab && countOf(counter, i) !== null}
            />
            {free && isEnvious(counter) && (
              <Bubble
                x={front + 24 - 52 * counter.length}
                y={-8}
                side="left"
                text={`But ${free.id} is free!`}
                hue="bad"
                size={15}
              />
            )}
            {servedAt(counter) && (
              <Chip
                x={front + 20}
                anchor="end"
                text={`${isWide ? "Served" : "✓"} ${servedAt(counter)}`}
                hue="good"
                look="solid"
                size={isWide ? 16 : 13}
              />
            )}
            {isWide && !hasWires && servedAt(counter) && !isWalking(servedAt(counter)!) && (
              <At x={front - 134}>
                <Walker name={servedAt(counter)!} size={30} mood="happy" isServed />
              </At>
            )}
            {complaintIn(counter)}
          </At>
        </g>
      ))}
      <Clickable
        subject={{ type: "node", id: "lb" }}
        x={post - usher / 2}
        y={hub[1] - usher / 2 - headroom}
        width={usher}
        height={usher + 4 + headroom}
      >
        <At x={post} y={hub[1]} opacity={isDown("lb") ? 0.35 : 1}>
          <Usher
            size={usher}
            isBlindfolded={algorithm === "random"}
            mood={
              nodeOf("lb")?.status === "up"
                ? hasProblem
                  ? "worried"
                  : hasHiddenProblem
                    ? "waiting"
                    : "happy"
                : "asleep"
            }
          />
        </At>
        {isDown("lb") && (
          <Mark kind="cross" x={post} y={hub[1] + 0.2 * usher} size={0.45 * usher} />
        )}
      </Clickable>
      <Chip
        x={post}
        y={hub[1] + usher / 2 + 10}
        text={you === "lb" ? "You" : "lb"}
        hue="blue"
        look="solid"
        size={isWide ? 15 : 13}
      />
      {isWide && (
        <Text
          x={post}
          y={hub[1] + usher / 2 + 40}
          text={ALGORITHMS[algorithm] ?? algorithm}
          max={150}
          size={15}
        />
      )}
      {hasGauge && !isLab && !isForChild && !lever && !charges && (
        <At x={isWide ? 12 : 4} y={height - 22}>
          <Gauge
            load={load}
            total={isWide && algorithm === "random" ? total : null}
            width={1.5 * usher}
            size={isWide ? 18 : 13}
          />
        </At>
      )}
      {facts.gaveUp > 0 && !isLab && !charges && (lever || !load) && (
        <Chip
          x={post + 8}
          y={height - 22}
          text={`${facts.gaveUp} gave up`}
          hue={isChallenge ? "warning" : "bad"}
          look={isChallenge ? "soft" : "solid"}
          size={isWide ? 18 : 13}
        />
      )}
      {children}
      {shown
        .toSorted((a, b) => Number(isCustomer(a)) - Number(isCustomer(b)))
        .map((message) => {
          const [x, y] = placeOf(message);
          // A customer's label would pass under the signs on the way to the checkouts.
          const isAtSigns = (isLab || hasTurns) && x > checkoutsX - 76 && x < checkoutsX + 46;
          const isNamed =
            isQuiet && !isAtSigns && (!load || (isSampled(picked) && !isOutside(message)));
          const half = isNamed ? 46 : 25;
          // In a checkout, health checks pass above the labels and the speech bubbles.
          const lift = isCustomer(message) || x < checkoutsX ? 0 : 0.45 * size;
          // Requests that leave the door together fan out, so that they can be counted.
          const rank = shown.filter(({ from }) => from === "c1").indexOf(message);
          return (
            <At key={message.id} x={x - Math.max(0, rank) * 0.26 * usher} y={y - lift}>
              <Token
                choices={message.from === "c1" ? ["s1", "s2", "s3"] : []}
                x={-half}
                y={isNamed ? -48 : -25}
                width={2 * half}
                height={isNamed ? 74 : 50}
              >
                <g pointerEvents="none">
                  <Message message={message} size={Math.min(30, 0.48 * size)} isNamed={isNamed} />
                </g>
              </Token>
            </At>
          );
        })}
      {/* On a phone, customers pass behind the algorithm's name, and a receipt takes its place. */}
      {!isWide && !charges && (
        <Chip
          x={post + 8}
          y={hub[1] + usher / 2 + (isLab ? 62 : 46)}
          text={ALGORITHMS[algorithm] ?? algorithm}
          max={74}
          size={13}
        />
      )}
      {counters.map((counter, i) => (
        <At key={counter.id} x={signOf(i)[0]} y={yOf(i)}>
          {!isDown("lb") && (
            <Sign
              counter={counter}
              count={countOf(counter, i)}
              facts={facts}
              size={Math.max(24, 0.55 * size)}
              isDown={!deciding && isDown(counter.id)}
              isRoomy={isRoomy}
            />
          )}
          {hasTurns && !isLab && (
            <Explained as="Turn order: the solid sign had the latest turn">
              <Chip
                text={ORDINALS[i]!}
                hue="blue"
                look={i === picked ? "solid" : "soft"}
                size={isWide ? 16 : 13}
              />
            </Explained>
          )}
          {isSampled(i) && <Emblem name="eyes" x={0.7 * size} size={0.6 * size} />}
        </At>
      ))}
      {isDown("lb") && !isLab && (
        <Bubble
          x={post + door.half + 4}
          y={0.6 * door.y}
          side="right"
          text={"Anyone\nthere?"}
          hue="bad"
          size={isWide ? 15 : 13}
        />
      )}
      <Lever counters={counters} x={checkoutsX} width={width} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { counters }, deciding }) =>
    counters
      .map(
        ({ id, length, count, fails, isOut }) =>
          `${id}: ${deciding ? count : length} in line, ${isOut ? "out of rotation" : `${fails} failed checks`}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Store>;
