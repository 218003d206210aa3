/** One second of the sale: a face for each order that arrives, over a check mark for each one that Payments handles. */
import type { Line } from "../../../../protocols/microservices/pictures.ts";
import { Head, Mark, Panel, Text } from "../../kit/index.ts";

interface Props {
  readonly rates: Line["rates"];
  readonly width: number;
  readonly height: number;
}

export function Rates({ rates: [arriving, handled], width, height }: Props) {
  const size = width > 300 ? 17 : 13;
  const step = (width - 24) / Math.max(arriving, handled);
  const xOf = (i: number) => 12 + (i + 0.5) * step;
  const extra = arriving - handled;
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      <Text
        x={12}
        y={0.14 * height}
        anchor="start"
        text={`Every second, about ${arriving} arrive`}
        size={size}
      />
      <Text
        x={12}
        y={0.87 * height}
        anchor="start"
        text={`pay can handle ${handled}`}
        size={size}
      />
      {extra > 0 && (
        <>
          <Panel
            x={12 + handled * step}
            y={0.25 * height}
            width={extra * step}
            height={0.5 * height}
            hue="warning"
          />
          <Text
            x={width - 12}
            y={0.87 * height}
            anchor="end"
            text={`${extra} extra`}
            size={size}
            hue="warning"
          />
        </>
      )}
      {Array.from({ length: arriving }, (_, i) => (
        <Head key={i} x={xOf(i)} y={0.41 * height} look={i} size={0.68 * step} mood="neutral" />
      ))}
      {Array.from({ length: handled }, (_, i) => (
        <Mark key={i} kind="check" x={xOf(i)} y={0.66 * height} size={Math.min(24, 0.85 * step)} />
      ))}
    </>
  );
}
