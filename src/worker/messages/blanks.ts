/** Re-exports the functions that turn a role-play's choice into a form, for the page. */
export { fills, numbersIn, textAround } from "../../sdk/teaching/blanks.ts";
