import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import { At, Chip, Emblem, Panel, Text, tint, type PictureProps } from "../../kit/index.ts";

/** Draws the cancellation's flight and the saving of the work as two racers, each with the state that it tries to record. */
export function Race({
  facts: { save, cancel, state },
  width,
  height,
  time,
}: PictureProps<Restaurant>) {
  const [size, finish] = width > 500 ? [17, width - 170] : [13, width - 112];
  const scale = save ? (finish - 14) / (save.to - save.from) : 0;
  const xOf = (moment: number) =>
    Math.max(14, Math.min(finish, 14 + (moment - (save?.from ?? 0)) * scale));
  const half = 0.1 * height;
  const racers = [
    {
      text: "The cancellation travels",
      span: cancel,
      end: "canceled",
      hue: "blue",
      emblem: "envelope",
    },
    {
      text: "b1 saves its work",
      span: save,
      end: "completed",
      hue: "orange",
      emblem: "floppy-disk",
    },
  ] as const;
  return (
    <>
      <Panel x={0} y={0} width={width} height={height} />
      {racers.map(({ text, span, end, hue, emblem }, i) => {
        const to = Math.min(time, span?.to ?? time);
        const isWinner = state === end;
        return (
          <At key={end} y={height * (0.33 + 0.47 * i)}>
            <Text x={14} y={-half - 0.8 * size} anchor="start" text={text} size={size} />
            {span && (
              <>
                <rect
                  x={xOf(span.from)}
                  y={-half}
                  width={Math.max(0, xOf(to) - xOf(span.from))}
                  height={2 * half}
                  rx={5}
                  style={{ fill: tint(hue, 0.4) }}
                />
                <Emblem name={emblem} x={xOf(to)} size={2.3 * half} />
              </>
            )}
            {span && to < time && (
              <At x={xOf(to)}>
                <Text
                  x={-1.5 * half}
                  anchor="end"
                  text={`${((to - span.from) / 1e6).toFixed(1)} s`}
                  size={size}
                />
                <Chip
                  x={1.6 * half}
                  anchor="start"
                  text={isWinner ? `First: “${end}” is recorded` : end}
                  hue="good"
                  look={isWinner ? "solid" : "gone"}
                  size={size}
                />
                {!isWinner && (
                  <Text
                    x={1.6 * half + 4}
                    y={-half - 0.8 * size}
                    anchor="start"
                    text="Too late"
                    hue="gray"
                    size={size}
                  />
                )}
              </At>
            )}
          </At>
        );
      })}
    </>
  );
}
