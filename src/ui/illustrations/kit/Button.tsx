/** Buttons that change only their picture. They aren't in the kit's index, because a first visit doesn't need them. */
import type { ReactNode } from "react";
import { flushSync } from "react-dom";
import { Panel } from "./Props.tsx";

interface PressableProps {
  /** The name for screen readers. */
  readonly label: string;
  readonly onPress: () => void;
  readonly children: ReactNode;
}

/** Makes its children a button that takes a click, Enter, or Space. */
export function Pressable({ label, onPress, children }: PressableProps) {
  return (
    <g
      role="button"
      tabIndex={0}
      aria-label={label}
      cursor="pointer"
      onClick={onPress}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        event.stopPropagation();
        const picture = event.currentTarget.ownerSVGElement!;
        flushSync(onPress);
        // A move can remove its own button, and the next Space would then leave the puzzle.
        if (!picture.contains(document.activeElement))
          picture.querySelector<SVGElement>("[role=button]")?.focus();
      }}
    >
      {children}
    </g>
  );
}

/** Draws a blue button behind its children. The origin is its center. */
export function Button({
  width,
  height,
  children,
  ...button
}: PressableProps & { readonly width: number; readonly height: number }) {
  return (
    <Pressable {...button}>
      <Panel x={-width / 2} y={-height / 2} width={width} height={height} hue="blue" />
      {children}
    </Pressable>
  );
}
