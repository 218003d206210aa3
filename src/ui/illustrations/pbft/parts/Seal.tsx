import {
  color,
  Explained,
  Head,
  shade,
  SURFACE,
  Text,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";

const VOTE = "Seal: one bank’s vote for this request";

interface SealProps {
  readonly voter: string | undefined;
  readonly hue: Hue;
  readonly size: number;
  /** The text of the seal's entry in the legend. */
  readonly legend?: `${string}: ${string}`;
}

/** Draws a vote with its sender on it, or the empty place for a vote that hasn't arrived. */
export function Seal({ voter, hue, size, legend = VOTE }: SealProps) {
  const { isForChild } = useEnvironment();
  return (
    <Explained as={!!voter && legend} forChild={!!voter && "Stamp: this animal agrees"}>
      <circle
        r={size / 2}
        strokeWidth={1.5}
        strokeDasharray={voter ? undefined : "3 3"}
        style={{ fill: voter ? shade(hue) : SURFACE, stroke: color(voter ? hue : "gray") }}
      />
      {voter &&
        (isForChild ? (
          <Head id={voter} size={size - 4} />
        ) : (
          <Text text={voter} fill={SURFACE} size={size < 20 ? 13 : 14} />
        ))}
    </Explained>
  );
}
