/** A server, drawn as a booking counter: its copies are in the window, and its version vector is on the front. */
import type { ReactNode } from "react";
import type { Counter } from "../../../../protocols/session-guarantees/illustrations.ts";
import {
  At,
  Clickable,
  EDGE,
  Explained,
  Person,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Cake, NarrowPage, Page } from "./Props.tsx";

/** How far the booth reaches above and below its origin, and where its vector is. */
export const BOOTH = { top: -64, bottom: 58, vectorY: 45 };

const STRIPES = 7;
const KEYS = ["day", "cake", "band"];

interface BoothProps {
  readonly counter: Counter;
  readonly isHidden: boolean;
  /** Shows a narrow calendar for each of the three keys. */
  readonly hasList?: boolean;
  /** Whether the window has a calendar. Without one, the clerk stands in the middle. */
  readonly hasCalendar?: boolean;
  /** Narrows the walls to this fraction, for a crowded street. */
  readonly squeeze?: number;
  /** The look of the clerk, who shares the window with the calendar until a cake needs the room. */
  readonly clerk?: number;
  /** The version vector. */
  readonly children: ReactNode;
}

export function Booth({
  counter: { id, copies, isBehind },
  isHidden,
  hasList,
  hasCalendar = true,
  squeeze = 1,
  clerk,
  children,
}: BoothProps) {
  const { nodeOf, you } = useEnvironment();
  const isDown = nodeOf(id)?.status === "crashed";
  const { day, cake } = isHidden ? {} : (copies as Partial<Counter["copies"]>);
  const name = you === id ? `${id} (you)` : id;
  const hasClerk = clerk !== undefined && !cake;
  const problem = isDown ? "Crashed" : isBehind ? "Behind" : null;
  return (
    <Clickable subject={{ type: "node", id }} x={-60} y={BOOTH.top - 4} width={120} height={130}>
      <g strokeWidth={1.3} transform={`scale(${squeeze} 1)`} style={{ stroke: EDGE }}>
        <rect
          x={-54}
          y={BOOTH.top}
          width={108}
          height={100}
          rx={5}
          style={{ fill: isDown ? SCENERY.stone : SCENERY.wall }}
        />
        {problem && (
          <path
            d="M-54 -43 V-59 q0 -5 5 -5 H49 q5 0 5 5 V-43 Z"
            style={{ fill: shade(isDown ? "bad" : "warning") }}
          />
        )}
        <rect x={-56} y={32} width={112} height={26} rx={2} style={{ fill: SCENERY.wood }} />
        {Array.from({ length: STRIPES }, (_, i) => (
          <path
            key={i}
            d={`M${16 * i - 56} -43 h16 v10 q-8 9 -16 0 Z`}
            style={{ fill: i % 2 ? SURFACE : tint(isDown ? "gray" : "blue", 0.6) }}
          />
        ))}
      </g>
      {problem ? (
        <Text y={-53} text={`${id}: ${problem}`} size={13} fill={SURFACE} />
      ) : (
        <Text y={-53} text={name} size={15} weight={800} />
      )}
      {hasList
        ? KEYS.map((key, i) => (
            <At key={key} x={35.5 * (i - 1)} y={3} opacity={isDown ? 0.6 : 1}>
              <NarrowPage name={key} value={copies[key]?.value} />
            </At>
          ))
        : hasCalendar && (
            <At x={cake || clerk !== undefined ? -26 : 0} y={5} opacity={isDown ? 0.6 : 1}>
              <Explained
                as={
                  you === null &&
                  day !== undefined &&
                  "Copy: the party’s day, and the write that set it"
                }
              >
                <Page value="?" {...day} />
              </Explained>
            </At>
          )}
      {hasClerk && (
        <At x={hasCalendar ? 26 : 0} y={9}>
          <Person
            look={clerk}
            size={46}
            shirt="gray"
            mood={isDown ? "asleep" : isBehind ? "worried" : "neutral"}
          />
        </At>
      )}
      {cake && !hasList && (
        <At x={26} y={5} opacity={isDown ? 0.6 : 1}>
          <Explained as="Cake order: its delivery day, and the write that set it">
            <Cake {...cake} />
          </Explained>
        </At>
      )}
      <At y={BOOTH.vectorY}>{children}</At>
    </Clickable>
  );
}
