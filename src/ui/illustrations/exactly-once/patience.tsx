/** One client's attempts on a timeline, where the retry timeout races the first response. */
import type { Leg } from "../../../protocols/exactly-once/attempts.ts";
import type { Street } from "../../../protocols/exactly-once/street.ts";
import {
  Arrow,
  At,
  Chip,
  color,
  FAINT,
  Handle,
  Head,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Payer } from "./parts/Payer.tsx";
import { Result } from "./parts/Trip.tsx";

/** The time that the timeline covers, in simulated µs. */
const SPAN = 1_500_000;
/** The height of the client's line, and the widths of the client and the bank in the wide picture. */
const TOP = 42;
const PAYER = 186;
const BANK = 190;

function Picture({
  facts: { customers, bank, timeout },
  width,
  height,
  time,
  messages,
}: PictureProps<Street>) {
  const { isForChild } = useEnvironment();
  const customer = customers[0]!;
  const { id, attempts, isOverpaid } = customer;
  const isWide = width > 500;
  const [left, right] = isWide ? [PAYER + 14, width - BANK - 22] : [62, width - 10];
  const bottom = height - 56;
  const start = attempts[0]?.sent ?? time;
  const xAfter = (elapsed: number) => left + (right - left) * Math.min(1, elapsed / SPAN);
  const xOf = (at: number) => xAfter(at - start);
  /** Draws a message from where it left to where it is now. */
  const flight = (leg: Leg, from: Point, level: number, hue: "blue" | "green") => {
    const share = leg.ended ? 1 : (messages.find((one) => one.id === leg.message)?.progress ?? 0);
    const to: Point = [xOf(leg.ended ?? time), from[1] + share * (level - from[1])];
    return share > 0 && <Arrow {...{ from, to, hue }} width={3} />;
  };
  const answer = attempts[0]?.response;
  const coins = bank.accounts.find(({ owner }) => owner === id)!.coins;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <rect
        x={left - 8}
        y={2}
        width={right - left + 16}
        height={height - 4}
        rx={12}
        opacity={0.7}
        style={{ fill: SURFACE }}
      />
      {isWide ? (
        <>
          <At y={height / 2}>
            <Payer customer={customer} time={time} width={PAYER} height={height} isHidden={false} />
          </At>
          <At x={width - BANK - 5} y={6}>
            <Building bank={bank} width={BANK} height={height - 6} isShut={false} />
          </At>
        </>
      ) : (
        <>
          <Head id={id} x={27} y={TOP - 12} size={40} mood={isOverpaid ? "sad" : "neutral"} />
          <Text
            x={27}
            y={TOP + 28}
            text={`${coins}\ncoins`}
            size={14}
            hue={isOverpaid ? "bad" : undefined}
          />
        </>
      )}
      <path
        d={`M${left} ${TOP} H${right} M${left} ${bottom} H${right}`}
        strokeWidth={3}
        style={{ stroke: FAINT }}
      />
      <Text
        x={isWide ? left : 27}
        y={isWide ? bottom + 14 : bottom}
        anchor={isWide ? "start" : "middle"}
        text={bank.id}
        size={13}
      />
      <Text x={right} y={height - 14} anchor="end" text="time →" size={13} hue="gray" />
      <rect
        x={left}
        y={TOP - 8}
        width={xAfter(timeout) - left}
        height={16}
        rx={5}
        strokeWidth={1.5}
        style={{ fill: tint("orange", 0.35), stroke: color("orange") }}
      />
      <Text
        x={left}
        y={18}
        anchor="start"
        text={
          isForChild
            ? "patience"
            : `timeout ${timeout < 1e6 ? `${Math.round(timeout / 1e3)} ms` : `${timeout / 1e6} s`}`
        }
        hue="orange"
      />
      {attempts.map(({ sent, request, response }) => (
        <g key={request.message}>
          {flight(request, [xOf(sent), TOP + 8], bottom, "blue")}
          {response && flight(response, [xOf(request.ended!), bottom], TOP + 8, "green")}
        </g>
      ))}
      {attempts.map((attempt) => {
        const { sent, request } = attempt;
        return (
          request.ended !== undefined && (
            <g key={request.message}>
              <Chip
                x={xOf(sent + 0.35 * (request.ended - sent))}
                y={TOP + 8 + 0.35 * (bottom - TOP - 8)}
                text={attempt.id === null ? "pay" : `#${attempt.id}`}
                hue="blue"
                size={13}
              />
              <At x={xOf(request.ended)} y={bottom + 26}>
                <Result attempt={attempt} />
              </At>
            </g>
          )
        );
      })}
      {answer?.ended && (
        <Chip x={xOf(answer.ended)} y={16} text={answer.answer} hue="green" size={13} />
      )}
      <Handle setting="set resend" at={(value) => [xAfter(value), TOP]} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 172],
  ],
  describe: ({ facts: { customers, bank, timeout } }) =>
    `The retry timeout is ${timeout / 1e6} s. Requests sent: ${customers[0]!.attempts.length}. ` +
    `Balances: ${bank.accounts.map(({ owner, coins }) => `${owner} ${coins}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Street>;
