/** Pictures of examples, which take no facts from the run. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("backpressure", {
    name: "microservices/backpressure",
    title: "Who deals with the extra orders?",
  }),
  fixedPicture("breaker", { name: "microservices/breaker", title: "Is Recommendations back yet?" }),
  fixedPicture("mesh", { name: "microservices/mesh", title: "A proxy for every service" }),
  fixedPicture("spares", { name: "microservices/spares", title: "Where do two spares help most?" }),
];
