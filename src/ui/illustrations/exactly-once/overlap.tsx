/** A retry reaches the bank while the bank is still running the first copy. */
import type { Attempt } from "../../../protocols/exactly-once/attempts.ts";
import type { Street } from "../../../protocols/exactly-once/street.ts";
import {
  Arrow,
  At,
  color,
  EDGE,
  Envelope,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Payer } from "./parts/Payer.tsx";

const WIDE = { payer: 186, bank: 330, roof: 70, font: 21 };
const NARROW = { payer: 88, bank: 180, roof: 48, font: 14 };
const GROUND = 14;

function statusOf({ result }: Attempt, isRetry: boolean) {
  if (result) return { text: "Finished", hue: "gray", mark: "check" } as const;
  return isRetry
    ? ({ text: "#1 isn’t in the\nbook. Is it new?", hue: "indigo", mark: "unknown" } as const)
    : ({ text: "Paying #1…\nNot saved yet", hue: "warning", mark: "waiting" } as const);
}

function Picture({ facts, width, height, time, messages }: PictureProps<Street>) {
  const { payer, bank, roof, font } = width > 500 ? WIDE : NARROW;
  const customer = facts.customers[0]!;
  const [door, floor] = [width - bank - 8, height - GROUND];
  const pitch = (floor - roof - 22) / 3;
  const yOf = (row: number): number => roof + 16 + pitch * row;
  const saved = facts.bank.ids?.[0];
  const tall = pitch - 12;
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
        <At x={10} y={yOf(2)}>
          <rect width={bank - 20} height={tall} rx={6} style={{ fill: color("indigo") }} />
          <rect
            x={9}
            y={3}
            width={bank - 32}
            height={tall - 6}
            rx={3}
            style={{ fill: SCENERY.paper }}
          />
          <Text x={bank / 2 - 7} y={0.25 * tall} text="IDs on disk" hue="indigo" size={font} />
          <Text
            x={bank / 2 - 7}
            y={0.65 * tall}
            text={saved ? `${saved.client} #${saved.id}` : "empty"}
            size={font}
            weight={500}
          />
        </At>
      </At>
      {customer.attempts.slice(0, 2).map((attempt, i) => {
        const { request, id, amount } = attempt;
        const hasArrived = request.fate === "arrived";
        const flown = messages.find((one) => one.id === request.message)?.progress ?? 0;
        const { text, hue, mark } = statusOf(attempt, i > 0);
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
            {request.fate === "flying" && (
              <Envelope x={left + 14 + (door - left - 30) * flown} size={1.5 * font} />
            )}
            {hasArrived && (
              <At x={door + 10}>
                <Panel x={0} y={-tall / 2} width={bank - 20} height={tall} hue={hue} />
                <Mark kind={mark} x={0.13 * bank} size={0.16 * bank} />
                <Text x={0.55 * bank} text={text} size={font} />
              </At>
            )}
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
