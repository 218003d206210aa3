/** The places in the middle of the ring to which the learner can carry an ID that has arrived. */
import {
  Arrow,
  At,
  Clickable,
  Crown,
  Emblem,
  Envelope,
  Mark,
  Panel,
  Text,
  useEnvironment,
} from "../../kit/index.ts";

/** Each move has the labels of the choices that make it. */
const MOVES = [
  { text: "Discard it", labels: ["Nothing"], icon: <Emblem name="wastebasket" size={30} /> },
  { text: "Swap it for my ID", labels: ["My ID"], icon: <Envelope hue="purple" size={30} /> },
  { text: "Keep waiting", labels: ["Keep waiting"], icon: <Mark kind="waiting" size={26} /> },
  { text: "Announce a winner", labels: ["“P5 leads”", "Announce “P4 leads”"], icon: <Crown /> },
  {
    text: "Forward it",
    labels: ["P2’s ID", "P3’s ID", "P5’s ID", "Forward it"],
    icon: <Arrow from={[-15, 0]} to={[15, 0]} hue="blue" width={4} />,
  },
];

export const MOVE_LABELS = MOVES.flatMap(({ labels }) => labels);

/** Draws the moves that the current decision offers, in a row around the origin. */
export function Moves({ isWide }: { readonly isWide: boolean }) {
  const { actionOn } = useEnvironment();
  const offered = MOVES.flatMap(({ labels, ...move }) =>
    labels
      .filter((label) => actionOn({ type: "choice", label }))
      .map((label) => ({ ...move, label })),
  );
  const side = isWide ? 96 : 72;
  const area = { x: -side / 2, y: -side / 2, width: side, height: side };
  return offered.map(({ text, label, icon }, i) => (
    <At key={text} x={(i - (offered.length - 1) / 2) * (side + (isWide ? 10 : 4))}>
      <Panel {...area} />
      <Clickable subject={{ type: "choice", label }} {...area}>
        <At y={-0.23 * side} scale={side / 80}>
          {icon}
        </At>
        <Text y={0.23 * side} text={text} size={isWide ? 15 : 13} max={side - 8} />
      </Clickable>
    </At>
  ));
}
