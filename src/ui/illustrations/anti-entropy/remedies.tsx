/** An example in which B missed three updates. Each remedy fixes one that the earlier remedies left behind. */
import type { Remedy } from "../../../protocols/anti-entropy/shop.ts";
import {
  Arrow,
  At,
  Emblem,
  ExampleTag,
  Head,
  Machine,
  Panel,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

const ROWS = [
  { name: "Fay", look: 4, city: "Oslo", old: "Rome" },
  { name: "Max", look: 3, city: "Bern", old: "Lima" },
  { name: "Ned", look: 5, city: "Pisa", old: "Kiel" },
  { name: "Ann", look: 0, city: "Cork", old: "Cork" },
];
/** What each remedy does for each row. */
const NOTES = [
  ["note resent", "note expired", "note expired", null],
  [null, "Bob reads both", "never read", null],
  ["same", "same", "replaces Kiel", "same"],
];
/** How long a fix takes to cross the picture, in simulated µs. */
const TRIP = 250_000;

function Row({
  index,
  facts: { step, startsAt },
  width,
  time,
}: PictureProps<Remedy> & { readonly index: number }) {
  const { name, look, city, old } = ROWS[index]!;
  const font = width > 500 ? 20 : 13;
  const progress = Math.max(0, Math.min(1, (time - startsAt) / TRIP));
  const isFixing = index === step;
  const copy = index < step || (isFixing && progress === 1) ? city : old;
  const note = NOTES[step]![index];
  const hue = isFixing ? "good" : copy === city ? "gray" : "bad";
  return (
    <At opacity={note ? 1 : 0.45}>
      {[city, copy].map((value, side) => (
        <At key={side} x={width * (0.035 + 0.66 * side)}>
          <Panel
            x={0}
            y={-1.8 * font}
            width={0.27 * width}
            height={3.6 * font}
            hue={value !== city ? "bad" : isFixing ? "good" : undefined}
          />
          <Head
            x={0.07 * width}
            look={look}
            size={2.2 * font}
            mood={value === city ? "happy" : "sad"}
          />
          <Text x={0.19 * width} text={`${name}:\n${value}`} size={font} />
        </At>
      ))}
      {(isFixing || step === 2) && (
        <Arrow
          from={[0.33 * width, -8]}
          to={[0.67 * width, -8]}
          hue={hue}
          width={isFixing ? 5 : 2}
          progress={progress}
        />
      )}
      {note && (
        <At x={width / 2}>
          {step === 0 && (
            <>
              {/* One note crosses to n2, and the others fall into the trash. */}
              <At
                x={isFixing ? 0.22 * width * (progress - 0.5) : 0.11 * width * (progress - 1)}
                y={
                  isFixing
                    ? -10
                    : -10 - font * (0.7 * progress + 0.3 * Math.sin(Math.PI * progress))
                }
                rotate={isFixing ? 0 : 25 * progress}
              >
                <Emblem name="memo" size={(isFixing ? 2.1 : 2.1 - 0.7 * progress) * font} />
              </At>
              {!isFixing && <Emblem name="wastebasket" y={-6} size={1.8 * font} />}
            </>
          )}
          {step === 1 &&
            (isFixing ? (
              <Head id="c2" mood="happy" y={-12} size={2.1 * font} />
            ) : (
              <Emblem name="zzz" y={-10} size={1.8 * font} />
            ))}
          <Text y={(step === 2 ? 0.5 : 1.3) * font} text={note} hue={hue} size={font} />
        </At>
      )}
    </At>
  );
}

function Picture(props: PictureProps<Remedy>) {
  const { width, height } = props;
  return (
    <>
      <Scenery width={width} height={height} rx={14} fill={SCENERY.wall} />
      <ExampleTag x={width / 2} y={26} size={13} />
      {["n1", "n2"].map((id, side) => (
        <Machine
          key={id}
          id={id}
          x={width * (0.17 + 0.66 * side)}
          y={0.53 * height}
          width={0.3 * width}
          height={0.88 * height}
        />
      ))}
      {ROWS.map(({ name }, i) => (
        <At key={name} y={height * (0.27 + 0.195 * i)}>
          <Row {...props} index={i} />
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
  describe: ({ facts }) =>
    `An example. ${NOTES[facts.step]!.flatMap((note, i) => (note ? `${ROWS[i]!.name}: ${note}.` : [])).join(" ")}`,
  Picture,
} satisfies Drawing<Remedy>;
