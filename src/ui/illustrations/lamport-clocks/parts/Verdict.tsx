import { ExampleTag, Text } from "../../kit/index.ts";

/** Says what the learner's change did, in the strip under the trails. The origin is the strip's center. */
export function Verdict({ text, width }: { readonly text: string; readonly width: number }) {
  return (
    <>
      <ExampleTag x={6 - width / 2} y={0} anchor="start" size={13} />
      <Text x={32} text={text} size={width > 500 ? 19 : 13} />
    </>
  );
}
