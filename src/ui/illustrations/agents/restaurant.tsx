/** The street between Alice and the agents, with the step's detail on the table. */
import type { Restaurant } from "../../../protocols/agents/restaurant.ts";
import type { Drawing, PictureProps } from "../kit/index.ts";
import { Bill, Menu, States } from "./parts/Details.tsx";
import { Disks } from "./parts/Disks.tsx";
import { Race } from "./parts/Race.tsx";
import { describeAgents, Street } from "./parts/Street.tsx";

const DETAILS = { none: null, states: States, menu: Menu, bill: Bill, race: Race, disks: Disks };

function Picture(props: PictureProps<Restaurant>) {
  return <Street {...props} Detail={props.height < 250 ? null : DETAILS[props.facts.detail]} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
    [720, 190],
    [360, 170],
  ],
  describe: describeAgents,
  Picture,
} satisfies Drawing<Restaurant>;
