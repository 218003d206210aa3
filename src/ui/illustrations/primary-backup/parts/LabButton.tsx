import type { ComponentProps } from "react";
import { Clickable } from "../../kit/index.ts";

interface LabButtonProps extends Omit<ComponentProps<typeof Clickable>, "subject"> {
  readonly id: string;
  readonly isLab: boolean;
}

/** Makes a node clickable in the lab, but not in the lesson's exercises. */
export function LabButton({ id, isLab, ...area }: LabButtonProps) {
  return isLab ? <Clickable subject={{ type: "node", id }} {...area} /> : area.children;
}
