/** A what-if: two ways to shorten the same log. */
import {
  At,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Letters } from "./parts/Letters.tsx";

const LOG = ["Ann", "Bob", "Ann", "Cam", "Cam", "Ann"];
const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Today"];
const POLICIES = [
  { title: "Retention: keep the last 3 days", keeps: (i: number) => i >= 3 },
  {
    title: "Compaction: keep each key’s latest",
    keeps: (i: number) => LOG.lastIndexOf(LOG[i]!) === i,
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const band = (height - 36) / 2;
  const scale = width > 500 ? 1.45 : 1;
  return (
    <>
      <rect width={width} height={height} rx={10} style={{ fill: SCENERY.sky }} />
      <ExampleTag x={width - 10} y={18} anchor="end" size={13} />
      {POLICIES.map(({ title, keeps }, row) => (
        <At key={title} y={36 + band * row}>
          <Panel x={6} y={0} width={width - 12} height={band - 8} />
          <Text x={width / 2} y={20 * scale} text={title} size={16 * scale} weight={800} />
          {LOG.map((name, i) => (
            <At
              key={i}
              x={12 + ((width - 24) * (i + 0.5)) / LOG.length}
              y={0.52 * band}
              scale={scale}
            >
              <At opacity={keeps(i) ? 1 : 0.3}>
                <Letters names={[name]} pitch={width > 500 ? 72 : 56} />
              </At>
              {!keeps(i) && <Emblem name="wastebasket" y={-18} size={34} />}
              <Text y={42} text={DAYS[i]!} size={13} hue="gray" />
            </At>
          ))}
        </At>
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () =>
    "A log has six days of events. Retention keeps the last three, and loses Bob’s only event. Compaction keeps the latest event for each of Ann, Bob, and Cam.",
  Picture,
} satisfies Drawing<null>;
