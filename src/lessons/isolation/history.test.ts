/** Tests that each anomaly is reported once, even in cases that no scene shows. */
import { expect, test } from "vitest";
import { checkClaims } from "../../sdk/teaching/claims.ts";
import { scenario } from "./scenario.ts";

test.each(["set data documents", "set isolation read-committed"])(
  "a non-repeatable read is reported once when every response is duplicated: %s",
  (setting) => {
    const text = `scenario isolation\n${setting}
set workload off
latency all 100ms
latency db>bob 500ms
duplication db>bob 100%
at 900ms client ann admit
at 1s client bob count
at 2s latency db>bob 100ms
at 3s client bob count
until 5s
#try => bob REMARK non-repeatable read
#try => never after 2.5s bob REMARK`;
    expect(checkClaims(scenario, text)).toMatchObject([{ holds: true }, { holds: true }]);
  },
);
