/** A list of voters has the same color wherever it appears. */
import { color, Head, Text, tint, useEnvironment, type Hue } from "../../kit/index.ts";

/** The colors of the lists that meet in one run. */
const LIST_HUES: Readonly<Record<string, Hue>> = {
  "n1 n2 n3": "blue",
  "n1 n2 n3 n4": "cyan",
  "n1 n2 n3 n4 n5": "purple",
  "n1 n2 n4": "lime",
  "n1 n3 n4": "indigo",
  "n1 n3 n4 n5": "indigo",
  "n3 n4 n5": "orange",
};

export const hueOfList = (voters: readonly string[]): Hue =>
  LIST_HUES[voters.join(" ")] ?? "purple";

/** Draws a list of voters. It's dashed until the server knows that it's committed. */
export function List({
  voters,
  width,
  isCommitted,
}: {
  voters: readonly string[];
  width: number;
  isCommitted: boolean;
}) {
  const { isForChild } = useEnvironment();
  const [hue, isWide] = [hueOfList(voters), width > 80];
  const pitch = Math.min(isWide ? 26 : 16, (width - 3) / voters.length);
  const height = isWide ? 25 : 19;
  return (
    <>
      <rect
        x={-width / 2}
        y={-height / 2}
        width={width}
        height={height}
        rx={5}
        strokeWidth={2}
        strokeDasharray={isCommitted ? undefined : "5 4"}
        style={{ fill: tint(hue, isCommitted ? 0.38 : 0.14), stroke: color(hue) }}
      />
      {isForChild ? (
        voters.map((id, i) => (
          <Head
            key={id}
            id={id}
            mood="happy"
            x={(i - (voters.length - 1) / 2) * pitch}
            size={pitch - 2}
          />
        ))
      ) : (
        <Letters ids={voters} size={isWide ? 18 : 13} gap={isWide ? " " : ""} />
      )}
    </>
  );
}

function Letters({ ids, size, gap }: { ids: readonly string[]; size: number; gap: string }) {
  return <Text text={ids.map(useEnvironment().nameOf).join(gap)} size={size} />;
}
