import { Text } from "../../kit/index.ts";

interface AgreementProps {
  readonly isMatch: boolean;
  /** Whether the copies agree on something that people wanted. */
  readonly isWelcome: boolean;
  readonly height: number;
}

/** Says whether the boards are equal. The origin is the top center of the space between them. */
export function Agreement({ isMatch, isWelcome, height }: AgreementProps) {
  const hue = isWelcome ? "good" : "gray";
  return (
    <>
      <Text
        y={0.3 * height}
        text={isMatch ? "=" : "≠"}
        hue={hue}
        size={Math.max(46, 0.38 * height)}
        weight={800}
      />
      <Text
        y={0.3 * height + Math.max(50, 0.4 * height)}
        text={`The copies\n${isMatch ? "match" : "differ"}`}
        hue={hue}
        size={Math.max(14, 0.11 * height)}
      />
    </>
  );
}
