/** The schedule of health checks around the crash in scene 7, before the balancer notices. */
import {
  Arrow,
  At,
  Bubble,
  Chip,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Server, Usher } from "./parts/Checkout.tsx";
import { Customer } from "./parts/Customer.tsx";

function Picture({ width, height }: PictureProps<null>) {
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
        <Customer name="Hana" size={size} mood="worried" />
        <Bubble x={0.45 * size} y={-10} side="right" text={"I’m still\nwaiting!"} size={text} />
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
      {[1, 1.5, 2, 2.5].map((at) => (
        <g key={at}>
          <Chip
            x={xOf(at)}
            y={top - 2 * text}
            text={`${at.toFixed(1)} s`}
            size={text}
            hue="blue"
            look={at > 1 ? "open" : "solid"}
          />
          <Arrow
            from={[xOf(at), top]}
            to={[xOf(at + 0.09), low]}
            hue="blue"
            width={4}
            isDashed={at > 1}
          />
          <Chip
            x={xOf(at > 1 ? at + 0.04 : at - 0.04)}
            y={0.5 * height}
            text="Alive?"
            hue="blue"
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

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "s2 answered the check at 1.0 s and then crashed. More checks are due at 1.5, 2.0, and 2.5 s.",
  Picture,
} satisfies Drawing<null>;
