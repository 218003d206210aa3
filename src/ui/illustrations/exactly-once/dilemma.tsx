/** Two ways to lose a message, against two ways to react. Each row leaves one client worse off. */
import type { Case, Dilemma } from "../../../protocols/exactly-once/street.ts";
import { At, Chip, Head, Panel, Text, type Drawing, type PictureProps } from "../kit/index.ts";
import { Trip } from "./parts/Trip.tsx";

const VERDICTS = ["never paid", "paid once", "paid twice"];

interface CellProps {
  readonly story: Case;
  readonly width: number;
  readonly height: number;
}

function Cell({ story: { client, attempts, charges }, width, height }: CellProps) {
  const isWide = width > 250;
  const hue = charges === 1 ? "good" : "bad";
  const [zoom, pitch] = isWide ? [1.25, 80] : [1, 68];
  const top = isWide ? 0 : 24;
  const verdict = `${client}${isWide ? "\n" : " "}${VERDICTS[charges]}`;
  return (
    <>
      <Panel x={3} y={0} width={width - 6} height={height} hue={hue} />
      {isWide && (
        <Head
          id={client}
          x={60}
          y={height / 2 - 24}
          size={62}
          mood={charges === 1 ? "happy" : "sad"}
        />
      )}
      <Chip
        x={isWide ? 60 : width / 2}
        y={isWide ? height / 2 + 36 : 15}
        text={verdict}
        hue={hue}
        look="solid"
        size={isWide ? 15 : 13}
      />
      {attempts.map((attempt, i) => (
        <At key={i} y={(height + top) / 2 + pitch * (i - (attempts.length - 1) / 2)}>
          <Trip
            attempt={attempt}
            left={isWide ? 120 : 14}
            right={width - 12}
            zoom={zoom}
            messages={[]}
          />
        </At>
      ))}
    </>
  );
}

function Picture({ facts, width, height }: PictureProps<Dilemma>) {
  const heading = width > 500 ? 36 : 24;
  const room = height - 2 * heading - 6;
  const rows = [
    { title: "Send once: at most once", cases: facts.once, y: 0, tall: 0.36 * room },
    {
      title: "Retry: at least once",
      cases: facts.retried,
      y: heading + 0.36 * room,
      tall: 0.64 * room,
    },
  ];
  return rows.map(({ title, cases, y, tall }) => (
    <At key={title} y={y}>
      <Text x={width / 2} y={heading / 2 + 1} text={title} size={0.56 * heading} weight={800} />
      {cases.map((story, i) => (
        <At key={story.client} x={4 + i * (width / 2 - 4)} y={heading}>
          <Cell story={story} width={width / 2 - 4} height={tall} />
        </At>
      ))}
    </At>
  ));
}

const summary = (cases: readonly Case[]): string =>
  cases.map(({ client, charges }) => `${client} ${VERDICTS[charges]}`).join(", and ");

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    `Sending once: ${summary(facts.once)}. Retrying: ${summary(facts.retried)}.`,
  Picture,
} satisfies Drawing<Dilemma>;
