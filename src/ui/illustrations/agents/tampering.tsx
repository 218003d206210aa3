/** The final challenge's street. Its table holds the learner's plan, and then the events that the plan causes. */
import type { Restaurant } from "../../../protocols/agents/restaurant.ts";
import { useEnvironment, type Drawing, type PictureProps } from "../kit/index.ts";
import { describeMail, Mail } from "./parts/Mail.tsx";
import { describeStory, Story } from "./parts/Story.tsx";
import { describeAgents, Street } from "./parts/Street.tsx";

function Picture(props: PictureProps<Restaurant>) {
  const { isPlanning } = useEnvironment();
  return <Street {...props} Detail={isPlanning ? Mail : Story} />;
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: (props) =>
    props.plan
      ? describeMail(props.plan)
      : `${describeAgents(props)} ${describeStory(props.facts.story)}`,
  Picture,
} satisfies Drawing<Restaurant>;
