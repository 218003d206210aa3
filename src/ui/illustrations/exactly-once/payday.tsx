/** The clients on the left, the bank on the right, and the line of unanswered requests between them. */
import type { Payday } from "../../../lessons/exactly-once/illustrations.ts";
import {
  Arrow,
  At,
  Envelope,
  Head,
  Panel,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building } from "./parts/Building.tsx";
import { Payer } from "./parts/Payer.tsx";
import { IdLabel, Preview, TimeoutBar } from "./parts/Plan.tsx";

const WIDE = { payer: 186, bank: 232, font: 19, top: 62, row: 74 };
const NARROW = { payer: 88, bank: 134, font: 13, top: 44, row: 52 };
const GROUND = 34;
/** A row shows at most this many envelopes. */
const PILE = 12;

/** One first request, or retries that are next to each other in the line. */
interface Group {
  readonly payer: string | null;
  readonly count: number;
  readonly sent: number;
}

const groupsOf = (line: Payday["line"]): Group[] =>
  line.reduce<Group[]>((groups, { client, isRetry, sent }) => {
    const last = groups.at(-1);
    return isRetry && last?.payer === null
      ? groups.with(-1, { ...last, count: last.count + 1 })
      : [...groups, { payer: isRetry ? null : client, count: 1, sent }];
  }, []);

interface RowProps extends Group {
  readonly width: number;
  readonly height: number;
  readonly font: number;
  readonly time: number;
}

/** Draws a place in the line from its top left corner. */
function Row({ payer, count, width, height, font, sent, time }: RowProps) {
  const wait = `${(Math.max(0, time - sent) / 1e6).toFixed(1)} s`;
  const size = 0.5 * height;
  const drawn = Math.min(count, PILE);
  const pitch = Math.min(size + 3, (width - size - 16) / Math.max(1, drawn - 1));
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} hue={payer ? "blue" : "orange"} />
      {payer ? (
        <>
          <Head id={payer} x={0.55 * height} y={height / 2} size={0.7 * height} mood="worried" />
          <Text
            x={(width + height) / 2}
            y={height / 2}
            text={width > 200 ? `${payer}’s payment\nwaited ${wait}` : `${payer}\n${wait} wait`}
            size={font}
          />
        </>
      ) : (
        <>
          {Array.from({ length: drawn }, (_, i) => (
            <Envelope
              key={i}
              x={width / 2 + pitch * (i - (drawn - 1) / 2)}
              y={0.3 * height}
              size={size}
              hue="orange"
            />
          ))}
          <Text
            x={width / 2}
            y={0.74 * height}
            text={count === 1 ? "1 retry" : `${count} retries`}
            size={font}
          />
        </>
      )}
    </>
  );
}

function Picture({ facts, width, height, time }: PictureProps<Payday>) {
  const { isPlanning } = useEnvironment();
  const { payer, bank, font, top, row } = width > 500 ? WIDE : NARROW;
  const floor = height - GROUND;
  const band = floor / facts.customers.length;
  const room = width - payer - bank - 14;
  const groups = groupsOf(facts.line).slice(0, 5);
  const pitch = Math.min(row, (floor - top - 6) / Math.max(1, groups.length));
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
        <Text x={room / 2} y={0.38 * top} text="Front of the line" size={font} weight={800} />
        <Arrow from={[0.2 * room, 0.76 * top]} to={[room - 4, 0.76 * top]} hue="blue" width={3} />
        {isPlanning && (
          <At x={room / 2} y={floor / 2}>
            <Preview facts={facts} width={width} />
          </At>
        )}
        {groups.length === 0 && !isPlanning && (
          <Text x={room / 2} y={floor / 2} text={"No one is\nin line."} hue="gray" size={font} />
        )}
        {groups.map((group, i) => (
          // Rows change too often to glide past each other's labels.
          <g key={i} transform={`translate(6 ${top + pitch * i})`}>
            <Row {...group} width={room - 12} height={pitch - 6} font={font} time={time} />
          </g>
        ))}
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
