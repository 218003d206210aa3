/** Runs the built page in Firefox and WebKit. See “Firefox and WebKit” in docs/testing.md. */
import { defineConfig } from "vitest/config";
import { noSkips } from "../../tools/vite/no-skips.ts";
import { runtimeBytecode } from "../../tools/vite/runtime-bytecode.ts";
import { TIMEOUT } from "./driver.ts";

export default defineConfig({
  plugins: [runtimeBytecode()],
  test: {
    include: ["e2e/other-browsers/*.browsers.ts"],
    reporters: ["default", noSkips()],
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: TIMEOUT, interval: 100 } },
  },
});
