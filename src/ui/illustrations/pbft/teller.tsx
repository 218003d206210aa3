/** The inside of the last bank, where it collects the seals for request #1. */
import type { Bank, Banks } from "../../../protocols/pbft/banks.ts";
import {
  along,
  Arrow,
  At,
  Chip,
  Crown,
  EDGE,
  Explained,
  Head,
  hueOf,
  SCENERY,
  Scenery,
  shade,
  SURFACE,
  Text,
  useEnvironment,
  type Drawing,
  type Hue,
  type PictureProps,
  type Point,
} from "../kit/index.ts";
import { Building, Ticket, Truck } from "./parts/Building.tsx";
import { hueOfLetter, kindOf } from "./parts/letters.ts";

const votersOf = ({ proposal, prepares }: Bank) =>
  proposal ? [proposal.by, ...prepares.voters] : [];

interface SealsProps {
  readonly label: string;
  readonly voters: readonly string[];
  readonly hue: Hue;
}

function Seals({ label, voters, hue }: SealsProps) {
  const { isForChild } = useEnvironment();
  return (
    <>
      <Text x={-104} anchor="start" text={label} size={16} />
      {[0, 1, 2].map((i) => {
        const id = voters[i];
        return (
          <At key={i} x={12 + 38 * i}>
            <Explained
              as={id !== undefined && "Seal: one bank’s vote for this request"}
              forChild="Stamp: this animal agrees"
            >
              <circle
                r={16}
                strokeDasharray={id ? undefined : "3 3"}
                style={{ fill: id ? shade(hue) : SURFACE, stroke: EDGE }}
              />
              {id &&
                (isForChild ? (
                  <Head id={id} size={24} />
                ) : (
                  <Text text={id} fill={SURFACE} size={17} />
                ))}
            </Explained>
          </At>
        );
      })}
    </>
  );
}

function Picture({ facts: { banks }, width, height, messages }: PictureProps<Banks>) {
  const { isForChild } = useEnvironment();
  const scale = width > 500 ? 1.36 : 1;
  const bank = banks.at(-1)!;
  const hue = bank.request === null ? "gray" : hueOf(bank.request);
  // A letter that has just left would hide the one that this step is about.
  const letters = messages.filter(
    (one) =>
      one.to === bank.id && one.label.includes("#1") && one.fate !== "lost" && one.progress > 0.15,
  );
  // The row of commits appears once that phase is visible.
  const hasCommits =
    bank.commits.voters.length > 1 || letters.some((one) => kindOf(one) === "commit");
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      {banks.slice(0, -1).map(({ id, isPrimary, isLiar }, i) => {
        const letter = letters.findLast(({ from }) => from === id);
        const from: Point = [width * (0.17 + 0.33 * i), 0.2 * height];
        const to: Point = [width / 2 + 104 * scale * (i - 1), (i === 1 ? 0.48 : 0.57) * height];
        const [x, y] = along(from, to, 0.27 + 0.3 * (letter?.progress ?? 1));
        const { voters, needs } =
          letter && kindOf(letter) === "commit" ? bank.commits : bank.prepares;
        // A vote that arrives after the row is full gets no seal.
        const isExtra =
          letter?.fate === "arrived" &&
          kindOf(letter) !== "pre-prepare" &&
          voters.length >= needs &&
          !voters.includes(id);
        return (
          <g key={id}>
            <At x={from[0]} y={0.1 * height} scale={scale}>
              <Building width={58} height={26} roof={18} hasHorns={isLiar} />
              {isForChild ? <Head id={id} y={13} size={24} /> : <Text y={13} text={id} size={16} />}
              {isPrimary && <Crown y={-22} size={22} />}
            </At>
            {!letter && !hasCommits && bank.proposal?.by === id && (
              <>
                <Arrow from={from} to={to} hue={hue} />
                <Chip
                  x={x}
                  y={y}
                  text={`pre-prepare\n#1 ${bank.request}`}
                  hue={hue}
                  size={13 * scale}
                  look="solid"
                />
              </>
            )}
            {letter && (
              <>
                <Arrow
                  from={from}
                  to={to}
                  hue={isExtra ? "gray" : hueOfLetter(letter)}
                  isDashed={letter.fate === "flying"}
                />
                <Chip
                  x={x}
                  y={y}
                  text={letter.label.replace(" ", "\n") + (isExtra ? "\n(extra)" : "")}
                  hue={isExtra ? "gray" : hueOfLetter(letter)}
                  size={13 * scale}
                  look={isExtra ? "soft" : "solid"}
                />
              </>
            )}
          </g>
        );
      })}
      <At x={width / 2} y={0.6 * height} scale={scale}>
        <Building width={270} height={120} roof={36} hasHorns={false} />
        <Text y={-15} text={bank.id} size={18} />
        {bank.request !== null && (
          <Chip
            y={17}
            text={`#1 ${bank.request}`}
            hue={hue}
            look={bank.gold === null ? "open" : "solid"}
          />
        )}
        <At y={55}>
          {bank.hasCertificate && <Ticket width={228} height={40} />}
          <Seals
            label={bank.hasCertificate ? "certificate" : "votes"}
            voters={votersOf(bank)}
            hue={hue}
          />
        </At>
        {!hasCommits && !isForChild && bank.prepares.voters.includes(bank.id) && (
          <Text y={96} text={`${bank.id}’s own vote counts, too`} size={13} weight={500} />
        )}
        {bank.hasCertificate && hasCommits && (
          <At y={98}>
            <Seals label="commit" voters={bank.commits.voters} hue={hue} />
          </At>
        )}
        {scale > 1 && !isForChild && (
          <At x={196} y={124} scale={1.3}>
            <Truck hue={bank.gold === null ? "gray" : hueOf(bank.gold)} />
          </At>
        )}
      </At>
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => {
    const bank = facts.banks.at(-1)!;
    return `${bank.id} needs three votes for #1 and has ${votersOf(bank).length}. It needs three commits and has ${bank.commits.voters.length}.`;
  },
  Picture,
} satisfies Drawing<Banks>;
