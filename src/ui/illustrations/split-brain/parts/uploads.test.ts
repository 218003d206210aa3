import { expect, test } from "vitest";
import { visibleUpload } from "./uploads.ts";

test("a deciding server sees only an upload that has reached it", () => {
  const upload = { photo: "Wedding", outcome: null };
  const seen = (to: string, fate: "arrived" | "flying") =>
    visibleUpload({ c2: upload }, "c2", [{ from: "c2", to, label: "upload Wedding", fate }], "n3");
  expect(seen("n3", "arrived")).toEqual(upload);
  expect(seen("n3", "flying")).toBeUndefined();
  expect(seen("n1", "arrived")).toBeUndefined();
});
