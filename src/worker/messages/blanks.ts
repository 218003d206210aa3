/** Re-exports the functions that turn a role-play's choice into a form, for the page. */
export { fills, textAround } from "../../sdk/teaching/blanks.ts";
