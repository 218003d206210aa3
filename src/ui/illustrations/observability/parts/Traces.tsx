/** The evidence from traces: loose reports, waterfalls, and the spans that each trace has. */
import type { Track, Timeline } from "../../../../protocols/observability/evidence.ts";
import {
  At,
  Chip,
  Clickable,
  color,
  Emblem,
  FAINT,
  hueOf,
  Mark,
  SURFACE,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { Paper, type SheetProps } from "./Paper.tsx";

/** Draws one note for each service that has reported, and an empty spot for the others. */
export function Notes({ evidence, services, width, height }: SheetProps<"notes">) {
  const step = width / services.length;
  const tall = Math.min(height - 16, 130);
  return services.map(({ id, emblem }, i) => {
    const track = evidence.tracks.find(({ service }) => service === id);
    return (
      <At key={id} x={i * step + 2} y={(height - tall) / 2} opacity={track ? 1 : 0.3}>
        <Paper width={step - 5} height={tall} />
        <Emblem name={emblem} x={step / 2 - 2} y={0.32 * tall} size={0.36 * tall} />
        {track && (
          <Text
            x={step / 2 - 2}
            y={0.75 * tall}
            text={`took\n${track.ms} ms`}
            size={step > 80 ? 17 : 13}
          />
        )}
      </At>
    );
  });
}

interface WaterfallProps extends Omit<SheetProps<"timelines">, "evidence"> {
  readonly timeline: Timeline;
  /** The milliseconds that the full width stands for. */
  readonly length: number;
  readonly showsSelfTime: boolean;
  /** In the lab, a click on a row would crash the service instead of naming it. */
  readonly isClickable: boolean;
}

function Waterfall({
  timeline: { kind, id, tracks },
  services,
  length,
  showsSelfTime,
  isClickable,
  width,
  height,
}: WaterfallProps) {
  const isWide = width > 450;
  const [left, right, size] = isWide ? [140, 90, 15] : [88, 62, 13];
  const top = height > 130 ? 32 : 22;
  const step = (height - top - 4) / services.length;
  const scale = (width - left - right) / length;
  const most = Math.max(...tracks.map(({ selfMs }) => selfMs));
  const depthOf = (service: string): number => {
    const caller = services.find(({ calls }) => calls.includes(service));
    return caller ? 1 + depthOf(caller.id) : 0;
  };
  const bar = ([from, to]: Track["spans"][number]) => ({
    x: left + from * scale,
    y: -0.36 * step,
    width: Math.max(2, (to - from) * scale),
    height: 0.72 * step,
    rx: 3,
  });
  const hasFailed = tracks.some(({ failed }) => failed);
  const splits = showsSelfTime && !hasFailed;
  return (
    <>
      <Paper width={width} height={height} />
      <Text
        x={8}
        y={top / 2 + 2}
        anchor="start"
        text={`A ${kind} order${id ? `: trace ${id}` : ""}`}
        size={size}
      />
      {splits && id && (
        <Text x={width - 6} y={top / 2 + 2} anchor="end" text="self time" size={13} hue="gray" />
      )}
      {!id && (
        <Text
          x={width / 2}
          y={height / 2 + 6}
          text="No trace of one so far."
          hue="gray"
          size={size + 2}
        />
      )}
      {splits &&
        id &&
        services.map(
          ({ id: service }, i) =>
            !tracks.some((one) => one.service === service) && (
              <Text
                key={service}
                x={8 + depthOf(service) * (isWide ? 12 : 6)}
                y={top + step * (i + 0.5)}
                anchor="start"
                text={`${service}: span missing`}
                size={size}
                hue="warning"
              />
            ),
        )}
      {tracks.map(({ service, spans, waits, ms, selfMs, failed }, position) => {
        const i = splits ? services.findIndex((one) => one.id === service) : position;
        const hue = failed || (splits && selfMs === most) ? "bad" : "blue";
        const indent = 8 + depthOf(service) * (isWide ? 12 : 6);
        const row = (
          <>
            {isWide && (
              <Emblem
                name={services.find((one) => one.id === service)!.emblem}
                x={indent + 10}
                size={Math.min(22, step - 2)}
              />
            )}
            <Text x={indent + (isWide ? 25 : 0)} anchor="start" text={service} size={size} />
            {spans.map((span, n) => (
              <rect key={n} {...bar(span)} style={{ fill: color(hue) }} />
            ))}
            {splits &&
              waits.map((wait, n) => (
                <g key={n}>
                  <rect {...bar(wait)} style={{ fill: tint("gray", 0.12), stroke: FAINT }} />
                  {bar(wait).width > 70 && (
                    <Text
                      x={bar(wait).x + bar(wait).width / 2}
                      text="waiting"
                      size={13}
                      hue="gray"
                    />
                  )}
                </g>
              ))}
            <Text
              x={width - 6}
              anchor="end"
              text={failed ? "failed" : `${splits ? selfMs : ms} ms`}
              size={size}
              hue={hue === "bad" ? hue : undefined}
            />
          </>
        );
        return (
          <At key={service} y={top + step * (i + 0.5)}>
            {isClickable ? (
              <Clickable
                subject={{ type: "node", id: service }}
                x={3}
                y={1 - step / 2}
                width={width - 6}
                height={step - 2}
              >
                {row}
              </Clickable>
            ) : (
              row
            )}
          </At>
        );
      })}
    </>
  );
}

/** Draws traces on one time scale. In a role-play, the self times appear once the learner has answered. */
export function Timelines({
  evidence,
  deciding,
  ...sheet
}: SheetProps<"timelines"> & { readonly deciding: string | null; readonly isClickable: boolean }) {
  const { you } = useEnvironment();
  const { timelines } = evidence;
  const length = Math.max(
    100,
    ...timelines.flatMap(({ tracks }) => tracks.flatMap(({ spans }) => spans.flat())),
  );
  const step = (sheet.height + 10) / timelines.length;
  return timelines.map((timeline, i) => (
    <At key={timeline.kind} y={i * step}>
      <Waterfall
        {...sheet}
        height={step - 10}
        timeline={timeline}
        length={length}
        showsSelfTime={evidence.showsSelfTime || (you !== null && !deciding)}
      />
    </At>
  ));
}

/** Draws each trace as a sheet with the shop's call tree, in which a missing span is a question mark. */
export function Pieces({ evidence, services, width, height }: SheetProps<"pieces">) {
  const step = width / 5;
  const size = Math.min(step / 2.6, (height - 56) / 3.2);
  const spots = [
    [0, 0],
    [-1, 1],
    [-1, 2],
    [1, 1],
    [1, 2],
  ].map(([x, y]) => ({ x: step / 2 - 2 + 0.62 * size * x!, y: 32 + size * (0.5 + 1.07 * y!) }));
  if (evidence.traces.length === 0)
    return <Text x={width / 2} y={height / 2} text="Nothing has arrived yet." size={16} />;
  return evidence.traces.map(({ id, ink, services: found }, i) => {
    const count = new Set(found).size;
    return (
      <At key={id} x={i * step + 2}>
        <Paper width={step - 4} height={height} />
        <Chip x={step / 2 - 2} y={18} text={id} hue={hueOf(ink)} size={13} />
        {services.map((service, n) => (
          <At key={service.id} {...spots[n]!}>
            {found.includes(service.id) ? (
              <>
                <circle
                  r={size / 2}
                  strokeWidth={2}
                  style={{ fill: SURFACE, stroke: color("good") }}
                />
                <Emblem name={service.emblem} size={0.7 * size} />
              </>
            ) : (
              <At opacity={0.35}>
                <Mark kind="unknown" size={0.8 * size} />
              </At>
            )}
          </At>
        ))}
        <Text
          x={step / 2 - 2}
          y={height - 12}
          text={`${count} of ${services.length}`}
          hue={count === services.length ? "good" : "bad"}
        />
      </At>
    );
  });
}
