/** A what-if: two ways to shorten the same log. */
import {
  At,
  Bubble,
  Emblem,
  ExampleTag,
  Panel,
  SCENERY,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Letters } from "./parts/Letters.tsx";
import { CustomerHead } from "./parts/Subscribers.tsx";

const LOG = ["Ann", "Bob", "Ann", "Cam", "Cam", "Ann"];
const BOB = LOG.indexOf("Bob");
const DAYS = ["Mon", "Tue", "Wed", "Thu", "Fri", "Today"];
const POLICIES = [
  { title: "Retention: keep 3 days", keeps: (i: number) => i >= 3 },
  {
    title: "Compaction: keep each key’s latest",
    keeps: (i: number) => LOG.lastIndexOf(LOG[i]!) === i,
  },
];

function Picture({ width, height }: PictureProps<null>) {
  const scale = height / 330;
  const span = width / scale;
  const pitch = (span - 24) / LOG.length;
  return (
    <>
      {POLICIES.map(({ title, keeps }, row) => (
        <At key={title} y={167 * scale * row} scale={scale}>
          <rect width={span} height={163} rx={8} style={{ fill: SCENERY.sky }} />
          <rect y={104} width={span} height={59} rx={8} style={{ fill: SCENERY.grass }} />
          <Text x={12} y={16} anchor="start" text={title} size={15} weight={800} />
          <Panel x={6} y={32} width={span - 12} height={80} />
          {LOG.map((name, i) => (
            <At key={i} x={12 + pitch * (i + 0.5)} y={80}>
              <Text y={-37} text={DAYS[i]!} size={13} hue="gray" />
              {keeps(i) ? (
                <Letters names={[name]} pitch={pitch - 4} />
              ) : (
                <>
                  <Emblem name="wastebasket" y={-8} size={32} />
                  <Text y={19} text={name} hue="gray" isStruck />
                </>
              )}
            </At>
          ))}
          <At x={12 + pitch * (BOB + 0.5)} y={139}>
            <CustomerHead name="Bob" size={40} mood={keeps(BOB) ? "happy" : "sad"} />
            <Bubble
              x={28}
              side="right"
              text={keeps(BOB) ? "You remembered me!" : "What do you mean, “Bob who?”"}
            />
          </At>
        </At>
      ))}
      <ExampleTag x={width - 4} y={16} anchor="end" size={13} />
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
