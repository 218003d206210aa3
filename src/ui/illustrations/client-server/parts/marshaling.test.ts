import { expect, test } from "vitest";
import { isRightMovie, movieFor, PHONE, POINTER } from "./marshaling.ts";

test("a pointer means something else in the server’s memory", () => {
  expect(movieFor(POINTER)).toBe("Cars");
});

test("only the data behind the pointer buys the right ticket", () => {
  const choices = [POINTER, ...Object.values(PHONE)];
  expect(choices.filter((argument) => isRightMovie(movieFor(argument)))).toEqual(["Jaws"]);
});
