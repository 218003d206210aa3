/** How the pictures write and color amounts. */
import { hueOf, type Hue } from "../../kit/index.ts";

export const money = (amount: number): string => String(amount).replace("-", "−");
export const signed = (amount: number): string => (amount > 0 ? "+" : "") + money(amount);
/** Returns the color that an event's messages have. */
export const hueOfAmount = (amount: number): Hue => hueOf(amount < 0 ? "1" : "5");

export interface Area {
  readonly width: number;
  readonly height: number;
}
