/** The four models as a branching ladder, with the surprises that each one allows. */
import {
  Arrow,
  At,
  Chip,
  Emblem,
  ExampleTag,
  Head,
  Mark,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Dish, MODEL_HUES, Page, Van } from "./parts/Props.tsx";

const SURPRISES = {
  "like one copy": <Mark kind="check" size={34} />,
  "stale for now": <Page day="Sat" />,
  "stale forever": <Emblem name="snail" size={48} />,
  "two drivers": (
    <At scale={0.55}>
      <Van>
        <Head id="Bob" mood="sad" x={15} y={-12} size={23} />
        <Head id="Carol" mood="sad" x={-29} y={-12} size={23} />
      </Van>
    </At>
  ),
  "never agree": (
    <>
      <At x={-22} rotate={-6}>
        <Page day="Fri" />
      </At>
      <At x={22} rotate={6}>
        <Page day="Sun" />
      </At>
    </>
  ),
  "missing cause": <Dish food="Cake" />,
};

/** Each model's place, as a fraction of the width and as a row. */
const MODELS = [
  { name: "Linearizable", at: 0.5, row: 0, allows: ["like one copy"] },
  { name: "Sequential", at: 0.25, row: 1, allows: ["stale forever"] },
  { name: "Causal", at: 0.25, row: 2, allows: ["stale forever", "two drivers", "never agree"] },
  { name: "Eventual", at: 0.75, row: 2, allows: ["stale for now", "two drivers", "missing cause"] },
] as const;
/** What has to wait in each row. A sequential database can make either its reads or its writes local. */
const COSTS = [
  { text: "Reads and writes wait", x: 540, y: 44 },
  { text: "Only writes wait\nin our database", x: 340, y: 232 },
  { text: "No request waits", x: 360, y: 312 },
];
const IMPLICATIONS = [
  [0, 1],
  [1, 2],
  [0, 3],
] as const;

function Picture({ width, height }: PictureProps<object>) {
  const isWide = width > 500;
  const tall = isWide ? 108 : 80;
  const topOf = ({ at, row }: (typeof MODELS)[number]): Point => [
    at * width,
    (isWide ? 28 : 18) + (row * (height - tall - (isWide ? 42 : 26))) / 2,
  ];
  return (
    <>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.sky} />
      {IMPLICATIONS.map(([a, b]) => {
        const [[x1, y1], [x2, y2]] = [topOf(MODELS[a]), topOf(MODELS[b])];
        const side = Math.sign(x2 - x1);
        return (
          <Arrow
            key={b}
            from={side === 0 ? [x1, y1 + tall] : [x1 + side * (isWide ? 85 : 58), y1 + tall / 2]}
            bend={side * (isWide ? 20 : 8)}
            to={[x2, y2 - (isWide ? 18 : 14)]}
            hue="ink"
            width={3}
            label={b === 3 ? "weaker" : undefined}
          />
        );
      })}
      {isWide && COSTS.map((cost) => <Text key={cost.text} {...cost} size={15} hue="gray" />)}
      {MODELS.map((model) => {
        const [x, y] = topOf(model);
        const step = isWide ? 106 : 57;
        const across = Math.max(step * model.allows.length + (isWide ? 14 : 8), isWide ? 170 : 116);
        return (
          <At key={model.name} x={x} y={y}>
            <Panel x={-across / 2} y={0} width={across} height={tall} />
            <Chip
              text={model.name}
              hue={MODEL_HUES[model.name]}
              look="solid"
              size={isWide ? 18 : 14}
            />
            {model.allows.map((surprise, i) => (
              <At key={surprise} x={step * (i - (model.allows.length - 1) / 2)}>
                {isWide ? (
                  <At y={50}>{SURPRISES[surprise]}</At>
                ) : (
                  <Mark y={27} kind={model.row === 0 ? "check" : "alert"} />
                )}
                <Text
                  y={tall - (isWide ? 16 : 22)}
                  text={surprise}
                  size={isWide ? 14 : 13}
                  max={model.allows.length > 1 ? step : across}
                />
              </At>
            ))}
          </At>
        );
      })}
      <ExampleTag x={width - 6} y={16} anchor="end" size={13} />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: () => MODELS.map(({ name, allows }) => `${name}: ${allows.join(", ")}.`).join(" "),
  Picture,
} satisfies Drawing<object>;
