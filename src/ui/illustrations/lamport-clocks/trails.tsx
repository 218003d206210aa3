/** A run's space-time diagram. */
import type { Trails } from "../../../protocols/lamport-clocks/trails.ts";
import type { Drawing } from "../kit/index.ts";
import { describeDiagram, Diagram } from "./parts/Diagram.tsx";

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeDiagram,
  Picture: Diagram,
} satisfies Drawing<Trails>;
