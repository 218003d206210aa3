/** The banks during an audit, or a close-up of its cut. */
import type { Town } from "../../../protocols/global-snapshot/town.ts";
import type { Drawing } from "../kit/index.ts";
import { describeTown, Street } from "./parts/Street.tsx";

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: describeTown,
  Picture: Street,
} satisfies Drawing<Town>;
