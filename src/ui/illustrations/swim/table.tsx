/** The game as the lesson's steps show it. */
import { game } from "./parts/Game.tsx";

export default game;
