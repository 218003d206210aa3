/** The clients on the left, the bank on the right, and the line of unanswered requests between them. */
import type { Payday } from "../../../lessons/exactly-once/illustrations.ts";
import {
  At,
  SCENERY,
  Scenery,
  SURFACE,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Payer } from "./parts/Payer.tsx";
import { IdLabel, Preview, TimeoutBar } from "./parts/Plan.tsx";
import { Queue, WaitBar, Work } from "./parts/Queue.tsx";

const WIDE = { payer: 186, bank: 232, font: 18, wait: 70, work: 104 };
const NARROW = { payer: 80, bank: 124, font: 13, wait: 48, work: 76 };
const GROUND = 34;

function Picture({ facts, width, height, time }: PictureProps<Payday>) {
  const { isPlanning } = useEnvironment();
  const { payer, bank, font, wait, work } = width > 500 ? WIDE : NARROW;
  const floor = height - GROUND;
  const band = floor / facts.customers.length;
  const room = width - payer - bank - 14;
  const inside = { facts, width: room - 16, font };
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      <Scenery y={floor} width={width} height={GROUND} rx={6} fill={SCENERY.grass} />
      <At x={payer + 2}>
        <rect
          y={4}
          width={room}
          height={floor - 8}
          rx={12}
          opacity={0.7}
          style={{ fill: SURFACE }}
        />
        {isPlanning ? (
          <At x={room / 2} y={floor / 2}>
            <Preview facts={facts} width={width} />
          </At>
        ) : (
          <At x={8} y={8}>
            <Queue {...inside} height={floor - wait - work - 16} />
            <At y={floor - wait - work - 10}>
              <WaitBar {...inside} time={time} />
            </At>
            <At y={floor - work - 10}>
              <Work {...inside} />
            </At>
          </At>
        )}
      </At>
      <At x={width - bank - 5} y={6}>
        <Building bank={facts.bank} width={bank} height={floor + 1} isShut={false} />
      </At>
      {facts.customers.map((customer, i) => (
        <At key={customer.id} y={band * (i + 0.5)}>
          <Payer customer={customer} time={time} width={payer} height={band} isHidden={false} />
        </At>
      ))}
      {isPlanning && (
        <At x={width - bank / 2 - 5} y={width > 500 ? 96 : 66}>
          <IdLabel facts={facts} width={width} />
        </At>
      )}
      <At y={height - 15}>
        <TimeoutBar facts={facts} width={width} />
      </At>
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { line } }) =>
    `Requests in line at the bank: ${line.length}. Retries among them: ${line.filter(({ isRetry }) => isRetry).length}.`,
  Picture,
} satisfies Drawing<Payday>;
