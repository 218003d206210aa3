/** The ID that travels around the ring, and the comparison that decides whether it's forwarded. */
import type { Track } from "../../../../protocols/leader-election/pictures.ts";
import { Chip, color, Emblem, SCENERY, Text, Token, useEnvironment } from "../../kit/index.ts";
import { hueOfRank, mascotOf, rankIn } from "./members.ts";
import { MOVE_LABELS } from "./Moves.tsx";

/** Draws a message at the origin. An `Election` is a card with its candidate's mascot and ID. */
export function Card({ label, font }: { readonly label: string; readonly font: number }) {
  const { isForChild } = useEnvironment();
  const rank = rankIn(label);
  const [hue, mascot] = [hueOfRank(rank), mascotOf(rank)];
  if (!label.startsWith("election"))
    return <Chip text={label.replace(" ", "\n")} hue={hue} look="solid" size={13} />;
  const side = 2.4 * font + 14;
  const area = { x: -side / 2, y: -side / 2, width: side, height: side };
  return (
    <Token choices={MOVE_LABELS} {...area}>
      <rect {...area} rx={5} strokeWidth={3} style={{ fill: SCENERY.paper, stroke: color(hue) }} />
      {mascot && <Emblem name={mascot} y={-0.19 * side} size={0.48 * side} />}
      <Text
        y={mascot ? 0.26 * side : 0}
        text={isForChild ? label.slice("election ".length) : `ID ${rank}`}
        hue={hue}
        size={isForChild ? Math.max(13, font - 3) : font}
        weight={800}
      />
    </Token>
  );
}

interface ComparisonProps {
  readonly compared: NonNullable<Track["compared"]>;
  readonly font: number;
}

/** Shows how the latest node to receive an ID compares it with its own, and what it does. */
export function Comparison({ compared: [candidate, receiver], font }: ComparisonProps) {
  const { isForChild } = useEnvironment();
  const [theirs, mine] = [rankIn(candidate), rankIn(receiver)];
  const order = Math.sign(theirs - mine) + 1;
  if (isForChild) {
    const verdicts = [`${receiver} tosses\n${candidate}’s card`, "It’s back!", "Pass it on!"];
    return <Text text={verdicts[order]!} size={font} />;
  }
  const verdicts = [`${receiver} discards it`, `${receiver} wins!`, `${receiver} forwards it`];
  return (
    <>
      <Chip
        x={-0.9 * font}
        y={-0.9 * font}
        anchor="end"
        text={`ID ${theirs}`}
        hue={hueOfRank(theirs)}
        size={font}
      />
      <Text y={-0.9 * font} text={"<=>"[order]!} size={1.5 * font} weight={800} />
      <Chip
        x={0.9 * font}
        y={-0.9 * font}
        anchor="start"
        text={receiver}
        hue={hueOfRank(mine)}
        look="solid"
        size={font}
      />
      <Text y={0.8 * font} text={verdicts[order]!} size={font} />
    </>
  );
}
