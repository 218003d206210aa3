/** A node's clickable area, which a scene can turn off so that its exercise doesn't outline the node. */
import type { ComponentProps } from "react";
import { Clickable } from "../../kit/index.ts";

interface NodeAreaProps extends Omit<ComponentProps<typeof Clickable>, "subject"> {
  readonly id: string;
  readonly isInert: boolean;
}

export function NodeArea({ id, isInert, ...area }: NodeAreaProps) {
  return isInert ? area.children : <Clickable subject={{ type: "node", id }} {...area} />;
}
