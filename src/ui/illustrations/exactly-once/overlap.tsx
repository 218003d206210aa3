/** A retry reaches the bank while the bank is still running the first copy. */
import type { Street } from "../../../protocols/exactly-once/street.ts";
import {
  Arrow,
  At,
  EDGE,
  Envelope,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Payer } from "./parts/Payer.tsx";
import { OpenBook, Teller } from "./parts/Teller.tsx";

const WIDE = { payer: 186, bank: 380, roof: 62, font: 21 };
const NARROW = { payer: 88, bank: 196, roof: 44, font: 14 };
const GROUND = 14;

function Picture({ facts, width, height, time, messages }: PictureProps<Street>) {
  const { payer, bank, roof, font } = width > 500 ? WIDE : NARROW;
  const customer = facts.customers[0]!;
  const [door, floor] = [width - bank - 8, height - GROUND];
  const pitch = (floor - roof - 22) / 3;
  const yOf = (row: number): number => roof + 16 + pitch * row;
  const saved = facts.bank.ids?.[0];
  const tall = pitch - 12;
  const room = { width: bank - 20, height: tall, font };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={GROUND} rx={6} fill={SCENERY.grass} />
      <At x={door}>
        <g strokeWidth={2} style={{ stroke: EDGE, fill: SCENERY.stone }}>
          <rect y={roof} width={bank} height={floor - roof} style={{ fill: SCENERY.wall }} />
          <path d={`M-4 ${roof + 4} v-8 L${bank / 2} 6 L${bank + 4} ${roof - 4} v8 Z`} />
          <rect x={-4} y={floor - 2} width={bank + 8} height={9} />
        </g>
        <Text x={bank / 2} y={0.68 * roof} text={facts.bank.id} size={font + 1} weight={800} />
        <At x={bank / 2} y={yOf(2) + tall / 2}>
          <OpenBook {...room} entry={saved ? `${saved.client} #${saved.id}` : null} />
        </At>
      </At>
      {customer.attempts.slice(0, 2).map((attempt, i) => {
        const { request, id, amount } = attempt;
        const hasArrived = request.fate === "arrived";
        const flown = messages.find((one) => one.id === request.message)?.progress ?? 0;
        const [left, middle] = [payer + 2, (payer + door) / 2];
        return (
          <At key={request.message} y={yOf(i) + tall / 2}>
            <Text x={middle} y={-font - 8} text={i > 0 ? "Retry" : "First try"} size={font} />
            <Arrow
              from={[left, 0]}
              to={[door - 2, 0]}
              progress={hasArrived ? 1 : flown}
              hue="blue"
              width={3}
            />
            <Text x={middle} y={font + 8} text={`#${id} pay ${amount}`} hue="blue" size={font} />
            {request.fate !== "lost" && (
              <Envelope
                x={left + 14 + (door - left - 50) * (hasArrived ? 1 : flown)}
                size={1.5 * font}
                hue="blue"
              />
            )}
            <At x={door + 10}>
              <Teller {...room} attempt={attempt} payee={customer.payment?.to} isRetry={i > 0} />
            </At>
          </At>
        );
      })}
      <At y={floor / 2}>
        <Payer customer={customer} time={time} width={payer} height={floor} isHidden={false} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { customers, bank } }) =>
    `Copies of Bob’s request at the bank: ${customers[0]!.attempts.filter(({ request }) => request.fate === "arrived").length}. Saved IDs: ${bank.ids?.length ?? 0}.`,
  Picture,
} satisfies Drawing<Street>;
