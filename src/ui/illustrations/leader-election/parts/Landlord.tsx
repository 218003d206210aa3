import { Bubble, Emblem, Text } from "../../kit/index.ts";

/** Draws the final challenge's landlord at the origin. He schemes until a second leader pays him. */
export function Landlord({ isPaidTwice }: { readonly isPaidTwice: boolean }) {
  return (
    <>
      <Emblem name={isPaidTwice ? "partying-face" : "thinking-face"} size={50} />
      <Text y={35} text="You" size={15} />
      {isPaidTwice && <Bubble x={27} y={-16} side="right" text="Ka-ching!" size={16} />}
    </>
  );
}
