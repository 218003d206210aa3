import type { KeyboardEvent, PointerEvent } from "react";
import { color, SURFACE } from "../../kit/index.ts";

interface GripProps {
  readonly label: string;
  /** The x of each place where it can be, in ascending order. */
  readonly stops: readonly number[];
  readonly index: number;
  readonly y: number;
  move(this: void, index: number): void;
}

const KEYS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** Draws a grip that slides sideways. Unlike the kit's `Handle`, it changes only the picture, and not the run. */
export function Grip({ label, stops, index, y, move }: GripProps) {
  function onPointerMove({ currentTarget, pointerId, clientX }: PointerEvent<SVGGElement>): void {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { a, e } = currentTarget.getScreenCTM()!;
    const distances = stops.map((x) => Math.abs(a * x + e - clientX));
    move(distances.indexOf(Math.min(...distances)));
  }
  function onKeyDown(event: KeyboardEvent): void {
    const by = KEYS[event.key];
    if (by === undefined) return;
    event.preventDefault();
    move(Math.max(0, Math.min(stops.length - 1, index + by)));
  }
  return (
    <g
      role="slider"
      tabIndex={0}
      aria-label={label}
      aria-valuemin={0}
      aria-valuemax={stops.length - 1}
      aria-valuenow={index}
      style={{ cursor: "ew-resize", touchAction: "none" }}
      onPointerDown={(event) => {
        event.stopPropagation();
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={onPointerMove}
      onKeyDown={onKeyDown}
    >
      <g transform={`translate(${stops[index]} ${y})`} strokeWidth={2} style={{ stroke: SURFACE }}>
        <circle r={24} stroke="none" fill="transparent" />
        <circle r={12} style={{ fill: color("blue") }} />
        <path d="M-3 -4 L-7 0 L-3 4 M3 -4 L7 0 L3 4" fill="none" />
      </g>
    </g>
  );
}
