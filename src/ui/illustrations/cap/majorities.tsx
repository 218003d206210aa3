/** The replicas in a row, with a loop around those that answered each client. Two majorities have to overlap. */
import type { Copy, Majorities } from "../../../protocols/replicated-store/pictures.ts";
import {
  At,
  Chip,
  color,
  Head,
  hueOf,
  Text,
  tint,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { FRIENDS } from "./parts/Stakes.tsx";
import { Thing } from "./parts/Things.tsx";

const groupsIn = ({ counts }: Majorities) => FRIENDS.map((id) => counts[id]?.heard ?? []);

/** Returns the value that a replica gave Bob's read, which the read may have overwritten since, or else its current value. */
export function answerOf({ counts }: Majorities, { id, values }: Copy): string | undefined {
  const count = counts["c2"];
  return (count?.isWrite ? undefined : count?.had[id]) ?? values[0];
}

function Picture({ facts, width, height }: PictureProps<Majorities>) {
  const isWide = width > 500;
  const { isCut } = useEnvironment();
  // A group that a partition has split since it answered can't answer again.
  const groups = groupsIn(facts).map((group) =>
    group.some((id) => isCut(group[0]!, id)) ? [] : group,
  );
  const [hers, his] = groups as [readonly string[], readonly string[]];
  // Alice's replicas go to the left and Bob's to the right, so that each loop is in one piece.
  const rank = (id: string): number =>
    hers.includes(id) ? (his.includes(id) ? 1 : 0) : his.includes(id) ? 3 : 2;
  const order = facts.copies.map(({ id }) => id).toSorted((a, b) => rank(a) - rank(b));
  const margin = isWide ? 110 : 48;
  const step = (width - 2 * margin) / order.length;
  const xOf = (id: string): number => margin + (order.indexOf(id) + 0.5) * step;
  const middle = height / 2 - 10;
  const half = Math.min(0.37 * step, 34);
  const answers = facts.copies.map((copy) => [copy.id, answerOf(facts, copy)] as const);
  const shared = order.filter((id) => rank(id) === 1);
  return (
    <>
      {groups.map((group, i) => {
        const hue = i === 0 ? "orange" : "blue";
        const xs = group.map(xOf);
        const reach = middle - 3 - 6 * i;
        return (
          <g key={hue}>
            {xs.length > 0 && (
              <rect
                x={Math.min(...xs) - step / 2 + 2}
                y={middle - reach}
                width={xs.length * step - 4}
                height={2 * reach}
                rx={20}
                strokeWidth={3}
                fillOpacity={0.18}
                strokeDasharray={2 * xs.length > order.length ? undefined : "7 7"}
                style={{ fill: color(hue), stroke: color(hue) }}
              />
            )}
            <At x={i === 0 ? margin / 2 : width - margin / 2} y={middle}>
              <Head id={FRIENDS[i]!} y={-12} size={isWide ? 46 : 28} />
              <Text
                y={isWide ? 32 : 20}
                text={`${xs.length} of ${order.length}`}
                hue={hue}
                size={isWide ? 18 : 13}
              />
            </At>
          </g>
        );
      })}
      {answers.map(([id, value]) => (
        <At key={id} x={xOf(id)} y={middle}>
          <rect
            x={-half}
            y={-1.15 * half}
            width={2 * half}
            height={2.3 * half}
            rx={8}
            strokeWidth={2}
            style={{ fill: tint(hueOf(value ?? ""), 0.12), stroke: color(hueOf(value ?? "")) }}
          />
          <Text y={-0.62 * half} text={id} size={isWide ? 16 : 13} />
          {value !== undefined && <Thing value={value} y={0.42 * half} size={1.1 * half} />}
        </At>
      ))}
      {shared.length > 0 && (
        <Chip
          x={(xOf(shared[0]!) + xOf(shared.at(-1)!)) / 2}
          y={height - 12}
          text="in both"
          hue="good"
          look="solid"
        />
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 140],
    [360, 105],
  ],
  describe: ({ facts }) =>
    groupsIn(facts)
      .map((group, i) => `Answers for ${FRIENDS[i]}: ${group.join(", ") || "none"}.`)
      .join(" "),
  Picture,
} satisfies Drawing<Majorities>;
