/** The signed orders that reach the first lieutenant, as scrolls. Each round requires one more seal. */
import type { Scrolls, SignedOrder } from "../../../protocols/byzantine-generals/siege.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Crown,
  EDGE,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Battle } from "./parts/Battle.tsx";
import { HUES, Officer, Seal, SecondSeal, Token } from "./parts/Props.tsx";
import { planIn } from "./parts/trips.ts";

/** `half` is half of a scroll's width, and `line` is the height of each of its rows. */
const WIDE = { half: 92, top: 120, line: 38, person: 70, font: 16 };
const NARROW = { half: 56, top: 96, line: 27, person: 46, font: 13 };

/** Returns each round's order. The last may be one that a traitor forwarded late, and that wasn't accepted. */
function ordersIn({ facts, messages }: PictureProps<Scrolls>): readonly (SignedOrder | null)[] {
  const { commander, lieutenants, accepted } = facts;
  const late = messages.find(
    ({ from, to, fate }) =>
      fate === "arrived" &&
      to === lieutenants[0]!.id &&
      lieutenants.some(({ id, isTraitor }) => id === from && isTraitor) &&
      !accepted.some((order) => order?.signers.at(-1) === from),
  );
  return late
    ? accepted.with(-1, { plan: planIn(late), signers: [commander.id, late.from] })
    : accepted;
}

function Picture(picture: PictureProps<Scrolls>) {
  const { facts, width, height } = picture;
  const { commander, lieutenants, outcome } = facts;
  const isWide = width > 500;
  const { half, top, line, person, font } = isWide ? WIDE : NARROW;
  const orders = ordersIn(picture);
  const reader = lieutenants[0]!;
  // The commander sends the first scroll, and each other lieutenant forwards one of the rest.
  const senders = [commander, ...lieutenants.slice(1)];
  const moodOf = (isTraitor: boolean) =>
    !outcome ? "neutral" : isTraitor === (outcome === "split") ? "happy" : "sad";
  const isShort = (order: SignedOrder | null, round: number) =>
    order !== null && order.signers.length <= round;
  const floor = height - person / 2 - 20;
  const length = line * 4 + 12;
  const seal = 0.78 * line;
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      {orders.map((order, round) => {
        const isRejected = isShort(order, round);
        const sender = senders[round];
        const x = (width * (round + 0.5)) / orders.length;
        const toReader = width / 2 - x;
        return (
          <At key={round} x={x} y={top}>
            {sender && (
              <At y={-0.42 * person}>
                <Officer
                  id={sender.id}
                  size={person}
                  hasHorns={sender.isTraitor}
                  mood={moodOf(sender.isTraitor)}
                />
                {sender === commander && <Crown y={-0.56 * person} size={0.36 * person} />}
              </At>
            )}
            {order && !isRejected && (
              <Arrow
                from={[0, length + 34]}
                to={
                  toReader === 0
                    ? [0, floor - top - person / 2 - 5]
                    : [toReader - Math.sign(toReader) * 0.6 * person, floor - top]
                }
                hue={HUES[order.plan]}
                width={3}
              />
            )}
            <Text
              y={1.4 * font - top}
              text={`Round ${round + 1}\nneeds ${round + 1} ${round === 0 ? "seal" : "seals"}`}
              size={font}
            />
            <g
              opacity={order ? 1 : 0.35}
              strokeWidth={1.5}
              style={{ fill: SCENERY.paper, stroke: EDGE }}
            >
              <rect x={-half} width={2 * half} height={length} />
              {[-4, length - 6].map((y) => (
                <rect
                  key={y}
                  x={-half - 4}
                  y={y}
                  width={2 * half + 8}
                  height={11}
                  rx={5}
                  style={{ fill: SCENERY.sand }}
                />
              ))}
            </g>
            {order && (
              <>
                <Token plan={order.plan} x={-half + 0.55 * line} y={0.7 * line} size={0.8 * line} />
                <Text
                  x={-half + 1.08 * line}
                  y={0.7 * line}
                  anchor="start"
                  text={order.plan}
                  hue={HUES[order.plan]}
                  size={1.3 * font}
                  isStruck={isRejected}
                />
                {Array.from({ length: round + 1 }, (_, k) => {
                  const signer = order.signers[k];
                  return (
                    <At key={k} x={-half + (isWide ? 28 : 17)} y={line * (1.7 + 0.9 * k)}>
                      {!signer ? (
                        <circle
                          r={seal / 2}
                          strokeWidth={2}
                          strokeDasharray="4 3"
                          style={{ fill: "none", stroke: color("bad") }}
                        />
                      ) : k === 0 ? (
                        <Seal isBroken={false} size={seal} />
                      ) : (
                        <SecondSeal id={signer} size={seal} />
                      )}
                      <Text
                        x={seal / 2 + (isWide ? 9 : 3)}
                        anchor="start"
                        text={signer ?? "missing"}
                        hue={signer ? undefined : "bad"}
                        size={font}
                      />
                    </At>
                  );
                })}
                <Chip
                  y={length + 20}
                  text={isRejected ? "ignored" : "accepted"}
                  hue={isRejected ? "bad" : "good"}
                  look={isRejected ? "solid" : "soft"}
                  size={font}
                />
              </>
            )}
          </At>
        );
      })}
      <At x={width / 2} y={floor}>
        <Officer
          id={reader.id}
          size={person}
          hasHorns={reader.isTraitor}
          mood={moodOf(reader.isTraitor)}
        />
        <Chip
          y={person / 2 + 6}
          text={reader.obeys ? `${reader.id} ${reader.obeys}s` : reader.id}
          hue={reader.obeys ? HUES[reader.obeys] : "gray"}
          look={reader.obeys ? "solid" : "soft"}
          size={13}
        />
        {orders.some(isShort) && (
          <Bubble
            x={person / 2}
            y={-8}
            side="right"
            text={"Nice try! You’re\none seal short."}
            size={13}
          />
        )}
      </At>
      {isWide && (
        <At x={width - 90} y={height - 26}>
          <Battle facts={facts} />
        </At>
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: (picture) =>
    ordersIn(picture)
      .map(
        (order, round) =>
          `Round ${round + 1}: ${order ? `${order.plan}, sealed by ${order.signers.join(" and ")}` : "nothing"}.`,
      )
      .join(" "),
  Picture,
} satisfies Drawing<Scrolls>;
