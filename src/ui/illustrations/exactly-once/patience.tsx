/** One client's attempts on a timeline that runs down, where the retry timeout races the first response. */
import type { Leg } from "../../../protocols/exactly-once/attempts.ts";
import type { Street } from "../../../protocols/exactly-once/street.ts";
import {
  Arrow,
  At,
  Chip,
  color,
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
/** The height at which the first request leaves, and the widths of the client and the bank in the wide picture. */
const TOP = 24;
const PAYER = 186;
const BANK = 130;

/** The places along a request's arrow where its label can go, in order of preference. */
const SHARES = [0.3, 0.2, 0.4, 0.5, 0.6, 0.7, 0.8];
/** A label that is this far above or below a response's arrow doesn't touch it. */
const CLEARANCE = 17;

const inMs = (span: number): string => `${Math.round(span / 1e3)} ms`;

/** Returns the place along a request that is clearest of the responses. Each line is its heights at the client and the bank. */
function clearestShare(request: Point, responses: readonly Point[]): number {
  const yAt = ([client, bank]: Point, share: number) => client + share * (bank - client);
  const room = (share: number) =>
    Math.min(CLEARANCE, ...responses.map((one) => Math.abs(yAt(one, share) - yAt(request, share))));
  return SHARES.reduce((best, share) => (room(share) > room(best) ? share : best));
}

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
  const [left, right] = isWide ? [PAYER + 4, width - BANK - 12] : [54, width - 3];
  const [near, far] = [left + 78, right - 106];
  const yAfter = (elapsed: number) => TOP + (height - TOP - 6) * Math.min(1, elapsed / SPAN);
  const start = attempts[0]?.sent ?? time;
  const yOf = (at: number) => yAfter(at - start);
  /** Draws a message from where it left to where it is now. */
  const flight = (leg: Leg, from: Point, end: number, hue: "blue" | "green") => {
    const share = leg.ended ? 1 : (messages.find((one) => one.id === leg.message)?.progress ?? 0);
    const to: Point = [from[0] + share * (end - from[0]), yOf(leg.ended ?? time)];
    return share > 0 && <Arrow {...{ from, to, hue }} width={3} />;
  };
  const answer = attempts[0]?.response;
  const responses = attempts.flatMap(({ request, response }): Point[] =>
    response?.ended ? [[yOf(response.ended), yOf(request.ended!)]] : [],
  );
  const accounts = bank.accounts.filter(
    ({ owner }) => owner === id || owner === customer.payment?.to,
  );
  const { spent } = accounts.find(({ owner }) => owner === id)!;
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <rect
        x={left}
        y={2}
        width={right - left}
        height={height - 4}
        rx={12}
        opacity={0.7}
        style={{ fill: SURFACE }}
      />
      {isWide ? (
        <>
          <At y={height / 2 - 14}>
            <Payer
              customer={customer}
              time={time}
              width={PAYER}
              height={height - 28}
              isHidden={false}
            />
          </At>
          <At x={width - BANK - 5} y={6}>
            <Building
              bank={{ ...bank, accounts }}
              width={BANK}
              height={height - 6}
              isShut={false}
            />
          </At>
        </>
      ) : (
        <Head id={id} x={27} y={height / 2 - 24} size={42} mood={isOverpaid ? "sad" : "neutral"} />
      )}
      <Chip
        x={isWide ? PAYER / 2 : 27}
        y={isWide ? height - 22 : height / 2 + 24}
        text={isWide ? `${id} paid ${spent}` : `paid\n${spent}`}
        hue={isOverpaid ? "bad" : "gray"}
        look={isOverpaid ? "solid" : "soft"}
        size={isWide ? 18 : 14}
      />
      {[near, far].map((x) => (
        <Arrow key={x} from={[x, TOP]} to={[x, height - 4]} width={1.5} />
      ))}
      <Text x={near} y={12} text={id} size={13} />
      <Text x={far} y={12} text={bank.id} size={13} />
      <Text x={left + 32} y={height - 14} text="time ↓" size={13} hue="gray" />
      <rect
        x={near - 12}
        y={TOP}
        width={12}
        height={yAfter(timeout) - TOP}
        rx={4}
        strokeWidth={1.5}
        style={{ fill: tint("orange", 0.35), stroke: color("orange") }}
      />
      <Text
        x={left + 30}
        y={TOP + 14}
        text={isForChild ? "waiting" : `timeout\n${inMs(timeout)}`}
        size={13}
        hue="orange"
      />
      {attempts.map(({ sent, request, response }) => (
        <g key={request.message}>
          {flight(request, [near, yOf(sent)], far, "blue")}
          {response && flight(response, [far, yOf(request.ended!)], near, "green")}
        </g>
      ))}
      {attempts.map((attempt, i) => {
        const { sent, request } = attempt;
        const share = clearestShare([yOf(sent), yOf(request.ended ?? time)], responses);
        return (
          request.ended !== undefined && (
            <g key={request.message}>
              {/* On a phone, the responses leave no room for a label on a retry. */}
              {(isWide || i === 0) && (
                <Chip
                  x={near + share * (far - near)}
                  y={yOf(sent + share * (request.ended - sent))}
                  text={attempt.id === null ? "pay" : `#${attempt.id}`}
                  hue="blue"
                  size={13}
                />
              )}
              <path
                d={`M${far} ${yOf(request.ended)} h${28 + 51 * (i % 2)}`}
                strokeWidth={2}
                strokeDasharray="2 5"
                style={{ stroke: color("gray") }}
              />
              {/* Receipts are taller than the gap between two requests, so they alternate between two columns. */}
              <At x={far + 28 + 51 * (i % 2)} y={yOf(request.ended)}>
                <Result attempt={attempt} />
              </At>
            </g>
          )
        );
      })}
      {answer?.ended && (
        <Chip
          x={near - 19}
          y={yOf(answer.ended)}
          anchor="end"
          text={isForChild ? answer.answer : `${answer.answer}\n${inMs(answer.ended - start)}`}
          hue="green"
          size={13}
        />
      )}
      <Handle setting="set resend" at={(value) => [near - 6, yAfter(value)]} isBare />
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 172],
  ],
  describe: ({ facts: { customers, bank, timeout } }) =>
    `The retry timeout is ${inMs(timeout)}. Requests sent: ${customers[0]!.attempts.length}. ` +
    `Balances: ${bank.accounts.map(({ owner, coins }) => `${owner} ${coins}`).join(", ")}.`,
  Picture,
} satisfies Drawing<Street>;
