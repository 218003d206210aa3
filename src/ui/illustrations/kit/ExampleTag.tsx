import type { ComponentProps } from "react";
import { Explained } from "./Explained.tsx";
import { Chip } from "./Text.tsx";

interface ExampleTagProps extends Pick<ComponentProps<typeof Chip>, "x" | "y" | "size" | "anchor"> {
  /** Puts the words on two lines. */
  readonly isStacked?: boolean;
}

/** Marks a picture, or a part of one, that shows something that the run doesn't simulate. */
export function ExampleTag({ isStacked = false, ...place }: ExampleTagProps) {
  return (
    <Explained as="Worked example: pictures without this tag are simulated">
      <Chip {...place} text={`Not${isStacked ? "\n" : " "}simulated`} />
    </Explained>
  );
}
