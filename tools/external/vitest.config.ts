/** Runs other projects' test suites. See `npm run test:external` in docs/testing.md. */
import { defineConfig } from "vitest/config";
import { noSkips } from "../vite/no-skips.ts";

export default defineConfig({
  test: {
    include: ["tools/external/*.external.ts"],
    reporters: ["default", noSkips()],
    isolate: false,
    testTimeout: 240_000,
  },
});
