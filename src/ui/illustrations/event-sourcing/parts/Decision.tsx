/** The event that the learner, as the store, carries to the log or back to its handler. */
import {
  At,
  Chip,
  Clickable,
  Text,
  Token,
  useEnvironment,
  type Traveler,
} from "../../kit/index.ts";
import { COUNTER } from "./Counter.tsx";

/** Each decision about a new event offers one of these choices until it's over. */
const ENDINGS = ["Log and outbox", "Report a conflict"];

/** Returns whether the learner is choosing what to do with an event. */
export function useIsChoosing(): boolean {
  const { actionOn } = useEnvironment();
  return ENDINGS.some((label) => actionOn({ type: "choice", label }));
}

interface DecisionProps {
  readonly event: Traveler;
  /** The row of the handler that sent the event. */
  readonly row: number;
  readonly width: number;
  /** The ledger's left edge and bottom, and the counter's bottom. */
  readonly ledger: number;
  readonly page: number;
  readonly floor: number;
}

export function Decision({ event, row, width, ledger, page, floor }: DecisionProps) {
  const { actionOn, measure } = useEnvironment();
  const isWide = width > 500;
  const { handler, width: calculator } = isWide ? COUNTER.wide : COUNTER.narrow;
  const line = (page - (isWide ? 44 : 34)) / 6;
  const [fifth, sixth] = [page - 4 - 2 * line, page - 4 - line];
  const book = { x: ledger - 3, width: width - ledger };
  const beside = { x: ledger - 6, y: floor / 2 + (isWide ? 12 : 16), anchor: "end" } as const;
  const under = { y: floor + 14, anchor: "middle" } as const;
  const spots = [
    { label: "Just the log", ...book, y: 2, height: page - 2, tag: beside },
    { label: "Put it before v5", ...book, y: fifth, height: line, tag: { ...beside, y: fifth } },
    {
      label: "Append it as v6",
      ...book,
      y: sixth,
      height: line + 4,
      tag: { x: width - 6, y: sixth + line / 2 + 2, anchor: "end" } as const,
    },
    {
      label: "Log and outbox",
      ...book,
      y: page + 1,
      height: floor - page + 2,
      tag: { ...under, x: width - 4, anchor: "end" } as const,
    },
    {
      label: "Report a conflict",
      x: handler - calculator / 2 - 5,
      width: calculator + 10,
      y: floor / 2 + 8,
      height: floor / 2 - 4,
      tag: { ...under, x: handler },
    },
  ];
  const size = isWide ? 15 : 13;
  const half = measure(event.label, size) / 2 + 8;
  return (
    <>
      {spots.map(({ label, tag, x, y, width: breadth, height }) => {
        const subject = { type: "choice", label } as const;
        return (
          actionOn(subject) && (
            <Clickable key={label} subject={subject} x={x} y={y} width={breadth} height={height}>
              <Chip
                {...tag}
                text={isWide ? label : label.replace(" it ", " ")}
                hue="blue"
                size={13}
              />
            </Clickable>
          )
        );
      })}
      <At x={ledger - half - (isWide ? 16 : 6)} y={(floor * (row + (isWide ? 0.52 : 0.65))) / 2}>
        <Token choices={ENDINGS} x={-half} y={-15} width={2 * half} height={30}>
          <Text text={event.label} size={size} />
        </Token>
      </At>
    </>
  );
}
