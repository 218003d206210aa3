/** Re-exports the functions that turn a role-play into scenes, for the page. */
export { detourScene, mainScene } from "../../sdk/teaching/role-play.ts";
