/** What the page needs from the simulator to read a monitor's result. */
export { isFalse, type WrongAnswer } from "../../sim/monitor.ts";
