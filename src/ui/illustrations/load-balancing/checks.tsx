/** The schedule of health checks around the crash in scene 7, which fills in as they fail. */
import type { Store } from "../../../protocols/load-balancing/pictures.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  color,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Server, Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";
import store from "./store.tsx";

/** The seconds between two checks, and the times of the two that fail. */
const INTERVAL = 0.5;
const MISSED = [1.5, 2];

function Schedule({ facts, width, height, time }: PictureProps<Store>) {
  const { fails, isOut } = facts.counters[1]!;
  const now = Math.min(time / 1e6, 2.5);
  const [size, text] = [0.15 * width, width > 500 ? 20 : 13];
  const [top, low] = [0.2 * height, 0.66 * height];
  const xOf = (seconds: number) => width * (0.24 + 0.43 * (seconds - 1));
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.wall} />
      <rect width={0.19 * width} height={height} rx={12} style={{ fill: SCENERY.sky }} />
      <Panel
        x={xOf(1.22)}
        y={low}
        width={width - 8 - xOf(1.22)}
        height={height - low - 10}
        hue="bad"
      />
      <At x={xOf(2)} y={0.83 * height}>
        <Customer name="Hana" size={size} mood={isOut ? "happy" : "worried"} />
        <Bubble
          x={0.45 * size}
          y={-10}
          side="right"
          text={isOut ? "Off\nto s3!" : "I’m still\nwaiting!"}
          size={text}
        />
      </At>
      <At x={0.1 * width} y={top}>
        <Usher size={size} mood="waiting" />
        <Text y={0.5 * size + text} text="Balancer" size={text} />
      </At>
      <At x={0.1 * width} y={low}>
        <Server id="s2" size={size} isHidden={false} isSwamped={false} />
        <Text y={0.5 * size + text} text="s2" size={text} />
      </At>
      {[top, low].map((y) => (
        <Arrow key={y} from={[xOf(0.9), y]} to={[width - 8, y]} />
      ))}
      <Arrow from={[xOf(1.09), low]} to={[xOf(1.19), top]} hue="good" width={4} />
      {[1, ...MISSED, 2.5].map((at) => {
        const isVerdict = isOut && at === 2.5;
        return (
          <g key={at}>
            <Chip
              x={xOf(at)}
              y={top - 2 * text}
              text={`${at.toFixed(1)} s`}
              size={text}
              hue={isVerdict ? "bad" : "blue"}
              look={at > now ? "open" : "solid"}
            />
            {isVerdict ? (
              <path
                d={`M${xOf(at)} ${top} V${0.5 * height}`}
                strokeWidth={4}
                style={{ stroke: color("bad") }}
              />
            ) : (
              <Arrow
                from={[xOf(at), top]}
                to={[xOf(at + 0.09), low]}
                hue="blue"
                width={4}
                isDashed={at > now}
              />
            )}
            <Chip
              x={xOf(isVerdict ? at : at > 1 ? at + 0.04 : at - 0.04)}
              y={0.5 * height}
              text={isVerdict ? "s2 is\nout" : "Alive?"}
              hue={isVerdict ? "bad" : "blue"}
              look={isVerdict ? "solid" : "soft"}
              size={isVerdict ? 1.3 * text : text}
            />
          </g>
        );
      })}
      {MISSED.filter((at) => at < now).map((at, i) => (
        <g key={at}>
          <rect
            x={xOf(at)}
            y={top - 6}
            width={Math.max(0, xOf(Math.min(now, at + INTERVAL)) - xOf(at) - 3)}
            height={12}
            rx={6}
            style={{ fill: color(fails > i ? "bad" : "warning") }}
          />
          <Chip
            x={xOf(at + 0.27)}
            y={top + 1.7 * text}
            text={fails > i ? `Miss ${i + 1}` : "Waiting"}
            hue={fails > i ? "bad" : "warning"}
            look={fails > i ? "solid" : "soft"}
            size={text}
          />
        </g>
      ))}
      <Chip x={xOf(1.19)} y={0.34 * height} text="Yes!" hue="good" look="solid" size={text} />
      <Emblem name="collision" x={xOf(1.22)} y={low} size={0.55 * size} />
      <Text
        x={xOf(1.27)}
        y={0.83 * height}
        anchor="start"
        text="s2 is down"
        hue="bad"
        size={text}
      />
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

/** A child's story skips the schedule, so it stays in the shop. */
function Picture(props: PictureProps<Store>) {
  const { isForChild } = useEnvironment();
  return isForChild ? <store.Picture {...props} /> : <Schedule {...props} />;
}

export default {
  sizes: store.sizes,
  describe(props) {
    if (props.isForChild) return store.describe(props);
    return props.facts.counters[1]!.isOut
      ? "s2 missed the checks at 1.5 and 2.0 s, so it was taken out at 2.5 s. Hana goes to s3."
      : "s2 answered the check at 1.0 s and then crashed. More checks are due at 1.5, 2.0, and 2.5 s.";
  },
  Picture,
} satisfies Drawing<Store>;
