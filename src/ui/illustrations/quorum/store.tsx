/** The online store, as most of the lesson shows it. */
import type { Store } from "../../../protocols/dynamo/pictures.ts";
import type { Drawing } from "../kit/index.ts";
import { describeShop, Shop } from "./parts/Shop.tsx";

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 180],
    [360, 180],
  ],
  describe: describeShop,
  Picture: Shop,
} satisfies Drawing<Store>;
