/** The banks with their logs, above the roads on which their trucks drive to two cities. */
import type { Bank, Roads } from "../../../protocols/pbft/banks.ts";
import {
  At,
  Bubble,
  Chip,
  Crown,
  Emblem,
  Head,
  hueOf,
  Mark,
  Person,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Building, Truck } from "./parts/Building.tsx";
import { City } from "./parts/City.tsx";
import { FaintLetter } from "./parts/FaintLetter.tsx";
import { kindOf } from "./parts/letters.ts";
import { Seal } from "./parts/Seal.tsx";
import { Secret } from "./parts/Secret.tsx";

/** Returns the banks. One whose log is hidden has no gold to show. */
const shownBanks = ({ banks, hidesLiars }: Roads): Roads["banks"] =>
  banks.map((bank) => (hidesLiars && bank.isLiar ? { ...bank, gold: null, request: null } : bank));

/** Draws the votes that a bank has counted in its latest phase, under that phase's name. */
function Votes({ bank, seal }: { readonly bank: Bank; readonly seal: number }) {
  const { request, proposal, prepares, commits, hasCertificate } = bank;
  if (request === null || proposal === null) return null;
  const isCommitting = hasCertificate && commits.needs > 0;
  const voters = isCommitting ? commits.voters : [proposal.by, ...prepares.voters];
  const needs = isCommitting ? commits.needs : prepares.needs + 1;
  const name = isCommitting ? "commits" : hasCertificate ? "certificate" : "votes";
  return (
    <g>
      <Text y={-0.5 * seal - 10} text={name} hue="gray" size={13} />
      {Array.from({ length: needs }, (_, i) => (
        <At key={i} x={(seal + 3) * (i - (needs - 1) / 2)}>
          <Seal voter={voters.toSorted()[i]} hue={hueOf(request)} size={seal} />
        </At>
      ))}
    </g>
  );
}

function Picture({ facts, width, height, messages }: PictureProps<Roads>) {
  const { cities, hidesLiars } = facts;
  const banks = shownBanks(facts);
  const visible = banks.filter(({ isLiar }) => !(hidesLiars && isLiar));
  const { nodeOf, isForChild, you } = useEnvironment();
  const isWide = width > 500;
  const [size, shelf, roof, font, scale] = isWide ? [146, 70, 40, 17, 3] : [86, 54, 28, 13, 1.9];
  const showsVotes = !!facts.showsVotes && !isForChild;
  const tall = shelf + (showsVotes ? (isWide ? 32 : 22) : 0);
  const [top, ground] = [roof + 26, height - 2.5 * font];
  const door = top + tall + 6;
  const gate = ground - 36 * scale;
  const sidewalk = ground + (isWide ? -18 : 8);
  const xOf = (i: number) => (width * (i + 0.5)) / banks.length;
  // If every bank executed the same two requests, the roads lead through the first city to the second.
  const isTour = banks.every(
    ({ gold, request, executedInstead }) =>
      gold === cities[0] && request === cities[1] && executedInstead === null,
  );
  const shares = isTour ? [0.3, 0.875] : [0.32, isWide ? 0.79 : 0.68];
  const cityX = (name: string) => width * shares[cities[0] === name ? 0 : 1]!;
  const [legEnd, legStart] = [cityX(cities[0]) + 22 * scale, cityX(cities[1]) - 22 * scale];
  const isHeist = banks.some(({ gold }) => gold === "Atlantis");
  const isSplit = !isForChild && facts.isSplit;
  const reunion = cities.find((name) => visible.every(({ gold }) => gold === name));
  /** Returns whether a bank has kept its gold, although it was told another city than the one that all the others shipped to. */
  const isHoldingBack = ({ id, gold, request }: Bank): boolean =>
    gold === null &&
    request !== null &&
    cities.some(
      (city) =>
        city !== request && visible.every((other) => other.id === id || other.gold === city),
    );
  /** Returns whether the gold has split, and this bank is the only honest one to ship to its city. */
  const isStray = ({ id, gold }: Bank): boolean =>
    facts.isSplit &&
    gold !== null &&
    visible.every((other) => other.id === id || (other.gold !== null && other.gold !== gold));
  const isFoiled = !!facts.showsVotes && banks.some(isHoldingBack);
  const [splitText, foiledText] = isForChild
    ? ["No match!", "Fib foiled!"]
    : isWide
      ? ["The gold is split!", "No gold goes astray"]
      : ["Split!", "No split"];
  const indexOf = (id: string): number => banks.findIndex((bank) => bank.id === id);
  // The letters about #1 travel to the banks that haven't shipped yet.
  const letters = messages.filter(
    ({ fate, label, from, to }) =>
      you === null &&
      fate === "flying" &&
      label.includes(" #1 ") &&
      indexOf(from) >= 0 &&
      visible.some(({ id, gold }) => id === to && gold === null),
  );
  return (
    <g>
      <Scenery width={width} height={height} rx={12} fill={SCENERY.grass} />
      <Scenery width={width} height={door - 20} rx={12} fill={SCENERY.sky} />
      {cities.map((name) => (
        <ellipse
          key={name}
          cx={cityX(name)}
          cy={ground - 4 * scale}
          rx={Math.min(0.15 * width, 40 * scale, width - cityX(name) - 2)}
          ry={14 * scale}
          style={{ fill: name === "Atlantis" ? SCENERY.water : SCENERY.hill }}
        />
      ))}
      {banks.map(({ id, gold }, i) => {
        if (gold === null || !cities.includes(gold)) return null;
        const road = isTour
          ? `M${xOf(i)} ${door} q0 ${12 * scale} ${12 * scale * Math.sign(3 - i)} ${12 * scale} H${cityX(cities[1])} V${ground - 7 * scale} H${cityX(gold)}`
          : `M${xOf(i)} ${door} V${gate - 22 * scale} Q${xOf(i)} ${gate + 8} ${cityX(gold)} ${ground - 16 * scale}`;
        return (
          <g key={id} fill="none">
            <path
              d={road}
              strokeWidth={9 * scale}
              style={{ stroke: facts.isSplit ? tint(hueOf(gold), 0.5) : SCENERY.metal }}
            />
            <path d={road} strokeWidth={2} strokeDasharray="8 10" style={{ stroke: SURFACE }} />
          </g>
        );
      })}
      {cities.map((name) => (
        <At key={name} x={cityX(name)} y={ground}>
          <City name={name} scale={scale} />
          <Chip
            y={font}
            text={isTour ? `${name === cities[1] ? "First" : "Then"} ${name}` : name}
            hue={hueOf(name)}
            look="solid"
            size={font + 2}
          />
        </At>
      ))}
      {(facts.isSplit || isFoiled) && !isTour && (
        <Chip
          x={(cityX(cities[0]) + cityX(cities[1])) / 2}
          y={ground + font}
          text={facts.isSplit ? splitText : foiledText}
          hue={facts.isSplit ? "bad" : "good"}
          look="solid"
          size={font}
        />
      )}
      {banks.map(({ id, gold, isLiar, isPrimary, request, executedInstead }, i) => {
        const hasLeft = gold !== null && cities.includes(gold);
        const isShut = !!hidesLiars && isLiar;
        return (
          <g key={id}>
            <At x={xOf(i)} y={top}>
              <Building width={size} height={tall} roof={roof} hasHorns={isLiar} />
              {isForChild ? (
                <Head id={id} y={-0.45 * roof} size={0.8 * roof} />
              ) : (
                <Text
                  y={-0.4 * roof}
                  text={id === you ? `${id} (you)` : id}
                  size={id === you ? font : font + 1}
                />
              )}
              {isPrimary && <Crown y={-roof - 4} size={0.7 * roof} />}
              {isShut && <Secret y={tall / 2} size={0.86 * tall} />}
              {!isShut &&
                nodeOf(id)
                  ?.view.rows?.slice(0, showsVotes ? 1 : undefined)
                  .map(({ text = "", value, pending }, k, rows) => (
                    <Chip
                      key={k}
                      y={
                        showsVotes ? 1.3 * font : tall * (0.5 + 0.46 * (k - (rows.length - 1) / 2))
                      }
                      text={isWide || text.length < 9 ? text : (value ?? text)}
                      hue={hueOf(value)}
                      look={pending ? "open" : "solid"}
                      size={font}
                    />
                  ))}
              {showsVotes && !isShut && (
                <At y={tall - font - 2}>
                  <Votes bank={banks[i]!} seal={isWide ? 26 : 19} />
                </At>
              )}
            </At>
            {!isShut && (
              <At
                x={isTour ? legEnd + ((legStart - legEnd) * (i + 0.5)) / banks.length : xOf(i)}
                y={isTour ? ground - 5 * scale : hasLeft ? gate - 10 * scale : door + 17 * scale}
                scale={isTour ? (legStart - legEnd) / 270 : scale / 2.1}
              >
                {isForChild ? (
                  <Head id={id} y={-16} size={36} />
                ) : (
                  <g
                    transform={
                      isTour || (hasLeft && cityX(gold) < xOf(i)) ? "scale(-1 1)" : undefined
                    }
                  >
                    <Truck hue={gold === null ? "gray" : hueOf(gold)} />
                  </g>
                )}
              </At>
            )}
            {hasLeft && !isTour && isStray(banks[i]!) && (
              <Mark kind="cross" x={xOf(i) + 16 * scale} y={gate - 22 * scale} size={12 * scale} />
            )}
            {request !== null && executedInstead !== null && (
              <Bubble
                x={xOf(i)}
                y={door}
                side="below"
                text={
                  isWide
                    ? `I voted for ${request}\nas #1, but I can’t\nundo ${executedInstead}.`
                    : `New vote:\n#1 ${request}`
                }
                hue={hueOf(request)}
                size={isWide ? 15 : 13}
              />
            )}
          </g>
        );
      })}
      {letters.map((one) => {
        const [from, to] = [indexOf(one.from), indexOf(one.to)];
        return (
          <FaintLetter
            key={one.id}
            message={one}
            from={[xOf(from), door + 19 * scale]}
            to={[xOf(to), door + 19 * scale]}
            bend={8 * scale * (from - to)}
            size={(kindOf(one) === "pre-prepare" ? 12 : 6) * scale}
          />
        );
      })}
      {/* These labels come after the letters, which pass behind them. */}
      {banks.map(
        (bank, i) =>
          isFoiled &&
          isHoldingBack(bank) && (
            <At key={bank.id} x={xOf(i)} y={door + 17 * scale}>
              <Emblem name="shield" x={16 * scale} y={-6 * scale} size={14 * scale} />
              <Chip
                y={2 * font}
                text={
                  isForChild
                    ? "No ticket,\nno trip"
                    : isWide
                      ? `Too few votes,\nso ${bank.id} stays home`
                      : "Too few\nvotes"
                }
                hue="good"
                size={isWide ? 15 : 13}
              />
            </At>
          ),
      )}
      {cities[0] === "Atlantis" && !isHeist && (
        <At x={width - 44} y={sidewalk}>
          <Person id="c1" mood="neutral" size={22 * scale} />
          <Bubble y={-12 * scale} text={`${cities[1]},\nplease!`} size={13} />
        </At>
      )}
      {reunion && !isHeist && (
        <At x={reunion === cities[0] ? 44 : width - 44} y={sidewalk}>
          <Person id={reunion === "Oslo" ? "c1" : "c2"} mood="happy" size={22 * scale} />
          <Bubble
            y={-12 * scale}
            text={isForChild ? "Hooray!" : "It’s all\nhere!"}
            hue="good"
            size={13}
          />
        </At>
      )}
      {(isHeist || isSplit) && (
        <At x={width - 44} y={sidewalk}>
          <Person id={cities[1] === "Rome" ? "c2" : "c1"} mood="sad" size={22 * scale} />
          <Bubble
            y={-12 * scale}
            text={isHeist ? "Where’s\nmy gold?" : "Where’s\nthe rest?"}
            hue="bad"
            size={13}
          />
        </At>
      )}
    </g>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) =>
    facts.banks
      .filter(({ isLiar }) => !(isLiar && facts.hidesLiars))
      .map(({ id, gold }) => `${id}’s gold is in ${gold ?? "its vault"}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Roads>;
