/** Late and duplicated messages, and a fast clock, with all rules on. */
import { expect, test } from "vitest";
import { checkClaims } from "../../sdk/teaching/claims.ts";
import { scenario } from "./scenario.ts";

test.each(
  Object.entries({
    "write-through: a late acknowledgment does not bring an older version back": `
set policy write-through
set ttl 1
latency cache>db 1500ms
latency db>cache 700ms
at 1s client w1 write menu pizza
at 1.5s latency cache>db 10ms
at 2s client w2 write menu rice
at 2.2s latency db>cache 10ms
at 2.8s client w3 read menu
#try => w3 RETURNS read: ok, value pizza`,
    "write-back: a late flush does not overwrite a newer one": `
set policy write-back
latency cache>db 2s
at 1s client w1 write menu pizza
at 1.6s latency cache>db 10ms
at 1.7s client w1 write menu rice
#= 4s db [menu=rice]`,
    "a duplicated write is committed once": `
duplication w1>db 100%
at 1s client w1 write menu pizza
#try => never db note committed: version=3`,
    "a value that arrives after its time to live does not remove a fresh copy": `
set ttl 1
latency db>w1 1500ms
at 1s client w1 read menu
at 2.2s client w2 read menu
#= 2.8s cache [menu=soup]`,
    "single flight is not blamed for a fast clock": `
latency db>w1 900ms
at 500ms drift cache 2
at 1s client w1 read menu
at 1.1s client w2 read menu
#try => never VERDICT one-load violated`,
  }),
)("%s", (_, lines) => {
  const text = `scenario caching\nset workload off\nlatency all 10ms${lines}\nuntil 5s`;
  expect(checkClaims(scenario, text)).toMatchObject([{ holds: true }]);
});
