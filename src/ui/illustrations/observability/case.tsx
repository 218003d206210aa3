/** The case board, where a red string leads from a metric to a trace, and from there to a log line. */
import { useState, type ReactNode } from "react";
import type { CaseBoard, Order } from "../../../protocols/observability/rooms.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Head,
  hueOf,
  Panel,
  Person,
  SCENERY,
  Scenery,
  SHADOW,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Pressable } from "../kit/Button.tsx";
import { Cheer } from "../kit/Cheer.tsx";
import { Hat } from "./parts/Hat.tsx";
import { OutcomeMark, OUTCOMES } from "./parts/OutcomeMark.tsx";
import { adviceOn, exampleOf, PERIOD, periodsOf } from "./parts/trail.ts";
import { lookOf } from "./parts/workers.ts";

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const box = (x: number, y: number, width: number, height: number): Box => ({ x, y, width, height });

const WIDE = {
  metric: box(14, 16, 262, 236),
  trace: box(312, 16, 380, 236),
  log: box(312, 284, 380, 152),
  head: 58,
  size: 16,
};
const NARROW = {
  metric: box(6, 2, 346, 66),
  trace: box(6, 71, 346, 180),
  log: box(6, 254, 346, 74),
  head: 25,
  size: 13,
};

interface CardProps extends Box {
  readonly name: string;
  readonly question: string;
  readonly answer: string | false | undefined;
  /** An answer is red by default, because it names a failure. */
  readonly hue?: "bad" | "good";
  readonly isWide: boolean;
  readonly children: ReactNode;
}

/** Draws one kind of telemetry under the question that it answers. The children start below that heading. */
function Card({ x, y, name, question, answer, hue = "bad", isWide, children, ...area }: CardProps) {
  const { head, size } = isWide ? WIDE : NARROW;
  return (
    <At x={x} y={y}>
      <rect {...area} x={3} y={4} rx={4} style={{ fill: SHADOW }} />
      <rect {...area} rx={4} strokeWidth={1.5} style={{ fill: SCENERY.paper, stroke: EDGE }} />
      <Text
        x={10}
        y={isWide ? 19 : 13}
        anchor="start"
        text={name}
        size={isWide ? 22 : 14}
        weight={800}
        hue="indigo"
      />
      <Text x={isWide ? 10 : 76} y={isWide ? 43 : 13} anchor="start" text={question} size={size} />
      {answer && (
        <Chip
          x={area.width - 8}
          y={isWide ? 20 : 13}
          anchor="end"
          text={answer}
          hue={hue}
          look="solid"
          size={size}
        />
      )}
      <At y={head}>{children}</At>
    </At>
  );
}

/** Draws a string between two pins, bent toward `via`. */
function Thread({ from, via, to }: Readonly<Record<"from" | "via" | "to", Point>>) {
  return (
    <g pointerEvents="none">
      <path
        d={`M${from.join(" ")} Q${via.join(" ")} ${to.join(" ")}`}
        strokeWidth={3.5}
        style={{ fill: "none", stroke: color("bad") }}
      />
      {[from, to].map(([x, y], i) => (
        <circle
          key={i}
          cx={x}
          cy={y}
          r={5.5}
          strokeWidth={1.5}
          style={{ fill: color("bad"), stroke: EDGE }}
        />
      ))}
    </g>
  );
}

/** Draws an outline that invites a click, or marks what was picked. */
function Target({ isPicked, ...area }: Box & { readonly isPicked: boolean }) {
  return (
    <rect
      {...area}
      rx={5}
      strokeWidth={isPicked ? 2.5 : 1.2}
      style={
        isPicked
          ? { fill: tint("warning", 0.25), stroke: color("bad") }
          : { fill: tint("blue", 0.06), stroke: color("blue") }
      }
    />
  );
}

/** The fields of a log line, each with its distance from the left in multiples of the text size. */
const FIELDS = [
  { name: "time", indent: 0 },
  { name: "level", indent: 3.9 },
  { name: "trace", indent: 6.8 },
  { name: "message", indent: 10.3 },
];

function Lines({
  order,
  service,
  isWide,
}: {
  readonly order: Order;
  readonly service: string;
  readonly isWide: boolean;
}) {
  const own = order.lines.filter((line) => line.service === service);
  // Once the cause is found, the lines that it explains appear under it.
  const lines = own.some(({ isCause }) => isCause)
    ? order.lines.filter((line) =>
        order.tracks.some((one) => one.failed && one.service === line.service),
      )
    : own;
  const [step, size] = isWide ? [22, 14] : [16, 13];
  const xOf = (field: number) => 10 + FIELDS[field]!.indent * size;
  if (lines.length === 0)
    return (
      <Text
        x={10}
        y={step / 2}
        anchor="start"
        text={`${service} logged nothing about ${order.id}.`}
        size={size}
        hue="gray"
      />
    );
  const rows = lines.map(({ second, level, service: author, text, isCause }, i) => (
    <At key={author} y={step * (i + (isWide ? 1.5 : 0.5))}>
      {isCause && (
        <rect
          x={4}
          y={-step / 2}
          width={(isWide ? WIDE : NARROW).log.width - 8}
          height={step}
          rx={4}
          style={{ fill: tint("bad") }}
        />
      )}
      <Text x={xOf(0)} anchor="start" text={`${second.toFixed(2)} s`} size={size} weight={550} />
      <Text
        x={xOf(1)}
        anchor="start"
        text={level}
        size={size}
        hue={level === "error" ? "bad" : "gray"}
      />
      <Text x={xOf(2)} anchor="start" text={order.id} size={size} hue={hueOf(order.ink)} />
      <Text
        x={xOf(3)}
        anchor="start"
        text={`${author}: ${text}`}
        size={size}
        weight={isCause ? 800 : 550}
      />
    </At>
  ));
  return (
    <>
      {isWide &&
        FIELDS.map(({ name }, i) => (
          <Text
            key={name}
            x={xOf(i)}
            y={step / 2}
            anchor="start"
            text={name}
            size={13}
            hue="gray"
          />
        ))}
      {rows}
    </>
  );
}

function Board({ facts, width, height }: PictureProps<CaseBoard>) {
  const { services, orders, lineCount, isRevealed } = facts;
  const { nameOf } = useEnvironment();
  const [picked, setPicked] = useState<{ period: number; service?: string }>();
  const isWide = width > 500;
  const { metric, trace, log, head, size } = isWide ? WIDE : NARROW;
  const periods = periodsOf(orders);
  const causeIn = (one: Order | undefined) => one?.lines.find(({ isCause }) => isCause)?.service;
  const revealed = periods.findLastIndex((one) => causeIn(exampleOf(one)));
  const period = picked?.period ?? (isRevealed ? revealed : -1);
  const order = exampleOf(periods[period] ?? []);
  const service = picked ? picked.service : causeIn(order);
  const isSolved = service !== undefined && service === causeIn(order);
  const failures = orders.filter(({ outcome }) => outcome === "failed").length;

  const column = (metric.width - 12) / periods.length;
  const tall = metric.height - head - (isWide ? 26 : 3);
  const [across, mark] = isWide ? [2, 21] : [4, 14];
  const row = (trace.height - head - 2) / services.length;
  const start = isWide ? 138 : 126;
  const scale =
    (trace.width - start - 66) / Math.max(1, ...(order?.tracks ?? []).map(({ ms }) => ms));
  const rowY =
    trace.y + head + row * (0.5 + (order?.tracks.findIndex((one) => one.service === service) ?? 0));
  const edge = trace.x + trace.width;
  const indentOf = (id: string): number => {
    const caller = services.find(({ calls }) => calls.includes(id));
    return caller ? 10 + indentOf(caller.id) : 0;
  };
  const advice = adviceOn(order, service);
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.wood} />
      <Card
        {...metric}
        name="Metric"
        question="Is something wrong?"
        answer={failures > 0 && `Yes: ${failures} failed`}
        isWide={isWide}
      >
        {periods.map((group, i) => (
          <At key={i} x={6 + column * i}>
            <Pressable
              label={`Open an order from ${PERIOD * i} to ${PERIOD * (i + 1)} s`}
              onPress={() => setPicked({ period: i })}
            >
              <Target x={1.5} y={0} width={column - 3} height={tall} isPicked={i === period} />
              {group
                .toSorted((a, b) => Number(a.outcome === "good") - Number(b.outcome === "good"))
                .map(({ id, outcome }, n) => (
                  <Explained key={id} as={OUTCOMES[outcome].legend}>
                    <OutcomeMark
                      outcome={outcome}
                      x={column / 2 + mark * ((n % across) - (across - 1) / 2)}
                      y={tall - 1.15 * mark * (Math.floor(n / across) + 0.7)}
                      size={mark}
                    />
                  </Explained>
                ))}
            </Pressable>
          </At>
        ))}
        {isWide && (
          <Text
            x={metric.width / 2}
            y={tall + 13}
            text={`time → (${PERIOD} s per column)`}
            size={13}
            hue="gray"
          />
        )}
      </Card>
      <Card
        {...trace}
        name="Trace"
        question={order ? `Where? (trace ${order.id})` : "Where?"}
        answer={isSolved && `In ${service}`}
        isWide={isWide}
      >
        {!order && (
          <At x={trace.width / 2} y={2 * row}>
            <Emblem name="magnifying-glass-tilted-left" y={-0.4 * row} size={2.2 * row} />
            <Text y={1.6 * row} text="Click a column in the metric." size={size} hue="gray" />
          </At>
        )}
        {order?.tracks.map(({ service: id, spans, failed }, i) => (
          <At key={id} y={row * (i + 0.5)}>
            <Pressable
              label={`Read ${nameOf(id)}’${nameOf(id).endsWith("s") ? "" : "s"} log`}
              onPress={() => setPicked({ period, service: id })}
            >
              <Target
                x={6}
                y={0.5 - row / 2}
                width={trace.width - 12}
                height={row - 1}
                isPicked={id === service}
              />
              <Head
                id={id}
                look={lookOf(id)}
                mood={failed ? "worried" : "happy"}
                x={10 + indentOf(id) + 0.4 * row}
                size={0.74 * row}
              />
              <Text
                x={(isWide ? 18 : 14) + indentOf(id) + 0.85 * row}
                anchor="start"
                text={id}
                size={isWide ? 15 : 13}
              />
              {spans.map(([from, to]) => (
                <rect
                  key={from}
                  x={start + from * scale}
                  y={-0.27 * row}
                  width={Math.max(3, (to - from) * scale)}
                  height={0.54 * row}
                  rx={3}
                  style={{ fill: color(failed ? "bad" : "blue") }}
                />
              ))}
              <Text
                x={trace.width - 16}
                anchor="end"
                text={failed ? "failed" : "OK"}
                size={isWide ? 15 : 13}
                hue={failed ? "bad" : "good"}
              />
            </Pressable>
          </At>
        ))}
      </Card>
      <Card
        {...log}
        name="Log"
        question={order && service ? "Why?" : `Why? ${lineCount} lines to search`}
        answer={isSolved && "Found it!"}
        hue="good"
        isWide={isWide}
      >
        {order && service ? (
          <Lines order={order} service={service} isWide={isWide} />
        ) : (
          Array.from({ length: lineCount }, (_, i) => (
            <path
              key={i}
              d={`M${12 + (i % 4) * (log.width / 4 - 4)} ${6 + (Math.floor(i / 4) * (log.height - head - 10)) / Math.ceil(lineCount / 4)} h${50 + ((i * 17) % 26)}`}
              strokeWidth={4}
              style={{ stroke: FAINT }}
            />
          ))
        )}
        {!isWide && order && service && !isSolved && (
          <Text x={10} y={36} anchor="start" text={advice} size={13} hue="blue" />
        )}
      </Card>
      {order &&
        (isWide ? (
          <Thread
            from={[metric.x + 6 + column * (period + 0.5), metric.y + head + 14]}
            via={[trace.x - 30, metric.y + head + 34]}
            to={[trace.x, trace.y + 20]}
          />
        ) : (
          <Thread
            from={[metric.x + 6 + column * (period + 0.5), metric.y + metric.height]}
            via={[edge + 20, metric.y + metric.height - 4]}
            to={[edge, trace.y + 13]}
          />
        ))}
      {order && service && (
        <Thread from={[edge - 3, rowY]} via={[width + 8, log.y]} to={[edge, log.y + head + 8]} />
      )}
      {isWide && (
        <>
          <At x={62} y={height - 56}>
            <Person
              id="ops"
              look={7}
              shirt="indigo"
              mood={isSolved ? "happy" : "neutral"}
              size={112}
            />
            <At y={-27} scale={1.33}>
              <Hat fill={SCENERY.metal} />
            </At>
          </At>
          <g aria-live="polite">
            <Bubble
              x={70}
              y={height - 128}
              shift={isSolved ? 0 : 70}
              text={advice}
              max={230}
              size={16}
            />
          </g>
          {isSolved && (
            <At x={218} y={360}>
              <Panel x={-62} y={-74} width={124} height={150} />
              <Person
                id={service}
                look={lookOf(service)}
                shirt="blue"
                mood="sad"
                y={-16}
                size={96}
              />
              <Chip y={52} text="Caught!" hue="indigo" look="solid" size={18} />
            </At>
          )}
        </>
      )}
      {!isRevealed && <Cheer when={isSolved} />}
    </>
  );
}

/** The solved board doesn't inherit the learner's picks. */
const Picture = (props: PictureProps<CaseBoard>) => (
  <Board key={String(props.facts.isRevealed)} {...props} />
);

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe({ facts: { orders, lineCount, isRevealed } }) {
    const failed = orders.filter(({ outcome }) => outcome === "failed");
    const cause = failed.at(-1)?.lines.find(({ isCause }) => isCause);
    return `The metric: ${failed.length} of ${orders.length} orders failed. ${
      isRevealed && cause
        ? `The trace: the error starts in ${cause.service}. Its log: ${cause.text}.`
        : `Open an order’s trace, and then a span’s log, to search the ${lineCount} log lines.`
    }`;
  },
  Picture,
} satisfies Drawing<CaseBoard>;
