import type { ComponentProps } from "react";
import { useEnvironment } from "./drawing.ts";
import { Explained } from "./Explained.tsx";
import { Chip } from "./Text.tsx";

/** Marks a picture, or a part of one, that shows something that the run doesn't simulate. */
export function ExampleTag(
  place: Pick<ComponentProps<typeof Chip>, "x" | "y" | "size" | "anchor">,
) {
  return (
    <Explained
      as="Sketch: drawn to explain an idea, not simulated"
      forChild="Pretend: we made this picture up"
    >
      <Chip {...place} text={useEnvironment().isForChild ? "Pretend" : "Sketch"} />
    </Explained>
  );
}
