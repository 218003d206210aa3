/** The final challenge's plan: the messages that are still to come, and what the network will do to each. */
import {
  At,
  Clickable,
  Emblem,
  Envelope,
  Mark,
  Panel,
  Text,
  useEnvironment,
} from "../../kit/index.ts";

/** The questions of `final-challenge.md`, in order, with their messages and the indexes of the options that drop each one. */
const GROUPS = [
  { title: "c1 hires b1", short: "c1", hue: "blue", drops: { award: [1] } },
  {
    title: "b1 reports back",
    short: "b1 reports back",
    hue: "green",
    drops: { submitted: [1], completed: [2], "all three": [3] },
  },
  {
    title: "Bids in a second auction",
    short: "Next bids",
    hue: "purple",
    drops: { Ace: [1], Bolt: [2] },
  },
] as const;
/** The indexes of the award's options. */
const [DROP, DUPLICATE, DELAY] = [1, 2, 3];
/** A group grows by at most this factor to fill the room that locked groups leave. */
const MAX_STRETCH = 2;

function choiceFor(group: number, plan: readonly number[] | undefined) {
  const chosen = plan?.[group] ?? 0;
  // Reports are dropped at fixed times, so a late award makes the plan miss them.
  const isMissed = group === 1 && chosen > 0 && (plan?.[0] === DROP || plan?.[0] === DELAY);
  return { chosen, isMissed };
}

function fateOf(group: number, plan: readonly number[]): string {
  const { chosen, isMissed } = choiceFor(group, plan);
  if (isMissed) return "no on-time reports to drop";
  if (group === 0 && chosen === DUPLICATE) return "duplicate the award";
  if (group === 0 && chosen === DELAY) return "delay the award";
  const dropped = Object.entries<readonly number[]>(GROUPS[group]!.drops)
    .filter(([, options]) => options.includes(chosen))
    .map(([label]) => label);
  return `drop ${dropped.join(", ") || "nothing"}`;
}

export const describeMail = (plan: readonly number[]): string =>
  GROUPS.map(({ title }, group) => `${title}: ${fateOf(group, plan)}.`).join(" ");

export function Mail({ width, height }: { readonly width: number; readonly height: number }) {
  const { plan, actionOn } = useEnvironment();
  const isWide = width > 500;
  const size = isWide ? 48 : 26;
  // The groups take these fractions of the table, because a report has a longer name than a bid.
  const edges = isWide ? [0, 0.2, 0.68, 1] : [0, 0.145, 0.78, 1];
  // The questions unlock from left to right, and the unlocked groups are centered.
  const unlocked = GROUPS.filter(({ drops }) =>
    Object.keys(drops).some((label) => actionOn({ type: "choice", label })),
  );
  const used = edges[unlocked.length]!;
  const scale = width * Math.min(MAX_STRETCH, 1 / used);
  const left = (width - scale * used) / 2;
  return unlocked.map(({ title, short, hue, drops }, group) => {
    const { chosen, isMissed } = choiceFor(group, plan);
    const span = scale * (edges[group + 1]! - edges[group]!) - (isWide ? 8 : 2);
    const letters = Object.entries<readonly number[]>(drops);
    const pitch = span / letters.length;
    return (
      <At key={title} x={left + scale * edges[group]!}>
        <Panel x={0} y={0} width={span} height={height} />
        <Text
          x={span / 2}
          y={16}
          text={isMissed ? "No on-time reports to drop" : isWide ? title : short}
          size={isWide ? 16 : 13}
        />
        {letters.map(([label, options], i) => {
          const isChosen = options.includes(chosen);
          const isDropped = isChosen && !isMissed;
          const gap = isWide ? 6 : 1;
          return (
            <At key={label} x={(i + 0.5) * pitch} y={height / 2}>
              <Clickable
                subject={{ type: "choice", label }}
                x={gap - pitch / 2}
                y={32 - height / 2}
                width={pitch - 2 * gap}
                height={height - 38}
              >
                {label === "award" && chosen === DUPLICATE && (
                  <Envelope x={0.2 * size} y={-0.2 * size} hue={hue} size={size} />
                )}
                <At opacity={isChosen ? 0.35 : 1}>
                  {label === "all three" &&
                    [0.24, 0.12].map((shift) => (
                      <Envelope
                        key={shift}
                        x={shift * size}
                        y={-shift * size}
                        hue={hue}
                        size={size}
                      />
                    ))}
                  <Envelope hue={hue} size={size} />
                </At>
                {isDropped && <Mark kind="cross" size={0.65 * size} />}
                {label === "award" && chosen === DELAY && (
                  <Emblem name="snail" x={0.35 * size} y={0.1 * size} size={size} />
                )}
                <Text
                  y={height / 2 - 22}
                  text={label}
                  size={isWide ? 16 : 13}
                  isStruck={isDropped}
                />
              </Clickable>
            </At>
          );
        })}
      </At>
    );
  });
}
