/** Compares what head sampling and tail sampling know about an order when they decide. */
import { Arrow, At, Chip, Emblem, Mark, Panel, Text } from "../../kit/index.ts";
import { outcomeAt, OutcomeMark } from "./OutcomeMark.tsx";
import { Paper, type SheetProps } from "./Paper.tsx";

const [COLUMNS, ROWS] = [6, 3];

function Sampler({
  evidence,
  width,
  height,
  isTail,
}: SheetProps<"sampled"> & { readonly isTail: boolean }) {
  const { orders, bad } = evidence;
  const kept = isTail ? bad : Math.min(bad, evidence.kept);
  const size = width > 450 ? 18 : 13;
  const [step, middle] = [width / 14, 0.6 * height];
  const parcel = (i: number, columns: number, left: number, isKnown: boolean) => (
    <At
      key={i}
      x={left + step * (i % columns)}
      y={middle + 1.1 * step * (Math.floor(i / columns) - 1)}
    >
      <Emblem name="package" size={0.9 * step} />
      {isKnown ? (
        <OutcomeMark outcome={outcomeAt(i, evidence)} y={0.25 * step} size={0.5 * step} />
      ) : (
        <Mark kind="unknown" y={0.25 * step} size={0.5 * step} />
      )}
    </At>
  );
  return (
    <>
      <Paper width={width} height={height} />
      <Text
        x={12}
        y={1.5 * size}
        anchor="start"
        size={size}
        text={
          isTail
            ? "Tail sampling would pick after each order ends"
            : "Head sampling picks as each order starts"
        }
      />
      {Array.from({ length: Math.min(orders, COLUMNS * ROWS) }, (_, i) =>
        parcel(i, COLUMNS, 0.8 * step, isTail),
      )}
      <Emblem
        name={isTail ? "magnifying-glass-tilted-left" : "game-die"}
        x={7.8 * step}
        y={middle - 0.6 * step}
        size={1.5 * step}
      />
      <Arrow
        from={[6.6 * step, middle + 0.5 * step]}
        to={[9 * step, middle + 0.5 * step]}
        width={4}
      />
      <Panel
        x={9.3 * step}
        y={middle - 1.8 * step}
        width={4.4 * step}
        height={3.6 * step}
        hue={kept > 0 ? "good" : "gray"}
        isDashed={isTail}
      />
      {Array.from({ length: Math.min(kept, COLUMNS) }, (_, i) =>
        parcel(i, ROWS, 10.5 * step, true),
      )}
      {kept === 0 && (
        <Text x={11.5 * step} y={middle - 0.5 * step} text="No evidence" hue="gray" size={size} />
      )}
      <Chip
        x={11.5 * step}
        y={middle + 1.2 * step}
        text={`${kept} of ${bad} caught`}
        hue={kept < bad ? "bad" : "good"}
        size={size}
      />
    </>
  );
}

export function Sampled(props: SheetProps<"sampled">) {
  return [0, 1].map((row) => (
    <At key={row} y={row * (props.height / 2 + 3)}>
      <Sampler {...props} height={props.height / 2 - 3} isTail={row === 1} />
    </At>
  ));
}
