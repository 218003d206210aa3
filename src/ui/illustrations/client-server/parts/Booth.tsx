/** The server: a ticket booth, and the pile of requests that wait for it. */
import type { Office } from "../../../../protocols/client-server/pictures.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  EDGE,
  Emblem,
  Explained,
  Head,
  Person,
  SCENERY,
  SURFACE,
  Text,
  useEnvironment,
} from "../../kit/index.ts";
import { COLUMNS, pitchOf } from "./pile.ts";
import { Awning, Note, PRICE, SIGN, Ticket } from "./props.tsx";

interface Props {
  readonly facts: Office;
  readonly width: number;
  readonly height: number;
}

interface BoothProps extends Props {
  readonly isHidden: boolean;
  readonly time: number;
}

/** In the final challenge, the movie starts this many seconds after Alice looks up her ticket. */
export const DEADLINE = 15;

/** Says whether a lone customer's ticket has been found, or else how long she has left. */
function countdownOf({ customers, sold }: Office, time: number): string {
  if (sold > 0) return "Found it!";
  const left = Math.ceil(DEADLINE - (time - (customers[0]?.trips[0]?.left ?? time)) / 1e6);
  return left > 0 ? `Jaws in ${left} s` : "Jaws is on!";
}

/** Draws the booth below the origin. Its shutter is down if it has crashed, or if the learner can't see inside. */
export function Booth({ facts, width, height, isHidden, time }: BoothProps) {
  const { nodeOf, you, isForChild } = useEnvironment();
  const { serving, sold, waiting, customers, load, delivered, wasted, isLookup } = facts;
  const status = nodeOf("s1")?.status ?? "up";
  const isTall = height > 200;
  const [left, sill] = [-width / 2, (isTall ? 0.6 : 0.7) * height];
  const clerk = Math.min(0.62 * width, sill - 48);
  const isShut = isHidden || status === "crashed";
  const isTwice = !isLookup && customers.length === 1 && sold > 1;
  const hasFailed = isTwice || (customers.length === 1 && customers[0]?.last === "gave up");
  const bill = customers.length === 1 && load === 0 && !isForChild ? `: $${PRICE * sold}` : "";
  const down = isForChild ? "Asleep" : "Down";
  const notice = isHidden ? "?" : { up: null, paused: "Paused", crashed: down }[status];
  const found = customers.length === 1 && !isForChild ? countdownOf(facts, time) : `${sold} found`;
  const hasTally = isTall && load > 0;
  const tickets = Math.min(sold, 6);
  const pitch = Math.min(0.33, 0.9 / tickets) * width;
  return (
    <Clickable
      subject={{ type: "node", id: "s1" }}
      x={left - 9}
      y={-5}
      width={width + 18}
      height={height + 10}
    >
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect
          x={left}
          y={20}
          width={width}
          height={height - 20}
          rx={5}
          style={{ fill: SCENERY.velvet }}
        />
        <rect
          x={left + 10}
          y={30}
          width={width - 20}
          height={sill - 30}
          style={{ fill: isShut ? SCENERY.metal : SCENERY.paper }}
        />
        <rect x={left + 2} width={width - 4} height={28} rx={9} style={{ fill: SIGN }} />
      </g>
      {isShut && (
        <path
          d={`M0 30 V${sill}`}
          strokeWidth={width - 22}
          strokeDasharray="1.5 11"
          strokeLinecap="butt"
          opacity={0.35}
          style={{ stroke: EDGE }}
        />
      )}
      {isShut && !isHidden && isTall && (
        <Emblem
          name={isForChild ? "zzz" : "collision"}
          y={sill - 0.18 * width}
          size={0.32 * width}
        />
      )}
      <Text y={14} text={you === "s1" ? "You" : "s1"} size={width > 130 ? 18 : 14} />
      {!isShut && isForChild && (
        <path
          d={`M${0.1 * width - 0.36 * clerk} ${sill} a${0.36 * clerk} ${0.32 * clerk} 0 0 1 ${0.72 * clerk} 0`}
          strokeWidth={1.5}
          style={{ fill: color("blue"), stroke: EDGE }}
        />
      )}
      {!isShut && (
        <Person
          id="s1"
          look={4}
          x={0.1 * width}
          y={sill - clerk / 2}
          size={clerk}
          mood={
            status === "paused"
              ? "asleep"
              : waiting > 8
                ? "worried"
                : hasFailed
                  ? "waiting"
                  : "happy"
          }
        />
      )}
      <At y={28}>
        <Awning width={width + 10} drop={isTall ? 20 : 6} />
      </At>
      <rect
        x={left - 6}
        y={sill}
        width={width + 12}
        height={9}
        rx={3}
        strokeWidth={2}
        style={{ fill: SCENERY.wood, stroke: EDGE }}
      />
      {serving && !isShut && (
        <At x={-0.26 * width} y={sill - 0.1 * width}>
          <Note size={0.27 * width} isRetry={serving.isRetry} />
          {customers.length > 1 && <Head id={serving.from} mood="neutral" size={0.14 * width} />}
        </At>
      )}
      {notice && (
        <Chip
          y={isShut ? (sill + 50) / 2 : sill + (isTall ? 10 : 0)}
          text={notice}
          size={isHidden ? 28 : 14}
          hue={notice === down ? "bad" : "gray"}
        />
      )}
      {!isHidden && hasTally && (
        <>
          <Chip
            y={sill + 0.14 * height}
            text={`${delivered} delivered`}
            size={width > 130 ? 17 : 13}
            max={width - 16}
            hue="good"
          />
          <Explained
            as="Wasted: tickets that were sold, but got lost or came too late"
            forChild="Unused: these tickets got lost or came too late"
          >
            <Chip
              y={sill + 0.31 * height}
              text={`${wasted} wasted`}
              size={width > 130 ? 17 : 13}
              max={width - 12}
              hue={wasted > 0 ? "bad" : "gray"}
              look={wasted > delivered && waiting > 8 ? "solid" : "soft"}
            />
          </Explained>
        </>
      )}
      {!isHidden && !hasTally && (
        <>
          {isTall &&
            Array.from({ length: tickets }, (_, i) => (
              <Ticket
                key={i}
                x={(i - (tickets - 1) / 2) * pitch}
                y={sill + 0.14 * height}
                size={0.85 * pitch}
              />
            ))}
          <Chip
            y={height - (isTall ? 26 : 17)}
            text={isLookup ? found : `${sold} sold${bill}`}
            size={width > 130 ? 17 : 13}
            hue={isTwice ? "bad" : "gray"}
            look={isTwice ? "solid" : "soft"}
          />
        </>
      )}
    </Clickable>
  );
}

/** Draws the queue as a pile on a cart whose wheels stand at the origin. The notes overlap or shrink when the pile gets too tall. */
export function Pile({ facts: { queue, waiting, load }, width, height }: Props) {
  const rowOf = (columns: number) => (0.7 * width) / columns;
  const fits = (columns: number) =>
    Math.ceil(queue.length / columns) * rowOf(columns) <= height - 56;
  const columns = load > 0 ? COLUMNS : ([2, 4, 5, 6, 7, 8, 10].find(fits) ?? 14);
  const [cell, row] = [width / columns, rowOf(columns)];
  const rows = Math.ceil(queue.length / columns);
  const pitch = load > 0 ? pitchOf(rows, row, height - 56) : row;
  const sway = 0.08 * width * (1 - pitch / row);
  return (
    <g>
      <g strokeWidth={2} style={{ stroke: EDGE, fill: SURFACE }}>
        <rect
          x={-width / 2 - 3}
          y={-20}
          width={width + 6}
          height={8}
          rx={3}
          style={{ fill: SCENERY.wood }}
        />
        <circle cx={-0.3 * width} cy={-6} r={6} />
        <circle cx={0.3 * width} cy={-6} r={6} />
      </g>
      {queue.map(({ from, isRetry }, i) => (
        <At
          key={i}
          x={
            width / 2 -
            ((i % columns) + 0.5) * cell +
            sway * (Math.cos(Math.floor(i / columns) / 4) - 1)
          }
          y={-21 - row / 2 - Math.floor(i / columns) * pitch}
        >
          <Note size={0.92 * cell} isRetry={isRetry} />
          {columns === 2 && <Head id={from} mood="neutral" size={0.42 * cell} />}
        </At>
      ))}
      <Chip
        y={height > 200 ? (width > 100 ? 16 : 11) : -37 - row + pitch - rows * pitch}
        text={`${waiting} waiting`}
        size={width > 100 ? 16 : 13}
        hue={waiting > 8 ? "bad" : "gray"}
      />
    </g>
  );
}
