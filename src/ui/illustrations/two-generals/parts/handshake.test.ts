import { expect, test } from "vitest";
import { handshake } from "./handshake.ts";

test("an undisturbed handshake takes three messages", () => {
  expect(handshake([]).trips.map(({ name }) => name)).toEqual(["request", "ack 1", "ack 2"]);
});

test.each(["request", "ack 1", "ack 2"])("a retry makes up for a captured %s", (name) => {
  expect(handshake([name])).toMatchObject({ isClientOpen: true, isServerOpen: true });
});

test.each(["request", "ack 1"])("neither side connects if no %s arrives", (name) => {
  expect(handshake([name, `${name} again`])).toMatchObject({
    isClientOpen: false,
    isServerOpen: false,
  });
});

test.each(["ack 1", "ack 1 again", "ack 2 again"])(
  "only the client connects without ack 2 and %s",
  (name) => {
    expect(handshake(["ack 2", name])).toMatchObject({ isClientOpen: true, isServerOpen: false });
  },
);
